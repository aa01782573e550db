package io.muster.master.engine.seat;

import io.muster.codecs.ClusterSetting;
import io.muster.codecs.PartyGroupEncoder;
import io.muster.codecs.SeatGroupRecordDecoder;
import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.directory.UserDirectory;
import io.muster.master.engine.index.GroupIndex;
import io.muster.master.engine.index.IndexDefinition;
import io.muster.master.engine.settings.FeatureLevel;
import io.muster.master.engine.slab.Field;
import io.muster.master.engine.slab.Slab;
import io.muster.master.engine.table.Table;
import io.muster.master.engine.table.TableDefinition;
import org.agrona.collections.IntArrayList;

/**
 * The users that wait for their seats together. A group exists from the offers to the game until all of its users are
 * seated, or none is. It does not follow later changes of its party.
 */
public final class SeatGroups
{
    static final int SIZE_MAX = PartyGroupEncoder.numInGroupMaxValue();

    /** The players of the largest match always fit. */
    private static final int RECORDS_MIN = 256;
    private static final TableDefinition GROUPS =
        new TableDefinition("seat-groups", SeatGroupRecordDecoder.TEMPLATE_ID, SeatGroupRecordDecoder.BLOCK_LENGTH)
            .limit(ClusterSetting.PARTIES_MAX, RECORDS_MIN)
            .recordBytes(88)
            .firstLevel(FeatureLevel.ROOMS);
    private static final Field USER = GROUPS.id("id", SeatGroupRecordDecoder.userIdEncodingOffset(), Long.BYTES);
    private static final Field GROUP = GROUPS.number(
        "group", SeatGroupRecordDecoder.groupIdEncodingOffset(), Long.BYTES, IndexDefinition.Kind.GROUP);
    private static final Field PARTY =
        GROUPS.number("party", SeatGroupRecordDecoder.partyIdEncodingOffset(), Long.BYTES);
    private static final Field IS_CANCELLED =
        GROUPS.flag("cancelled", SeatGroupRecordDecoder.isCancelledEncodingOffset());

    private final IntArrayList members = new IntArrayList(SIZE_MAX, UserDirectory.NONE);
    private final UserDirectory users;
    private final Table table;
    private final Slab slab;
    private final GroupIndex byGroup;

    SeatGroups(final Directories directories)
    {
        users = directories.users();
        table = directories.tables().add(GROUPS);
        slab = table.slab();
        byGroup = (GroupIndex)table.index(IndexDefinition.Kind.GROUP, GROUP);
    }

    /** True if so many further users can wait in groups. */
    public boolean hasRoomFor(final int count)
    {
        return count == 0 || slab.count() + count <= slab.recordsMax();
    }

    /** Adds a user, before its seat is offered. @param firstUser the user of the group whose seat is offered first. */
    public void add(final int user, final int firstUser, final long partyId)
    {
        final int row = table.allocate();
        slab.put(row, USER, users.id(user));
        slab.put(row, GROUP, users.id(firstUser));
        slab.put(row, PARTY, partyId);
        table.link(row);
    }

    /** Notes that the ticket of a user ends unless the user gets this seat. Does nothing outside of a group. */
    public void cancel(final int user)
    {
        if (contains(user))
        {
            slab.put(rowOf(user), IS_CANCELLED, 1);
        }
    }

    /** True if a user waits in a group, and its ticket was cancelled meanwhile. */
    public boolean isCancelled(final int user)
    {
        return contains(user) && slab.get(rowOf(user), IS_CANCELLED) != 0;
    }

    boolean contains(final int user)
    {
        return slab.count() != 0 && rowOf(user) != Slab.NONE;
    }

    boolean isFirst(final int user)
    {
        return contains(user) && slab.get(rowOf(user), GROUP) == users.id(user);
    }

    long partyId(final int user)
    {
        return slab.get(rowOf(user), PARTY);
    }

    /** Returns all users of a user's group in the order of their offers. The list is valid until the next call. */
    IntArrayList membersWith(final int user)
    {
        members.clear();
        for (int row = byGroup.first(slab.get(rowOf(user), GROUP)); row != Slab.NONE; row = byGroup.next(row))
        {
            members.addInt(users.byId(slab.get(row, USER)));
        }
        return members;
    }

    void remove(final int user)
    {
        if (contains(user))
        {
            table.remove(rowOf(user));
        }
    }

    private int rowOf(final int user)
    {
        return table.find(users.id(user));
    }
}
