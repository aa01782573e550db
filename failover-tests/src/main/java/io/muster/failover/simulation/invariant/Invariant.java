package io.muster.failover.simulation.invariant;

import io.muster.failover.simulation.log.LogEntry;
import io.muster.failover.simulation.log.SimulatedReplica;
import io.muster.failover.simulation.log.SimulatedSnapshot;
import io.muster.failover.simulation.model.MasterModel;
import io.muster.failover.simulation.node.SeatRoute;
import io.muster.failover.simulation.runtime.InvariantViolation;
import io.muster.master.engine.command.ApplyResult;
import org.agrona.DirectBuffer;

import java.util.Locale;

/**
 * A property that must hold throughout a simulation. Each callback throws {@link InvariantViolation} if it does not.
 */
public interface Invariant
{
    /** Sets the model, which has the master's state after the last witnessed entry. */
    default void onStart(final MasterModel model)
    {
        // Only some invariants need the model.
    }

    /** A replica has applied an entry. */
    default void onApplied(final SimulatedReplica replica, final LogEntry entry)
    {
        // Nothing to check.
    }

    /**
     * Two replicas have applied an entry with the same result, and so has the model.
     *
     * @param replica  the second of them.
     * @param outcome  of a batch on the replica, or null.
     * @param expected outcome of the model, or null.
     */
    default void onWitnessed(
        final SimulatedReplica replica, final LogEntry entry, final ApplyResult outcome, final ApplyResult expected)
    {
        // Nothing to check.
    }

    /** A replica is at the position of the model, so that their whole states can be compared. */
    default void onFullCheck(final SimulatedReplica replica, final LogEntry entry)
    {
        // Nothing to check.
    }

    /** A member has become the leader. @param head its last entry. @param secured the last witnessed entry. */
    default void onLeader(final int memberId, final LogEntry head, final LogEntry secured)
    {
        // Nothing to check.
    }

    /** A replica is about to send an event batch. */
    default void onSending(final int memberId, final DirectBuffer batch, final LogEntry secured)
    {
        // Nothing to check.
    }

    /** The link of a node passes an event on to the node. */
    default void onDelivered(final int nodeId, final long incarnation, final DirectBuffer buffer, final int offset)
    {
        // Nothing to check.
    }

    /** A game node sends a packet to another node. */
    default void onPlayPacket(final int nodeId, final DirectBuffer buffer, final int offset)
    {
        // Nothing to check.
    }

    /** A node receives a packet of another node. */
    default void onPacketReceived(final int fromId, final int toId, final DirectBuffer packet, final long sentNs)
    {
        // Nothing to check.
    }

    /** A worker reads an input or an acknowledgement from a lent socket. */
    default void onLentRead(final SeatRoute route, final DirectBuffer buffer, final int offset)
    {
        // Nothing to check.
    }

    /** A worker writes an output or a state to a lent socket. */
    default void onLentWrite(final SeatRoute route, final long seatEventSeq, final DirectBuffer frame, final long nowNs)
    {
        // Nothing to check.
    }

    /** A replica has sent the result of a query about a user, which had a minimum position. */
    default void onQueryResult(
        final long userId, final long queryPosition, final DirectBuffer result, final LogEntry secured)
    {
        // Nothing to check.
    }

    /** A replica stops because its results differ from those of two others. */
    default void onDivergence(final SimulatedReplica replica, final String reason)
    {
        // Nothing to check.
    }

    /** A replica has restored a snapshot. */
    default void onRestored(final SimulatedReplica replica, final SimulatedSnapshot snapshot)
    {
        // Nothing to check.
    }

    /** Returns the exception for a violation. */
    default InvariantViolation violation(final String format, final Object... arguments)
    {
        return new InvariantViolation(getClass().getSimpleName(), String.format(Locale.ROOT, format, arguments));
    }
}
