package io.muster.benchmarks.capture;

import io.muster.node.ProgressDeadline;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.operations.progress.ProgressLine;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;

import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Runs the players, and toggles capture: off on, on off, off on. So a gradual change of the machine's speed affects
 * both equally, and each round has an adjacent one of the other kind.
 */
final class RoundRunner
{
    private static final long ROUND_NS = TimeUnit.MILLISECONDS.toNanos(500);
    /** Pause after toggling, so that a round contains no effects of the previous one. */
    private static final long SETTLE_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long WARM_UP_OFF_NS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final long WARM_UP_ON_NS = TimeUnit.MILLISECONDS.toNanos(750);
    private static final long CHECK_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final double NS_PER_US = 1_000;

    private final IdleStrategy idle = new BackoffIdleStrategy(
        10, 5, TimeUnit.MICROSECONDS.toNanos(1), TimeUnit.MICROSECONDS.toNanos(100));
    private final ThreadMeter threads = new ThreadMeter();
    private final BenchmarkNodes nodes;
    private final EchoPlayers players;
    private final ProgressLine progress;
    private long checkedNs;

    RoundRunner(final BenchmarkNodes nodes, final EchoPlayers players, final ProgressLine progress)
    {
        this.nodes = nodes;
        this.players = players;
        this.progress = progress;
    }

    ThreadMeter threads()
    {
        return threads;
    }

    /** @throws CodedException NODE_START_TIMEOUT, NODE_FAILED. */
    void awaitSeated()
    {
        final ProgressDeadline deadline = nodes.readyDeadline();
        driveWhile("waiting for seats", () ->
        {
            if (deadline.hasPassed())
            {
                throw ErrorCode.NODE_START_TIMEOUT.exception(nodes.areRegistered() ?
                    "the players did not get their seats in time" : "the nodes were not registered in time");
            }
            return !players.areSeated();
        });
    }

    /**
     * Measures the current load of the players.
     *
     * @param loadNs duration of the measurement with capture off, and again with capture on.
     */
    void measure(final String load, final long loadNs, final RoundSeries off, final RoundSeries on)
    {
        final long pairs = Math.max(1, loadNs / ROUND_NS);
        final long roundNs = loadNs / pairs;
        for (int i = 1; i <= pairs; i++)
        {
            final boolean isOnFirst = i % 2 == 0;
            final String label = load + ", round " + i + " of " + pairs;
            (isOnFirst ? on : off).add(round(label, isOnFirst, roundNs));
            (isOnFirst ? off : on).add(round(label, !isOnFirst, roundNs));
        }
    }

    /** Runs the load for a second, mostly with capture on. Returns the number of inputs that were returned. */
    double warmUp(final String load)
    {
        final long before = players.echoes();
        nodes.capture(false);
        driveFor(load + ", warm-up", WARM_UP_OFF_NS);
        nodes.capture(true);
        driveFor(load + ", warm-up", WARM_UP_ON_NS);
        return players.echoes() - before;
    }

    private MeasuredRound round(final String label, final boolean isOn, final long roundNs)
    {
        final String step = label + (isOn ? ", capture on" : ", capture off");
        nodes.capture(isOn);
        driveFor(step, SETTLE_NS);
        players.latencyNs().reset();
        final CounterSample before = CounterSample.of(nodes, threads);
        driveFor(step, roundNs);
        final CounterSample after = CounterSample.of(nodes, threads);
        return new MeasuredRound(before, after,
            players.latencyNs().getValueAtPercentile(50) / NS_PER_US,
            players.latencyNs().getValueAtPercentile(99) / NS_PER_US);
    }

    private void driveFor(final String step, final long ns)
    {
        final long endNs = System.nanoTime() + ns;
        driveWhile(step, () -> System.nanoTime() - endNs < 0);
    }

    private void driveWhile(final String step, final BooleanSupplier condition)
    {
        final long startNs = System.nanoTime();
        final long before = players.echoes();
        while (condition.getAsBoolean())
        {
            final long nowNs = System.nanoTime();
            idle.idle(players.poll(nowNs));
            if (nowNs - checkedNs >= CHECK_INTERVAL_NS)
            {
                checkedNs = nowNs;
                nodes.requireAlive();
                progress.update(() -> String.format(Locale.ROOT, "%s: %,.0f inputs/s", step,
                    (players.echoes() - before) * 1e9 / (nowNs - startNs)));
            }
        }
    }
}
