package io.muster.node.link;

import io.muster.codecs.LinkRefusedDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.node.BuildVersion;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;

import java.time.Instant;
import java.util.concurrent.TimeUnit;

/**
 * Numbers the incarnations of this node, and delays them.
 * <p>
 * The first number is the epoch time in milliseconds, so it is higher than those of earlier processes. If the clock was
 * set back, the master refuses it, and the next number follows the one that the master knows. The next incarnation is
 * delayed longer if the previous one ended soon, up to a limit.
 * <p>
 * If another running process has the same node id, or the cluster and this build do not fit, the process stops.
 */
final class IncarnationScheduler
{
    private static final long BACK_OFF_FIRST_NS = TimeUnit.MILLISECONDS.toNanos(20);
    /** A higher number cannot be a start time. The master forgets it a minute after the end of that node. */
    private static final long AHEAD_MAX_MS = TimeUnit.DAYS.toMillis(3_650);
    /** A batch that the other process sent before it crashed may arrive after our registration by this time. */
    private static final long IN_FLIGHT_NS = TimeUnit.SECONDS.toNanos(1);

    private final long startMs;
    private final long backOffMaxNs;
    private long current;
    private boolean waits;
    private boolean wasRegistered;
    private long registeredNs;
    private long backOffNs;
    private long dueNs;
    private boolean isIdInUse;
    private long idInUseNs;
    private int otherSilentMs;
    private CodedException failure;

    IncarnationScheduler(final long startMs, final long backOffMaxNs)
    {
        this.startMs = startMs;
        this.backOffMaxNs = backOffMaxNs;
    }

    boolean isDue(final long nowNs)
    {
        return !waits || nowNs - dueNs >= 0;
    }

    long begin()
    {
        waits = false;
        wasRegistered = false;
        current = Math.max(current + 1, startMs);
        return current;
    }

    void onRegistered(final long nowNs)
    {
        wasRegistered = true;
        registeredNs = nowNs;
        isIdInUse = false;
    }

    /**
     * Handles a refusal before {@link #onEnded}.
     *
     * @param isStarved true while the time of the log passes more slowly than the time of this node.
     */
    void onRefused(final long nowNs, final LinkRefusedDecoder refusal, final boolean isStarved)
    {
        if (refusal.code() == RefusalCode.NODE_ID_IN_USE)
        {
            onIdInUse(nowNs, refusal, isStarved);
        }
        else if (refusal.code() == RefusalCode.BUILD_TOO_OLD)
        {
            failure = ErrorCode.NODE_TOO_OLD.exception(
                "the cluster was upgraded, and does not accept version " + BuildVersion.NAME + " any more");
        }
        else if (refusal.code() == RefusalCode.REGISTRATION_MALFORMED)
        {
            // The masters of release 0.2 know no world nodes.
            refusesLevel(refusal.featureLevel() == LinkRefusedDecoder.featureLevelNullValue() ?
                0 : refusal.featureLevel());
        }
        else if (refusal.code() == RefusalCode.INCARNATION_STALE)
        {
            final long other = refusal.otherIncarnation();
            current = other < startMs + AHEAD_MAX_MS ? Math.max(current, other) : current;
        }
    }

    /** Stops the process if the masters are below the lowest level of this build. @return true in that case. */
    boolean refusesLevel(final int level)
    {
        if (level < ClusterRules.LEVEL_MIN)
        {
            failure = ClusterRules.tooOld(level);
        }
        return level < ClusterRules.LEVEL_MIN;
    }

    /**
     * The other process may have crashed just before. It runs if the master has received a batch of it since our first
     * attempt. A starved server counts only a part of the silence, so attempts count from the end of the starvation.
     * The log also leaves out an outage of the master, so a silence that keeps growing proves nothing.
     */
    private void onIdInUse(final long nowNs, final LinkRefusedDecoder refusal, final boolean isStarved)
    {
        if (!isIdInUse || isStarved)
        {
            isIdInUse = true;
            idInUseNs = nowNs;
        }
        final boolean wasHeard = refusal.otherSilentMs() <= otherSilentMs;
        otherSilentMs = refusal.otherSilentMs();
        if (wasHeard && nowNs - idInUseNs - TimeUnit.MILLISECONDS.toNanos(otherSilentMs) > IN_FLIGHT_NS)
        {
            failure = ErrorCode.NODE_ID_TAKEN.exception("node.id = " + refusal.nodeId() +
                " belongs to another running process, which started at " +
                Instant.ofEpochMilli(refusal.otherIncarnation()) + " and has the address " + refusal.otherEndpoint());
        }
    }

    /** @throws CodedException NODE_ID_TAKEN, NODE_TOO_OLD or CLUSTER_TOO_OLD. */
    void checkAccepted()
    {
        if (failure != null)
        {
            throw failure;
        }
    }

    void onEnded(final long nowNs)
    {
        if (wasRegistered && nowNs - registeredNs >= backOffMaxNs)
        {
            backOffNs = 0;
        }
        waits = true;
        dueNs = nowNs + backOffNs;
        backOffNs = Math.min(backOffMaxNs, Math.max(BACK_OFF_FIRST_NS, 2 * backOffNs));
    }

    /** Returns the number of the last incarnation, or 0. */
    long current()
    {
        return current;
    }
}
