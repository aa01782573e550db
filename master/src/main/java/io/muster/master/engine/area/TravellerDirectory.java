package io.muster.master.engine.area;

import io.muster.codecs.Capability;
import io.muster.codecs.TravellerRecordDecoder;
import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.directory.StoredBytes;
import io.muster.master.engine.directory.StoredBytes.BytesPurpose;
import io.muster.master.engine.directory.UserDirectory;
import io.muster.master.engine.index.GroupIndex;
import io.muster.master.engine.index.SortedIndex;
import io.muster.master.engine.index.tree.SortedCursor;
import io.muster.master.engine.seat.JourneyOrigin;
import io.muster.master.engine.slab.Field;
import io.muster.master.engine.table.Table;
import io.muster.master.engine.table.TableDefinition;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.List;

import static io.muster.master.engine.index.IndexDefinition.Kind.GROUP;
import static io.muster.master.engine.index.IndexDefinition.Kind.SORTED_NONZERO;
import static io.muster.master.engine.slab.Slab.NONE;

/** The members of journeys. A record has the id of its user, and is identified by its slot. */
final class TravellerDirectory
{
    /** The values of {@link #PHASE}. */
    static final int WAITING = 1;
    static final int LEAVING = 2;
    static final int READY = 3;
    static final int ARRIVING = 4;
    static final int FAILED = 5;

    /** A journey whose members do not fit is refused with TRANSFERS_FULL. */
    private static final int TRAVELLERS_MAX = 8_192;

    private static final TableDefinition TRAVELLERS =
        new TableDefinition("travellers", TravellerRecordDecoder.TEMPLATE_ID, TravellerRecordDecoder.BLOCK_LENGTH)
            .limit(TRAVELLERS_MAX)
            .recordBytes(480)
            .firstLevel(Capability.GROUP_TRAVEL.level());

    static final Field USER = TRAVELLERS.id("id", TravellerRecordDecoder.userIdEncodingOffset(), Long.BYTES);
    static final Field JOURNEY =
        TRAVELLERS.number("journey", TravellerRecordDecoder.journeyIdEncodingOffset(), Long.BYTES, GROUP);
    static final Field TARGET =
        TRAVELLERS.number("target", TravellerRecordDecoder.targetIdEncodingOffset(), Long.BYTES, GROUP);
    static final Field PHASE = TRAVELLERS.words("phase", TravellerRecordDecoder.phaseEncodingOffset(),
        List.of("", "waiting", "leaving", "ready", "arriving", "failed"));
    private static final Field ORIGIN = TRAVELLERS.words("origin", TravellerRecordDecoder.originEncodingOffset(),
        List.of("player", "party", "game", "match", "service"));
    static final Field SEAT = TRAVELLERS.internal("seat", TravellerRecordDecoder.seatEncodingOffset(), Byte.BYTES);
    static final Field TEAM = TRAVELLERS.internal("team", TravellerRecordDecoder.teamEncodingOffset(), Byte.BYTES);
    static final Field PARTY = TRAVELLERS.internal("party", TravellerRecordDecoder.partyIdEncodingOffset(), Long.BYTES);
    static final Field DUE_MS =
        TRAVELLERS.internal("due-ms", TravellerRecordDecoder.dueMsEncodingOffset(), Long.BYTES, SORTED_NONZERO);
    static final Field TO_AREA =
        TRAVELLERS.internal("to-area", TravellerRecordDecoder.toAreaEncodingOffset(), Long.BYTES);
    static final Field REQUEST =
        TRAVELLERS.internal("request", TravellerRecordDecoder.requestIdEncodingOffset(), Long.BYTES);
    static final Field CODE = TRAVELLERS.internal("code", TravellerRecordDecoder.codeEncodingOffset(), Integer.BYTES);
    static final Field IS_CANCELLED =
        TRAVELLERS.internal("cancelled", TravellerRecordDecoder.isCancelledEncodingOffset(), Byte.BYTES);
    private static final Field JOIN_DATA = TRAVELLERS.internal(
        "join-data", TravellerRecordDecoder.joinDataEncodingOffset(), TravellerRecordDecoder.joinDataLength());
    private static final Field JOIN_BYTES =
        TRAVELLERS.internal("join-bytes", TravellerRecordDecoder.joinBytesEncodingOffset(), Short.BYTES);

