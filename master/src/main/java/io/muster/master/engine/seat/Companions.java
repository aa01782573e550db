package io.muster.master.engine.seat;

import io.muster.codecs.ShortGroupEncoder;
import io.muster.master.engine.directory.UserDirectory;
import org.agrona.DirectBuffer;
import org.agrona.collections.IntArrayList;

import java.util.function.IntFunction;

/** The party for which a user requests seats, and its other members. The object is reused. */
public final class Companions
{
    /** Of a user who requests a seat for itself. Never changed. */
    public static final Companions NONE = new Companions();

    private final IntArrayList users = new IntArrayList(ShortGroupEncoder.numInGroupMaxValue(), UserDirectory.NONE);
    private final IntFunction<DirectBuffer> ownJoinData;
    private long partyId;

    /** Creates a list whose users have no join data of their own. */
    public Companions()
    {
        this((user) -> SeatAssigner.NO_BYTES);
    }

    /** @param ownJoinData returns the join data that a member has set for its party, the whole buffer; or empty. */
    public Companions(final IntFunction<DirectBuffer> ownJoinData)
    {
        this.ownJoinData = ownJoinData;
    }

    /** Begins the list of a party. */
    public void reset(final long newPartyId)
    {
        partyId = newPartyId;
        users.clear();
    }

    /** Adds a member, which the caller has checked. */
    public void add(final int user)
    {
        users.addInt(user);
    }

    /** Returns the party, or 0 for a group that a game has chosen. */
    public long partyId()
    {
        return partyId;
    }

    public int count()
    {
        return users.size();
    }

    public int get(final int index)
    {
        return users.getInt(index);
    }

    /** Returns the number of seats that the request needs. */
    public int seats()
    {
        return 1 + users.size();
    }

    /** Returns the requester for the index 0, and a companion for each further index below {@link #seats}. */
    public int member(final int requester, final int index)
    {
        return index == 0 ? requester : users.getInt(index - 1);
    }

    /** Returns the join data of a member. The request has precedence for the requester, and else the member's own. */
    public DirectBuffer joinData(final int requester, final int index, final DirectBuffer ofRequest)
    {
        final DirectBuffer own = ownJoinData.apply(member(requester, index));
        return own.capacity() == 0 || index == 0 && ofRequest.capacity() > 0 ? ofRequest : own;
    }

    /** Replaces this list with the users of another list, or of itself, that are not in an instance. */
    public void copyOutside(final Companions all, final UserDirectory directory, final long instanceId)
    {
        if (all != this)
        {
            reset(all.partyId);
            for (int i = 0; i < all.count(); i++)
            {
                add(all.get(i));
            }
        }
        for (int i = users.size() - 1; i >= 0; i--)
        {
            if (directory.instanceId(users.getInt(i)) == instanceId)
            {
                users.removeAt(i);
            }
        }
    }
}
