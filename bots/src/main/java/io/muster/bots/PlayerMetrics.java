package io.muster.bots;

import io.muster.bots.load.LoadMeter;
import io.muster.bots.load.ResponseKind;
import io.muster.bots.match.TicketCounts;
import io.muster.bots.phase.PhaseRoundTrips;
import org.HdrHistogram.Histogram;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Latencies and waits of all simulated players, in nanoseconds of the polling thread's clock. */
final class PlayerMetrics
{
    /** The kill of a process, and the longest wait around it. */
    private static final class ProcessKill
    {
        private final long atNs;
        private long waitMaxNs;
        private long silenceMaxNs;

        private ProcessKill(final long atNs)
        {
            this.atNs = atNs;
        }
    }

    /** Time after a kill in which a wait may begin and still be attributed to it. */
    static final long KILL_WINDOW_NS = TimeUnit.SECONDS.toNanos(15);

    /** The same for a time without outputs. Play feels a kill at once. */
    private static final long SILENCE_WINDOW_NS = TimeUnit.SECONDS.toNanos(2);

    private static final long ROUND_TRIP_MAX_NS = TimeUnit.MINUTES.toNanos(2);
    private static final int DIGITS = 3;

    final TicketCounts tickets = new TicketCounts();
    final LoadMeter load = new LoadMeter();
    private final Histogram roundTrips = new Histogram(ROUND_TRIP_MAX_NS, DIGITS);
    private final Histogram recentRoundTrips = new Histogram(ROUND_TRIP_MAX_NS, DIGITS);
    private final PhaseRoundTrips phases = new PhaseRoundTrips();
    private long frames;
    private long framesSeen;
    private long seenNs;
    private final List<ProcessKill> kills = new ArrayList<>();
    private long waitMaxNs;
    private long silenceMaxNs;
    private long polledNs;
    private long stallMaxNs;

    void onFrame()
    {
        frames++;
    }

    void onPoll(final long nowNs)
    {
        if (polledNs != 0)
        {
            stallMaxNs = Math.max(stallMaxNs, nowNs - polledNs);
        }
        polledNs = nowNs;
    }

    void onKilled(final long nowNs)
    {
        kills.add(new ProcessKill(nowNs));
    }

    /** Records a wait for a control reply. It counts for the last kill before it, and for the kills during it. */
    void onWait(final long fromNs, final long toNs)
    {
        final long waitNs = toNs - fromNs;
        waitMaxNs = Math.max(waitMaxNs, waitNs);
        for (int i = kills.size() - 1; i >= 0 && fromNs - kills.get(i).atNs <= KILL_WINDOW_NS; i--)
        {
            final ProcessKill kill = kills.get(i);
            kill.waitMaxNs = toNs - kill.atNs >= 0 ? Math.max(kill.waitMaxNs, waitNs) : kill.waitMaxNs;
            if (fromNs - kill.atNs >= 0)
            {
                break;
            }
        }
    }

    /** Records a time without an output in a running 20 Hz instance for an attached player. */
    void onOutputGap(final long fromNs, final long toNs)
    {
        final long silenceNs = toNs - fromNs;
        silenceMaxNs = Math.max(silenceMaxNs, silenceNs);
        for (int i = kills.size() - 1; i >= 0 && fromNs - kills.get(i).atNs <= SILENCE_WINDOW_NS; i--)
        {
            final ProcessKill kill = kills.get(i);
            kill.silenceMaxNs = toNs - kill.atNs >= 0 ? Math.max(kill.silenceMaxNs, silenceNs) : kill.silenceMaxNs;
        }
    }

    void onRoundTrip(final long sentNs, final long nowNs)
    {
        final long ns = Math.max(0, Math.min(ROUND_TRIP_MAX_NS, nowNs - sentNs));
        roundTrips.recordValue(ns);
        recentRoundTrips.recordValue(ns);
        phases.onRoundTrip(sentNs, nowNs);
        load.onResponse(ResponseKind.INPUT, nowNs - sentNs);
    }

    /** Returns the round trips of inputs in each phase of the run. */
    PhaseRoundTrips phases()
    {
        return phases;
    }

    long controlGapMs()
    {
        return kills.isEmpty() ? TimeUnit.NANOSECONDS.toMillis(waitMaxNs) :
            Arrays.stream(controlGapsMs()).max().orElseThrow();
    }

    long[] controlGapsMs()
    {
        return kills.stream().mapToLong((kill) -> TimeUnit.NANOSECONDS.toMillis(kill.waitMaxNs)).toArray();
    }

    long[] playGapsMs()
    {
        return kills.stream().mapToLong((kill) -> TimeUnit.NANOSECONDS.toMillis(kill.silenceMaxNs)).toArray();
    }

    long playGapMs()
    {
        return TimeUnit.NANOSECONDS.toMillis(silenceMaxNs);
    }

    boolean hasRoundTrips()
    {
        return roundTrips.getTotalCount() > 0;
    }

    long inputUs(final double percentile)
    {
        return TimeUnit.NANOSECONDS.toMicros(roundTrips.getValueAtPercentile(percentile));
    }

    /** Returns the progress since the last call, and starts the next interval. */
    SimulationProgress progress(
        final int playersAttached, final int instances, final long gamesFinished, final long nowNs)
    {
        final long perSecond = seenNs == 0 || nowNs <= seenNs ? 0 :
            (frames - framesSeen) * TimeUnit.SECONDS.toNanos(1) / (nowNs - seenNs);
        framesSeen = frames;
        seenNs = nowNs;
        final SimulationProgress progress = new SimulationProgress(
            playersAttached,
            instances,
            gamesFinished,
            perSecond,
            TimeUnit.NANOSECONDS.toMicros(recentRoundTrips.getValueAtPercentile(50)),
            TimeUnit.NANOSECONDS.toMicros(recentRoundTrips.getValueAtPercentile(99)),
            TimeUnit.NANOSECONDS.toMillis(waitMaxNs),
            TimeUnit.NANOSECONDS.toMillis(stallMaxNs));
        recentRoundTrips.reset();
        return progress;
    }
}
