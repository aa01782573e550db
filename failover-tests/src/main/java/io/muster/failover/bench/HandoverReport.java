package io.muster.failover.bench;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.failover.bench.cluster.MusterCluster;
import io.muster.failover.bench.cluster.PlayGapMonitor;
import io.muster.failover.bench.cluster.RoundTimes;

import java.io.PrintStream;
import java.util.Locale;

import static io.muster.node.text.PlainJson.JSON;

/** Prints the results of {@code bench handover} as a table with targets, and as JSON. */
final class HandoverReport
{
    private static final double CONTROL_RATIO_MAX = 1.15;
    private static final double CONTROL_P50_MAX_MS = 300;
    private static final double CONTROL_P99_MAX_MS = 600;
    private static final double PLAY_TICKS_MAX = 2;

    private final HandoverRounds raw;
    private final HandoverRounds muster;
    private final int lost;

    /** @param lost commands without a reply. */
    HandoverReport(final HandoverRounds raw, final HandoverRounds muster, final int lost)
    {
        this.raw = raw;
        this.muster = muster;
        this.lost = lost;
    }

    void print(final PrintStream out)
    {
        final int rounds = muster.control.count();
        out.printf(Locale.ROOT, "%n%n%-44s %8s %8s %8s%n", "ms, of " + rounds + " handovers each", "p50", "p99", "max");
        line(out, "control gap, raw Aeron Cluster", raw.control);
        line(out, "control gap, Muster", muster.control);
        line(out, "play gap, 20 ticks a second", muster.play);
        out.println();
        check(out, "handovers to another member than requested", (double)rounds - muster.onTarget(), 0);
        check(out, "control gap p50 <= 300 ms", muster.control.p50(), CONTROL_P50_MAX_MS);
        check(out, "control gap p50 <= 1.15 x raw", muster.control.p50() / raw.control.p50(), CONTROL_RATIO_MAX);
        check(out, "control gap p99 <= 600 ms", muster.control.p99(), CONTROL_P99_MAX_MS);
        check(out, "play gap <= 2 ticks", muster.play.max() / PlayGapMonitor.TICK_MS, PLAY_TICKS_MAX);
        check(out, "commands without a reply", lost, 0);
        out.printf(Locale.ROOT, "%nControl gap: the longest time without a reply, at %d commands per second. " +
            "%d processors.%n", MusterCluster.COMMANDS_PER_SECOND, Runtime.getRuntime().availableProcessors());
    }

    private static void line(final PrintStream out, final String label, final RoundTimes times)
    {
        out.printf(Locale.ROOT, "%-44s %8.0f %8.0f %8.0f%n", label, times.p50(), times.p99(), times.max());
    }

    private static void check(final PrintStream out, final String sentence, final double value, final double max)
    {
        out.printf(Locale.ROOT, "%-44s %8.2f  %s%n", sentence, value, value <= max ? "yes" : "NO");
    }

    ObjectNode json()
    {
        return JSON.createObjectNode()
            .put("rounds", muster.control.count())
            .put("onTarget", muster.onTarget())
            .put("controlGapP50Ms", Math.round(muster.control.p50()))
            .put("controlGapP99Ms", Math.round(muster.control.p99()))
            .put("controlGapMaxMs", Math.round(muster.control.max()))
            .put("playGapMaxMs", Math.round(muster.play.max()))
            .put("rawGapP50Ms", Math.round(raw.control.p50()))
            .put("rawOnTarget", raw.onTarget())
            .put("lost", lost)
            .put("processors", Runtime.getRuntime().availableProcessors());
    }
}
