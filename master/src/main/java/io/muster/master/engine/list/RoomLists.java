package io.muster.master.engine.list;

import io.muster.codecs.BooleanType;
import io.muster.codecs.FindRoomsDecoder;
import io.muster.codecs.GameTypes;
import io.muster.codecs.RefusalCode;
import io.muster.master.engine.directory.ClientTypes;
import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.directory.InstanceDirectory;
import io.muster.master.engine.directory.InstanceFields;
import io.muster.master.engine.directory.Node;
import io.muster.master.engine.findrecords.InstanceConditions;
import io.muster.master.engine.query.Query;
import io.muster.master.engine.query.ResultPage;
import io.muster.master.engine.query.Search;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import static io.muster.codecs.RefusalCode.NONE;

/** Runs {@code FindRooms}: finds the listed rooms of a game that match conditions, oldest first. */
public final class RoomLists
{
    private final Directories directories;
    private final InstanceDirectory instances;
    private final InstanceConditions conditions;
    private final RoomsFoundWriter writer;
    private final UnsafeBuffer regionName = new UnsafeBuffer(0, 0);
    private long recordsRead;
    private long clientTypes;
    private long region;

    public RoomLists(final Directories directories)
    {
        this.directories = directories;
        instances = directories.instances();
        conditions = new InstanceConditions(directories);
        writer = new RoomsFoundWriter(directories);
    }

    /**
     * Runs a query that has passed the frame check. A game that no node has offered has no rooms, but it has no names
     * for conditions either, so these are refused.
     *
     * @param position the last position applied, which is sent with the result.
     * @param result   receives RoomsFound, as many rooms as fit.
     * @return NONE, or the reason for a refusal.
     */
    public RefusalCode run(final FindRoomsDecoder message, final long position, final MutableDirectBuffer result)
    {
        final RefusalCode malformed = refusalOf(message);
        if (malformed != NONE)
        {
            return malformed;
        }

        final int typeIndex = message.offset() + FindRoomsDecoder.gameTypeEncodingOffset();
        final int type = directories.gameTypes().numberOf(
            GameTypes.head(message.buffer(), typeIndex), GameTypes.tail(message.buffer(), typeIndex));
        writer.begin(result, message.queryId(), position);
        if (type == 0)
        {
            writer.end(false);
            return message.conditions().count() == 0 ? NONE : RefusalCode.GAME_TYPE_UNKNOWN;
        }

        clientTypes = Math.max(ClientTypes.UNKNOWN, message.types());
        final RefusalCode refusal = directories.clientTypes().areOutdated(clientTypes, type) ?
            RefusalCode.CLIENT_OUTDATED : readConditions(message.conditions(), type);
        if (refusal != NONE)
        {
            return refusal;
        }

        message.wrapRegion(regionName);
        region = Node.hashOfRegion(regionName);
        final boolean hasMore = message.includesFullRaw() == BooleanType.TRUE.value() ?
            writeListed(type, message.afterInstanceId(), message.roomsMax()) :
            writeOpen(type, message.afterInstanceId(), message.roomsMax());
        writer.end(hasMore);
        return hasMore && writer.count() == 0 ? RefusalCode.QUERY_TOO_DEAR : NONE; // No room to continue after.
    }

    /** Returns the length of the last result in bytes. */
    public int length()
    {
        return writer.length();
    }

    /** Returns the number of records that all queries have read. */
    public long recordsRead()
    {
        return recordsRead;
    }

    private RefusalCode refusalOf(final FindRoomsDecoder message)
    {
        if (!directories.settings().level().hasRooms())
        {
            return RefusalCode.TEMPLATE_UNKNOWN;
        }
        if (message.roomsMax() < 1 || message.roomsMax() > Query.PAGE_MAX)
        {
            return RefusalCode.LIMIT_OUT_OF_RANGE;
        }

        final long afterId = message.afterInstanceId();
        return afterId < 0 || afterId == Long.MAX_VALUE ? RefusalCode.QUERY_MALFORMED : NONE;
    }

    private RefusalCode readConditions(final FindRoomsDecoder.ConditionsDecoder group, final int type)
    {
        conditions.begin(type);
        RefusalCode refusal = NONE;
        while (refusal == NONE && group.hasNext())
        {
            group.next();
            refusal = conditions.add(group.field(), group.testRaw(), group.low(), group.high());
        }

        return refusal;
    }

    /** Writes rooms that a player may join, which an index has in order. Returns true if there may be more. */
    private boolean writeOpen(final int type, final long afterId, final int roomsMax)
    {
        final Query query = conditions.end().equalTo(InstanceFields.OPEN_TYPE, type).orderBy(InstanceFields.OPEN_TYPE);
        final long readsMax = recordsRead + Search.READS_MAX;
        for (long lastId = afterId; writer.count() < roomsMax && recordsRead < readsMax;)
        {
            final ResultPage page = conditions.search().run(query.after(type, lastId).limit(roomsMax - writer.count()));
            recordsRead += conditions.search().recordsRead();
            for (int i = 0; page != null && i < page.size(); i++)
            {
                lastId = instances.id(page.slot(i));
                if (fits(page.slot(i)) && !writer.add(page.slot(i)))
                {
                    return true;
                }
            }
            if (page == null || !page.hasMore())
            {
                return page == null;
            }
        }
        return true;
    }

    private boolean fits(final int instance)
    {
        return directories.clientTypes().fit(clientTypes, instances.versions().gameOf(instance)) &&
            directories.regions().hasInstance(region, instance);
    }

    /** Writes all listed rooms, by a walk over the instances of the game. Returns true if there may be more. */
    private boolean writeListed(final int type, final long afterId, final int roomsMax)
    {
        final Query query = conditions.end();
        final long readsMax = recordsRead + Search.READS_MAX;
        final int last = afterId == 0 ? InstanceDirectory.NONE : instances.byId(afterId);
        int instance = last != InstanceDirectory.NONE && instances.type(last) == type ? last : instances.firstOf(type);
        for (; instance != InstanceDirectory.NONE; instance = instances.nextOf(instance))
        {
            final boolean isMatch = instances.id(instance) > afterId && instances.isListed(instance) &&
                fits(instance) && query.matches(instances.table().slab(), instance);
            if (++recordsRead > readsMax || isMatch && (writer.count() == roomsMax || !writer.add(instance)))
            {
                return true;
            }
        }

        return false;
    }
}
