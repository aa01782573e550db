package io.muster.client.fake;

import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/** An instance of a sample game on the fake game node. */
public abstract class FakeInstance
{
    final long instanceId;
    final String gameType;
    final FakeUser[] users;

    FakeInstance(final long instanceId, final String gameType, final int seatsMax)
    {
        this.instanceId = instanceId;
        this.gameType = gameType;
        users = new FakeUser[seatsMax];
    }

    /** Returns the id of the instance. */
    public long instanceId()
    {
        return instanceId;
    }

    int freeSeat()
    {
        for (int seat = 0; seat < users.length; seat++)
        {
            if (users[seat] == null)
            {
                return seat;
            }
        }
        return -1;
    }

    int taken()
    {
        int taken = 0;
        for (final FakeUser user : users)
        {
            taken += user == null ? 0 : 1;
        }
        return taken;
    }

    abstract boolean mayJoin();

    abstract void joined(int seat, FakeServers servers);

    abstract void left(int seat, FakeServers servers);

    abstract void input(int seat, DirectBuffer payload, int length, FakeServers servers);

    abstract void tick(long nowNs, FakeServers servers);

    abstract boolean isOver();

    /** Writes the output for a seat, and returns its length. */
    abstract int show(int seat, FakeServers servers, MutableDirectBuffer buffer);
}
