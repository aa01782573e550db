package io.muster.master;

import io.aeron.Counter;
import io.aeron.archive.Archive;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.muster.codecs.StreamIds;
import io.muster.node.thread.NodeThreads;
import org.agrona.concurrent.Agent;

import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Decides when the threads of the archive and of the service are woken in a compact master. Without it, each step of a
 * commit would wake both.
 * <p>
 * While the replica only replicates the log, the archive needs new entries and remote requests. The service needs
 * commits, digests and queries. Any other message is found when the thread's sleep ends. In an election, a snapshot or
 * a replay, both threads are woken after any work.
 */
final class ReplicaWakeUps
{
    private final AtomicBoolean archiveHasWork = new AtomicBoolean();
    private final AtomicBoolean serviceHasWork = new AtomicBoolean();
    private volatile boolean isSteady;

    /** True if the archive must be woken now. Any thread may call this. */
    boolean takeArchiveWork()
    {
        return take(archiveHasWork);
    }

    /** True if the service must be woken now. Any thread may call this. */
    boolean takeServiceWork()
    {
        return take(serviceHasWork);
    }

    private boolean take(final AtomicBoolean hasWork)
    {
        return !isSteady || hasWork.get() && hasWork.getAndSet(false);
    }

    /** Watches a consensus module that runs in the duty cycle. Close the result before the module. */
    AutoCloseable watch(final NodeThreads threads, final ConsensusModule.Context module, final Archive.Context archive)
    {
        // A leader records the log that it sends to its followers.
        threads.flagFannedOut(archiveHasWork);
        threads.flagReceived(module.logStreamId(), archiveHasWork);
        threads.flagReceived(archive.controlStreamId(), archiveHasWork);
        threads.flagReceived(StreamIds.WITNESS, serviceHasWork);
        threads.flagReceived(StreamIds.QUERIES, serviceHasWork);
        return threads.run(new Agent()
        {
            private long commitPosition;

            @Override
            public int doWork()
            {
                final boolean isSteadyNow = is(module.electionStateCounter(), ElectionState.CLOSED.code()) &&
                    is(module.moduleStateCounter(), ConsensusModule.State.ACTIVE.code()) &&
                    is(archive.recordingSessionCounter(), 1) && is(archive.replaySessionCounter(), 0);
                if (isSteady != isSteadyNow)
                {
                    isSteady = isSteadyNow;
                }
                if (isSteadyNow && commitPosition != module.commitPositionCounter().get())
                {
                    commitPosition = module.commitPositionCounter().get();
                    serviceHasWork.set(true);
                }
                return 0;
            }

            @Override
            public void onClose()
            {
                isSteady = false;
            }

            @Override
            public String roleName()
            {
                return "wake-ups";
            }
        });
    }

    private static boolean is(final Counter counter, final long value)
    {
        return !counter.isClosed() && counter.get() == value;
    }
}
