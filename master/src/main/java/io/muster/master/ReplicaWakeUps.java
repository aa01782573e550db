package io.muster.master;

import io.aeron.Counter;
import io.aeron.ExclusivePublication;
import io.aeron.archive.Archive;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.service.Cluster;
import io.aeron.driver.status.PublisherLimit;
import io.aeron.driver.status.StreamCounter;
import io.muster.codecs.StreamIds;
import io.muster.master.engine.log.LogClock;
import io.muster.node.thread.NodeThreads;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.Agent;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;

/**
 * Decides when the threads of the archive and of the service are woken in a compact master. Without it, each step of a
 * commit would wake both.
 * <p>
 * While the replica only replicates the log, the archive needs new entries and remote requests. The service needs
 * commits, digests and queries. Any other message is found when the thread's sleep ends. In an election, a snapshot or
 * a replay, both threads are woken after any work, and the driver's thread does not rely on {@link ConsensusTimers}.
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

    /**
     * Watches a consensus module that runs in the duty cycle. Close the result before the module.
     *
     * @param tickMs the time of the service's next timer in the log, or 0 if it is not known.
     */
    AutoCloseable watch(
        final NodeThreads threads,
        final ConsensusModule.Context module,
        final Archive.Context archive,
        final boolean hasPeers,
        final LongSupplier tickMs)
    {
        // A leader records the log that it sends to its followers.
        threads.flagFannedOut(archiveHasWork);
        threads.flagReceived(module.logStreamId(), archiveHasWork);
        threads.flagReceived(archive.controlStreamId(), archiveHasWork);
        threads.flagReceived(StreamIds.WITNESS, serviceHasWork);
        threads.flagReceived(StreamIds.QUERIES, serviceHasWork);
        final ModuleWatch watch = new ModuleWatch(module, archive, hasPeers);
        threads.flagReceived(module.consensusStreamId(), watch.hasReceived);
        threads.sleepUntil(() -> watch.timerNs(tickMs.getAsLong()));
        final AutoCloseable rest = threads.restWhile(() -> watch.isTickFar);
        final AutoCloseable agent = threads.run(watch);
        return () -> CloseHelper.closeAll(rest, agent);
    }

    private static boolean is(final Counter counter, final long value)
    {
        return !counter.isClosed() && counter.get() == value;
    }

    /** Follows the module after each of its cycles, on the driver's thread. */
    private final class ModuleWatch implements Agent
    {
        private final AtomicBoolean hasReceived = new AtomicBoolean();
        private final ConsensusModule.Context module;
        private final Archive.Context archive;
        private final boolean hasPeers;
        private final ConsensusTimers timers;

        /** The log of a single master, which sends it to nobody. So no datagram shows that its archive has work. */
        private ExclusivePublication log;
        private long logPosition;
        private long commitPosition;
        private boolean hasCommitted;
        private boolean isTickFar;

        ModuleWatch(final ConsensusModule.Context module, final Archive.Context archive, final boolean hasPeers)
        {
            this.module = module;
            this.archive = archive;
            this.hasPeers = hasPeers;
            timers =
                new ConsensusTimers(module.leaderHeartbeatIntervalNs(), module.leaderHeartbeatTimeoutNs(), hasPeers);
        }

        @Override
        public int doWork()
        {
            final boolean isSteadyNow = is(module.electionStateCounter(), ElectionState.CLOSED.code()) &&
                is(module.moduleStateCounter(), ConsensusModule.State.ACTIVE.code()) &&
                is(archive.recordingSessionCounter(), 1) && is(archive.replaySessionCounter(), 0) &&
                (hasPeers || followLog());
            if (isSteady != isSteadyNow)
            {
                isSteady = isSteadyNow;
            }
            if (isSteadyNow && commitPosition != module.commitPositionCounter().get())
            {
                commitPosition = module.commitPositionCounter().get();
                hasCommitted = true;
                serviceHasWork.set(true);
            }
            return 0;
        }

        /** Returns false if the module has no publication of the log. */
        private boolean followLog()
        {
            if (log == null || log.isClosed())
            {
                log = null;
                module.aeron().countersReader().forEach(this::findLog);
            }
            if (log != null && log.position() != logPosition)
            {
                logPosition = log.position();
                archiveHasWork.set(true);
            }
            return log != null;
        }

        private void findLog(final int counterId, final int typeId, final DirectBuffer key, final String label)
        {
            if (log == null && typeId == PublisherLimit.PUBLISHER_LIMIT_TYPE_ID &&
                key.getInt(StreamCounter.STREAM_ID_OFFSET) == module.logStreamId())
            {
                log = module.aeron().getExclusivePublication(key.getLong(StreamCounter.REGISTRATION_ID_OFFSET));
            }
        }

        long timerNs(final long tickMs)
        {
            final long nowMs = module.clusterClock().time();
            if (hasCommitted)
            {
                hasCommitted = false;
                timers.onCommit(nowMs);
            }
            if (hasReceived.getAndSet(false))
            {
                timers.onReceived(nowMs);
            }
            final long timerNs = !isSteady || tickMs == 0 ? 0 :
                timers.untilNextNs(nowMs, is(module.clusterNodeRoleCounter(), Cluster.Role.LEADER.code()), tickMs);
            isTickFar = timerNs > 0 && tickMs - nowMs > LogClock.TICK_MS;
            return timerNs;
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
    }
}