    private static final JourneyOrigin[] ORIGINS = JourneyOrigin.values();

    final Table table;
    final GroupIndex byJourney;
    final GroupIndex byTarget;

    private final SortedCursor cursor = new SortedCursor();
    private final UnsafeBuffer joinData = new UnsafeBuffer(0, 0);
    private final SortedIndex byDue;
    private final UserDirectory users;
    private final StoredBytes bytes;

    TravellerDirectory(final Directories directories)
    {
        table = directories.tables().add(TRAVELLERS);
        byJourney = (GroupIndex)table.index(GROUP, JOURNEY);
        byTarget = (GroupIndex)table.index(GROUP, TARGET);
        byDue = (SortedIndex)table.index(SORTED_NONZERO, DUE_MS);
        users = directories.users();
        bytes = directories.bytes();
    }

    boolean isEmpty()
    {
        return table.slab().count() == 0;
    }

    /** Returns the record of a user, or {@link Slab#NONE}. */
    int of(final int user)
    {
        return isEmpty() ? NONE : table.find(users.id(user));
    }

    /** Adds a member that waits. The table must have room. Both buffers are whole, and may be empty. */
    int add(final int user, final JourneyOrigin origin, final DirectBuffer playerBytes, final DirectBuffer ticket)
    {
        final int record = table.allocate();
        table.slab().put(record, USER, users.id(user));
        table.slab().put(record, PHASE, WAITING);
        table.slab().put(record, ORIGIN, origin.ordinal());
        table.slab().put(record, JOIN_BYTES, playerBytes.capacity());
        table.slab().putText(record, JOIN_DATA, playerBytes, 0, playerBytes.capacity());
        table.link(record);
        bytes.append(BytesPurpose.ATTRIBUTES, ticketOwnerOf(record), ticket, ticket.capacity());
        return record;
    }

    void remove(final int record)
    {
        bytes.remove(BytesPurpose.ATTRIBUTES, ticketOwnerOf(record));
        table.remove(record);
    }

    /** The rosters of matches own the positive ids. */
    private long ticketOwnerOf(final int record)
    {
        return -get(record, USER);
    }

    /** True for a member of a journey that goes on, and false for {@link Slab#NONE}. */
    boolean isActive(final int record)
    {
        return record != NONE && get(record, PHASE) != FAILED;
    }

    /** True for a record in a phase, and false for {@link Slab#NONE}. */
    boolean isIn(final int record, final int phase)
    {
        return record != NONE && get(record, PHASE) == phase;
    }

    int user(final int record)
    {
        return users.byId(get(record, USER));
    }

    JourneyOrigin origin(final int record)
    {
        return ORIGINS[(int)get(record, ORIGIN)];
    }

    /** Returns the id of the request with which the user's own game has sent it, or 0. */
    long gameRequestId(final int record)
    {
        return origin(record) == JourneyOrigin.GAME ? get(record, REQUEST) : 0;
    }

    /** Returns the join data of the player as a whole buffer, which is valid until the next call. */
    DirectBuffer joinData(final int record)
    {
        joinData.wrap(table.slab().buffer(record), table.slab().offset(record) + JOIN_DATA.offset(),
            (int)get(record, JOIN_BYTES));
        return joinData;
    }

    /** Returns the attributes of a matched player as a whole buffer, which is valid until the next call. */
    DirectBuffer ticket(final int record)
    {
        return bytes.read(BytesPurpose.ATTRIBUTES, ticketOwnerOf(record));
    }

    /** Returns the record that has been due for longest, or {@link Slab#NONE}. */
    int firstDue(final long nowMs)
    {
        if (isEmpty())
        {
            return NONE;
        }

        cursor.seek(byDue.tree(), 1, 0);
        return cursor.slot() != NONE && cursor.value() <= nowMs ? cursor.slot() : NONE;
    }

    long get(final int record, final Field field)
    {
        return table.slab().get(record, field);
    }

    void put(final int record, final Field field, final long value)
    {
        table.put(record, field, value);
    }
}
