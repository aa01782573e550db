package io.muster.failover.simulation.store;

import io.muster.codecs.RefusalCode;
import io.muster.failover.simulation.node.SimulatedGameNode;

/** A write that a game has made, and what has become of it. Its id is the reason or the document of each change. */
final class Effect
{
    final int id;
    final long owner;
    final long coins;
    /** False if the player had left before, so that a later seat may have loaded. */
    final boolean isOfSeat;
    final SimulatedGameNode node;
    /** The duty cycle of the node in which the game made the write. */
    final long cycle;

    /** The code of the store's first result, or null before it. */
    RefusalCode code;
    boolean isDelivered;

    Effect(final int id, final long owner, final long coins, final boolean isOfSeat, final SimulatedGameNode node)
    {
        this.id = id;
        this.owner = owner;
        this.coins = coins;
        this.isOfSeat = isOfSeat;
        this.node = node;
        cycle = node.cycles();
    }

    boolean isStored()
    {
        return code == RefusalCode.NONE;
    }

    @Override
    public String toString()
    {
        return "write " + id + " of the account " + owner + " on node " + node.nodeId();
    }
}
