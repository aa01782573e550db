package io.muster.master.engine.seat;

import io.muster.master.engine.directory.UserDirectory;
import org.agrona.collections.IntArrayList;

/** The party for which a user requests seats, and its other members. The object is reused. */
public final class Companions
{
    /** Of a user who requests a seat for itself. Never changed. */
    static final Companions NONE = new Companions();

    private final IntArrayList users = new IntArrayList(SeatGroups.SIZE_MAX, UserDirectory.NONE);
    private long partyId;

    /** Begins the list of a party. */
    public void reset(final long newPartyId)
    {
        partyId = newPartyId;
        users.clear();
    }

    /** Adds a member, which must have no seat. */
    public void add(final int user)
    {
        users.addInt(user);
    }

    long partyId()
    {
        return partyId;
    }

    int count()
    {
        return users.size();
    }

    int get(final int index)
    {
        return users.getInt(index);
    }

    /** Returns the number of seats that the request needs. */
    int seats()
    {
        return 1 + users.size();
    }
}
