package io.muster.failover.simulation.node;

/** A user in an instance, with the two nodes between which its play travels. */
public record SeatRoute(int sessionNodeId, int gameNodeId, long instanceId, long userId)
{
}
