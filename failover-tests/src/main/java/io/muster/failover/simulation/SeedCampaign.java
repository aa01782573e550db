package io.muster.failover.simulation;

import io.muster.failover.simulation.runtime.SimulationCounters;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Runs one seed after another on several threads, until the time is over or a seed fails. The threads share the
 * results, which this object's lock guards.
 */
final class SeedCampaign
{
    private final SimulateOptions options;
    private final SimulationCounters counters = new SimulationCounters();
    private final long startNs = System.nanoTime();
    private final CountDownLatch done;
    private long nextSeed;
    private long seeds;
    private long tookNs;
    private long processorNs;
    private SimulationFailure failure;

    SeedCampaign(final SimulateOptions options, final long firstSeed)
    {
        this.options = options;
        nextSeed = firstSeed;
        done = new CountDownLatch(options.minutes() == 0 ? 1 : options.threads());
    }

    /** Runs the campaign. @param eachSecond receives the line of progress. */
    SeedCampaign run(final Consumer<Supplier<String>> eachSecond)
    {
        final List<Thread> threads = new ArrayList<>();
        for (int i = 0; i < done.getCount(); i++)
        {
            threads.add(new Thread(this::work, "simulation-" + i));
        }
        threads.forEach(Thread::start);
        try
        {
            while (!done.await(1, TimeUnit.SECONDS))
            {
                eachSecond.accept(this::line);
            }
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
        }
        tookNs = System.nanoTime() - startNs;
        return this;
    }

    private void work()
    {
        try
        {
            boolean isRunning = true;
            while (isRunning)
            {
                final long seed = takeSeed();
                final Simulation simulation = Simulation.of(options.focus(), seed, options.steps());
                final SimulationFailure found = SimulationFailure.of(simulation, seed, options.steps());
                isRunning = add(simulation, found) && options.minutes() > 0;
            }
        }
        finally
        {
            addProcessorTime();
            done.countDown();
        }
    }

    private synchronized void addProcessorTime()
    {
        final ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        processorNs += threads.getCurrentThreadCpuTime();
    }

    private synchronized long takeSeed()
    {
        return nextSeed++;
    }

    private synchronized boolean add(final Simulation simulation, final SimulationFailure newFailure)
    {
        counters.add(simulation.counters());
        seeds++;
        failure = failure == null ? newFailure : failure;
        return failure == null && System.nanoTime() - startNs < options.minutes() * TimeUnit.MINUTES.toNanos(1);
    }

    private synchronized String line()
    {
        final double minutes = (System.nanoTime() - startNs) / (double)TimeUnit.MINUTES.toNanos(1);
        return String.format(Locale.ROOT,
            "%,6d seeds  %,7.2f M replica commands/min  %,7.2f M events/min  next seed %d",
            seeds, counters.replicaCommands() / minutes / 1e6, counters.events() / minutes / 1e6,
            nextSeed);
    }

    SimulationCounters tally()
    {
        return counters;
    }

    long seeds()
    {
        return seeds;
    }

    double minutesTaken()
    {
        return tookNs / (double)TimeUnit.MINUTES.toNanos(1);
    }

    /** Processor time of the threads, which is less than the elapsed time if other processes use the machine. */
    double processorMinutes()
    {
        return processorNs / (double)TimeUnit.MINUTES.toNanos(1);
    }

    /** The first failure, or null. */
    SimulationFailure failure()
    {
        return failure;
    }
}
