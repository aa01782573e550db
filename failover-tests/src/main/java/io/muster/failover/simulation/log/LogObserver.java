package io.muster.failover.simulation.log;

import io.muster.master.engine.command.ApplyResult;
import org.agrona.DirectBuffer;

/** Receives everything that invariants check. */
public interface LogObserver
{
    /** The outcome of an entry that is not a batch. */
    ApplyResult NO_BATCH = null;

    /**
     * A replica has applied an entry.
     *
     * @param outcome of a batch, or {@link #NO_BATCH}.
     */
    void onApplied(SimulatedReplica replica, LogEntry entry, ApplyResult outcome);

    /** A member has become the leader. @param head its last entry. */
    void onLeader(int memberId, LogEntry head);

    /** A replica is about to send events to a node. */
    void onSending(int memberId, DirectBuffer batch, int length);

    /** A replica stops because its results differ from those of two others. */
    void onDivergence(SimulatedReplica replica, String reason);

    /** A replica has restored a snapshot. */
    void onRestored(SimulatedReplica replica, SimulatedSnapshot snapshot);
}
