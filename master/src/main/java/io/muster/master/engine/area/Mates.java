package io.muster.master.engine.area;

import io.muster.master.engine.party.Parties;
import org.agrona.collections.IntArrayList;

/** The other members of the party of a user that travels, and their instances. The object is reused. */
final class Mates
{
    private final IntArrayList users = new IntArrayList();
    private final Parties parties;
    private final Transfers transfers;
    private boolean isOwnRequest;

    Mates(final Parties parties, final Transfers transfers)
    {
        this.parties = parties;
        this.transfers = transfers;
    }

    /** @param hasAsked true if the player has asked, and false if its game has. */
    Mates of(final int user, final boolean hasAsked)
    {
        parties.listOthers(user, users);
        isOwnRequest = hasAsked;
        return this;
    }

    boolean isOwnRequest()
    {
        return isOwnRequest;
    }

    int count()
    {
        return users.size();
    }

    int user(final int index)
    {
        return users.getInt(index);
    }

    /** Returns the instance in which a member is, or to which it is on its way; or 0. */
    long destination(final int index)
    {
        return transfers.destinationOf(users.getInt(index));
    }
}
