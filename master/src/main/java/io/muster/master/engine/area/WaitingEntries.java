package io.muster.master.engine.area;

import io.muster.codecs.Capability;
import io.muster.codecs.Keyword;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.WaitingEntryRecordDecoder;
import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.directory.UserDirectory;
import io.muster.master.engine.event.PlayerMessages;
import io.muster.master.engine.index.SortedIndex;
import io.muster.master.engine.index.tree.SortedCursor;
import io.muster.master.engine.log.LogClock;
import io.muster.master.engine.seat.Placement;
import io.muster.master.engine.slab.Field;
import io.muster.master.engine.slab.Slab;
import io.muster.master.engine.table.Table;
import io.muster.master.engine.table.TableDefinition;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import static io.muster.master.engine.index.IndexDefinition.Kind.SORTED_NONZERO;
import static io.muster.master.engine.slab.Slab.NONE;

/**
 * The requests for areas that wait while a game node restarts. Each is tried again twice a second, up to a minute. A
 * user has one at most, and the record has its id.
 */
final class WaitingEntries
{
    static final long WAIT_MS_MAX = 60_000;
    private static final long PAUSE_MS = 500;

    /** A further request is refused at once. The JVM flags of a released cluster have no room for more. */
    private static final int ENTRIES_MAX = 1_280;

    private static final TableDefinition ENTRIES = new TableDefinition(
        "entries", WaitingEntryRecordDecoder.TEMPLATE_ID, WaitingEntryRecordDecoder.BLOCK_LENGTH)
        .limit(ENTRIES_MAX)
        .neverWarns()
        .recordBytes(400)
        .firstLevel(Capability.WHOLE_STARTS.level());
    private static final Field USER = ENTRIES.id("id", WaitingEntryRecordDecoder.userIdEncodingOffset(), Long.BYTES);
    private static final Field AREA = ENTRIES.keyword("area", WaitingEntryRecordDecoder.areaEncodingOffset());
    private static final Field IS_OF_PARTY = ENTRIES.flag("party", WaitingEntryRecordDecoder.isOfPartyEncodingOffset());
    private static final Field REQUEST =
        ENTRIES.internal("request", WaitingEntryRecordDecoder.requestSeqEncodingOffset(), Long.BYTES);
    private static final Field INSTANCE =
        ENTRIES.internal("instance", WaitingEntryRecordDecoder.instanceIdEncodingOffset(), Long.BYTES);
    private static final Field DUE_MS =
        ENTRIES.internal("due-ms", WaitingEntryRecordDecoder.dueMsEncodingOffset(), Long.BYTES, SORTED_NONZERO);
    private static final Field UNTIL_MS =
        ENTRIES.internal("until-ms", WaitingEntryRecordDecoder.untilMsEncodingOffset(), Long.BYTES);
    private static final Field JOIN_DATA = ENTRIES.internal("join-data",
        WaitingEntryRecordDecoder.joinDataEncodingOffset(), WaitingEntryRecordDecoder.joinDataEncodingLength());
    private static final Field JOIN_BYTES =
        ENTRIES.internal("join-bytes", WaitingEntryRecordDecoder.joinBytesEncodingOffset(), Short.BYTES);

    private final SortedCursor cursor = new SortedCursor();
    private final UnsafeBuffer joinData = new UnsafeBuffer(0, 0);
    private final Table table;
    private final Slab slab;
    private final SortedIndex byDue;
    private final UserDirectory users;
    private final PlayerMessages players;
    private final Placement placement;
    private final LogClock clock;

    /** An attempt of a request. */
    interface Entering
    {
        /** Returns NONE if the reply will follow. Otherwise the request has no reply yet. */
        RefusalCode enter(int user, long requestSeq, long area, long instanceId, DirectBuffer joinData);
    }

    WaitingEntries(
        final Directories directories, final PlayerMessages players, final Placement placement, final LogClock clock)
    {
        table = directories.tables().add(ENTRIES);
        slab = table.slab();
        byDue = (SortedIndex)table.index(SORTED_NONZERO, DUE_MS);
        users = directories.users();
        this.players = players;
        this.placement = placement;
        this.clock = clock;
    }

    /** Lets the latest request of a user wait if its refusal may pass, and otherwise refuses it. */
    void waitOrRefuse(
        final int user, final RefusalCode refusal, final long area, final boolean isOfParty, final DirectBuffer bytes)
    {
        if (area == Keyword.NONE || !table.isInLevel() || slab.isFull() || !mayPass(refusal))
        {
            players.refuse(user, refusal);
            return;
        }

        final int record = table.allocate();
        slab.put(record, USER, users.id(user));
        slab.put(record, REQUEST, users.requestSeq(user));
        slab.put(record, AREA, area);
        slab.put(record, IS_OF_PARTY, isOfParty ? 1 : 0);
        slab.put(record, INSTANCE, users.instanceId(user));
        slab.put(record, DUE_MS, clock.nowMs() + PAUSE_MS);
        slab.put(record, UNTIL_MS, clock.nowMs() + WAIT_MS_MAX);
        slab.put(record, JOIN_BYTES, bytes.capacity());
        slab.putText(record, JOIN_DATA, bytes, 0, bytes.capacity());
        table.link(record);
    }

    private boolean mayPass(final RefusalCode refusal)
    {
        return (refusal == RefusalCode.GAME_NODES_FULL || refusal == RefusalCode.GAME_TYPE_UNKNOWN ||
            refusal == RefusalCode.AREA_FULL) && placement.awaitsNode(clock.nowMs() - WAIT_MS_MAX);
    }

    /** Returns the number of the request of a user that waits, or 0. */
    long requestSeqOf(final int user)
    {
        final int record = slab.count() == 0 ? NONE : table.find(users.id(user));
        return record == NONE ? 0 : slab.get(record, REQUEST);
    }

    /** Refuses the request of a user that waits, if there is one, since the user wants something else now. */
    void cancel(final int user)
    {
        if (requestSeqOf(user) != 0)
        {
            players.refuse(user, requestSeqOf(user), RefusalCode.GAME_NODES_FULL);
            table.remove(table.find(users.id(user)));
        }
    }

    /** Tries the requests that are due. Those of removed users end in this way too. */
    void tick(final Entering alone, final Entering withParty)
    {
        while (slab.count() > 0)
        {
            cursor.seek(byDue.tree(), 1, 0);
            if (cursor.value() > clock.nowMs())
            {
                return;
            }
            final int record = cursor.slot();
            final int user = users.byId(slab.get(record, USER));
            if (user == NONE || isAnswered(record, user, slab.get(record, IS_OF_PARTY) == 0 ? alone : withParty))
            {
                table.remove(record);
            }
            else
            {
                table.put(record, DUE_MS, clock.nowMs() + PAUSE_MS);
            }
        }
    }

    private boolean isAnswered(final int record, final int user, final Entering entering)
    {
        final long requestSeq = slab.get(record, REQUEST);
        final boolean hasOtherSeat =
            users.instanceId(user) != 0 && users.instanceId(user) != slab.get(record, INSTANCE);
        joinData.wrap(slab.buffer(record), slab.offset(record) + JOIN_DATA.offset(), (int)slab.get(record, JOIN_BYTES));
        final RefusalCode refusal = hasOtherSeat ?
            RefusalCode.ALREADY_SEATED : entering.enter(user, requestSeq, slab.get(record, AREA), 0, joinData);
        if (mayPass(refusal) && clock.nowMs() < slab.get(record, UNTIL_MS))
        {
            return false;
        }
        if (refusal != RefusalCode.NONE)
        {
            players.refuse(user, requestSeq, refusal);
        }
        return true;
    }
}
