package io.muster.benchmarks;

import io.muster.console.command.WarmUp;
import io.muster.node.error.ErrorCode;
import io.muster.operations.progress.ProgressLine;
import org.agrona.concurrent.IdleStrategy;

import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** Runs loads on the main thread, measures their rates, and shows the progress. */
public final class LoadDriver
{
    private static final int SAMPLE_SECONDS = 1;
    private static final int SAMPLES_COMPARED = 10;
    private static final long REPLY_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(20);

    private final IdleStrategy idleStrategy;
    private final ProgressLine progress = new ProgressLine();
    private final WarmUp warmUp;
    private String measured;

    /** @param warmUpSecondsMax time limit of each warm-up. */
    public LoadDriver(final IdleStrategy idleStrategy, final int warmUpSecondsMax)
    {
        this.idleStrategy = idleStrategy;
        warmUp = new WarmUp(SAMPLES_COMPARED, warmUpSecondsMax);
    }

    /** Sets the name of what is measured next. */
    public void begin(final String name)
    {
        measured = name;
        progress.begin(name + ": starting ...");
    }

    /** Clears the progress line, so that other output can follow. */
    public void end()
    {
        progress.clear();
    }

    /** True if the rate of each load was steady before it was measured. */
    public boolean isSteady()
    {
        return warmUp.isSteady();
    }

    /** Generates load until its rate is steady, but not longer than the limit. */
    public void warmUp(final Load load)
    {
        warmUp.run(() ->
        {
            final long startNs = System.nanoTime();
            final long before = load.commands();
            run(load, measured + ", warm-up", SAMPLE_SECONDS);
            return perSecond(load, before, startNs);
        });
    }

    /**
     * Generates load for a time, and on a very busy machine until there is a reply. Returns the number of commands with
     * a reply per second.
     *
     * @throws io.muster.node.error.CodedException CLUSTER_INCOMPLETE without any reply, since 0 is no measurement.
     */
    public double measure(final Load load, final int seconds)
    {
        final long startNs = System.nanoTime();
        final long before = load.commands();
        run(load, measured, seconds);
        runWhile(load, () -> load.commands() == before && System.nanoTime() - startNs < REPLY_TIMEOUT_NS);
        if (load.commands() == before)
        {
            throw ErrorCode.CLUSTER_INCOMPLETE.exception(measured + ": no command received a reply");
        }
        return perSecond(load, before, startNs);
    }

    /** Generates load for a time. */
    public void run(final Load load, final int seconds)
    {
        run(load, measured, seconds);
    }

    private void run(final Load load, final String step, final int seconds)
    {
        final long startNs = System.nanoTime();
        final long endNs = startNs + TimeUnit.SECONDS.toNanos(seconds);
        final long before = load.commands();
        runWhile(load, () ->
        {
            progress.update(() -> load.commands() == before ? step + " ..." : String.format(
                Locale.ROOT, "%s: %,.0f a second", step, perSecond(load, before, startNs)));
            return System.nanoTime() - endNs < 0;
        });
    }

    private static double perSecond(final Load load, final long before, final long startNs)
    {
        return (load.commands() - before) * 1e9 / (System.nanoTime() - startNs);
    }

    /** Shows how many items of a step are done. */
    public void show(final String step, final long done, final long all)
    {
        progress.update(step, done, all);
    }

    /** Generates load while a condition holds. */
    public void runWhile(final Load load, final BooleanSupplier condition)
    {
        while (condition.getAsBoolean())
        {
            idleStrategy.idle(load.poll(System.nanoTime()));
        }
    }
}
