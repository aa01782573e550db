package io.muster.master.engine.party;

import io.muster.codecs.Capability;
import io.muster.codecs.PartyJoinDataRecordDecoder;
import io.muster.master.engine.directory.UserDirectory;
import io.muster.master.engine.seat.SeatAssigner;
import io.muster.master.engine.slab.Field;
import io.muster.master.engine.slab.Slab;
import io.muster.master.engine.table.Table;
import io.muster.master.engine.table.TableDefinition;
import io.muster.master.engine.table.Tables;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** The join data that members have set for the rooms of their parties. A record has the id of its user. */
final class JoinDataDirectory
{
    /** Room for all members would take 300 MiB, which the JVM flags of a released cluster do not have. */
    private static final int MEMBERS_MAX = 24_576;

    private static final TableDefinition JOIN_DATA = new TableDefinition(
        "join-data", PartyJoinDataRecordDecoder.TEMPLATE_ID, PartyJoinDataRecordDecoder.BLOCK_LENGTH)
        .limit(MEMBERS_MAX)
        .recordBytes(320)
        .firstLevel(Capability.GROUP_TRAVEL.level());

    private static final Field USER = JOIN_DATA.id("id", PartyJoinDataRecordDecoder.userIdEncodingOffset(), Long.BYTES);
    private static final Field BYTES = JOIN_DATA.internal(
        "join-data", PartyJoinDataRecordDecoder.joinDataEncodingOffset(), PartyJoinDataRecordDecoder.joinDataLength());
    private static final Field LENGTH =
        JOIN_DATA.number("bytes", PartyJoinDataRecordDecoder.joinBytesEncodingOffset(), Short.BYTES);

    private final UnsafeBuffer view = new UnsafeBuffer(0, 0);
    private final UserDirectory users;
    private final Table table;
    private final Slab slab;

    JoinDataDirectory(final Tables tables, final UserDirectory users)
    {
        this.users = users;
        table = tables.add(JOIN_DATA);
        slab = table.slab();
    }

    /** Replaces the join data of a user with a whole buffer. Returns false if the table is full. */
    boolean set(final int user, final DirectBuffer joinData)
    {
        if (joinData.capacity() == 0)
        {
            remove(user);
            return true;
        }

        int record = recordOf(user);
        if (record == Slab.NONE)
        {
            if (slab.isFull())
            {
                return false;
            }

            record = table.allocate();
            slab.put(record, USER, users.id(user));
            table.link(record);
        }
        slab.put(record, LENGTH, joinData.capacity());
        slab.putText(record, BYTES, joinData, 0, joinData.capacity());
        return true;
    }

    /** Returns the join data of a user as a whole buffer, which may be empty. It is valid until the next call. */
    DirectBuffer of(final int user)
    {
        final int record = recordOf(user);
        if (record == Slab.NONE)
        {
            return SeatAssigner.NO_BYTES;
        }

        view.wrap(slab.buffer(record), slab.offset(record) + BYTES.offset(), (int)slab.get(record, LENGTH));
        return view;
    }

    void remove(final int user)
    {
        if (recordOf(user) != Slab.NONE)
        {
            table.remove(recordOf(user));
        }
    }

    private int recordOf(final int user)
    {
        return slab.count() == 0 ? Slab.NONE : table.find(users.id(user));
    }
}
