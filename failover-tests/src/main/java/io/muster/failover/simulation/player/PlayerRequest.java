package io.muster.failover.simulation.player;

/**
 * A request of a player to the master.
 *
 * @param instanceId of a join or leave.
 * @param gameType   of a create, in the format of frames.
 * @param seatsMax   of a create.
 */
record PlayerRequest(long requestSeq, PlayerRequestKind kind, long instanceId, byte[] gameType, int seatsMax)
{
    /** Kinds of requests. */
    enum PlayerRequestKind
    {
        CREATE, JOIN, LEAVE
    }

    static PlayerRequest create(final long requestSeq, final byte[] gameType, final int seatsMax)
    {
        return new PlayerRequest(requestSeq, PlayerRequestKind.CREATE, 0, gameType, seatsMax);
    }

    static PlayerRequest join(final long requestSeq, final long instanceId)
    {
        return new PlayerRequest(requestSeq, PlayerRequestKind.JOIN, instanceId, null, 0);
    }

    static PlayerRequest leave(final long requestSeq, final long instanceId)
    {
        return new PlayerRequest(requestSeq, PlayerRequestKind.LEAVE, instanceId, null, 0);
    }

    @Override
    public String toString()
    {
        return kind + " " + requestSeq;
    }
}
