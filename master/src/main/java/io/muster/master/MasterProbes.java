package io.muster.master;

import io.muster.master.engine.settings.FeatureLevel;
import io.muster.master.recovery.RestoredState;
import io.muster.node.settings.MasterMembers.Member;
import io.muster.node.status.Counters;
import io.muster.node.status.HttpCaller;
import io.muster.node.status.PageCaller;
import io.muster.node.status.Probes;
import org.agrona.concurrent.status.AtomicCounter;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** The probes of a replica. */
final class MasterProbes implements Probes
{
    /** A replica that has applied the log up to this distance from its end catches up within an election. */
    private static final long BEHIND_BYTES_MAX = 256 << 10;
    private static final long WITNESS_DELAY_MS_MAX = TimeUnit.SECONDS.toMillis(5);
    private static final int PEER_TIMEOUT_MS = 300;

    private final MasterSettings settings;
    private final MasterCounters counters;
    private final Replica replica;
    private volatile boolean isRecovered;
    private volatile boolean isStopping;

    /** The counters that only the probes need. */
    static final class ProbeCounters
    {
        final AtomicCounter witnessDelayMs;
        final AtomicCounter clusterLock;

        ProbeCounters(final Counters counters)
        {
            witnessDelayMs = counters.counter("witness_delay_ms",
                "time since this replica applied the first position that no other one has confirmed");
            clusterLock = counters.counter("cluster_lock", "id of the operation that others must wait for, or 0");
        }
    }

    MasterProbes(final MasterSettings settings, final MasterCounters counters, final Replica replica)
    {
        this.settings = settings;
        this.counters = counters;
        this.replica = replica;
    }

    /** Called when the state is restored, so that only other replicas can delay this one. Returns the state. */
    RestoredState onRecovered(final RestoredState restored)
    {
        isRecovered = true;
        return restored;
    }

    /** Called when this process begins to stop. */
    void onStop()
    {
        isStopping = true;
    }

    @Override
    public String startProblem()
    {
        return isRecovered ? null : "this master restores its state from the log, or copies it from another master";
    }

    @Override
    public String threadProblem()
    {
        return replica.threadWatch().problem();
    }

    @Override
    public String readinessProblem()
    {
        final long behind = counters.commitPosition.get() - counters.applied.get();
        if (isStopping)
        {
            return "this master stops";
        }
        final String failure = Optional.ofNullable(replica.repeatedErrors().problem()).orElseGet(this::threadProblem);
        if (failure != null)
        {
            return failure;
        }
        if (!isRecovered || !replica.isInService())
        {
            return isRecovered ? "no master leads, or this one does not follow yet" : startProblem();
        }
        if (counters.featureLevel.get() < FeatureLevel.FLOOR)
        {
            return "the leader has not yet set the feature level of this release";
        }
        if (behind > BEHIND_BYTES_MAX)
        {
            return "this master is " + (behind >> 10) + " KiB behind";
        }
        return counters.probes.witnessDelayMs.get() <= WITNESS_DELAY_MS_MAX ? null :
            "no other master has confirmed the state for " + counters.probes.witnessDelayMs.get() / 1_000 + " s";
    }

    /** Other masters must be a quorum, and the leader must not be changing. */
    @Override
    public String stopProblem()
    {
        final List<Member> all = settings.members.all();
        final int quorum = all.size() / 2 + 1;
        final long ready = all.stream().filter((member) -> !member.equals(settings.member))
            .filter(this::isReady).count();
        if (ready < quorum)
        {
            return ready + " other masters are ready, and " + quorum + " must be";
        }
        final long operation = counters.probes.clusterLock.get();
        return operation == 0 ? null : "operation " + operation + " runs";
    }

    private boolean isReady(final Member member)
    {
        try
        {
            return new PageCaller(HttpCaller.of(PEER_TIMEOUT_MS), settings.status.key())
                .send(member.statusPage("/readyz"), Map.of(), null).isOk();
        }
        catch (final IOException ex)
        {
            return false;
        }
    }
}
