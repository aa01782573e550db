package io.muster.benchmarks.directory;

import io.muster.benchmarks.directory.engine.MusterEngine;
import io.muster.benchmarks.directory.engine.UserRow;
import io.muster.benchmarks.directory.report.EngineMeasurements;
import io.muster.benchmarks.directory.report.GrowthKeys;
import io.muster.benchmarks.directory.workload.Population;
import io.muster.benchmarks.directory.workload.QueryWorkload;
import io.muster.benchmarks.directory.workload.UpdateStream;
import io.muster.benchmarks.directory.workload.WorkloadSize;
import io.muster.operations.progress.ProgressLine;

import java.nio.file.Path;
import java.util.Locale;
import java.util.function.ToLongFunction;

/**
 * The main class of a process that measures the master's table at each power of ten: {@code GrowthRun USERS FILE}. It
 * reports the cost of each operation at each size, and the maximum latency of a single update.
 */
final class GrowthRun
{
    private static final int FIRST_SIZE = 1_000;
    private static final int BLOCK = 500;
    private static final int ROUNDS = 3;
    private static final int TIMES = 3;
    private static final int WARM_UP_USERS = 20_000;
    private static final int REMOVED_SHARE = 10;

    private final ProgressLine steps = new ProgressLine("muster");
    private final EngineMeasurements measurements = new EngineMeasurements();
    private final WorstLatency worst = new WorstLatency();
    private final UserRow[] block = new UserRow[BLOCK];
    private MusterEngine engine;
    private Population population;
    private int inserted;

    private GrowthRun()
    {
    }

    public static void main(final String[] args)
    {
        ParentWatchdog.start();
        new EngineBenchmark(new MusterEngine(), WARM_UP_USERS, new EngineMeasurements(),
            new ProgressLine("muster")).run();
        final GrowthRun run = new GrowthRun();
        run.run(Integer.parseInt(args[0]));
        run.measurements.write(Path.of(args[1]));
    }

    /** Runs all sizes. The memory is measured with the last and largest table. */
    private void run(final int users)
    {
        long initialBytes = 0;
        for (int size = FIRST_SIZE; size <= users; size *= 10)
        {
            engine = new MusterEngine();
            initialBytes = engine.bytesUsed();
            measure(size);
        }
        remove();
        measurements.put("bytesAtTheEnd", Math.max(engine.bytesUsed() - initialBytes, engine.table().bytes()));
        for (int time = 2; time <= TIMES; time++)
        {
            worst.repeat();
            repeatUpdates(users);
        }
        measurements.put("worstCommandMs", worst.shortestMs());
        measurements.put("worstCommandAtWorstMs", worst.longestMs());
        measurements.put("worstOfNothingMs", measureIdle());
    }

    /** Repeats the updates of the first run, without queries. */
    private void repeatUpdates(final int users)
    {
        for (int size = FIRST_SIZE; size <= users; size *= 10)
        {
            // Releases the previous table, so that the collector can free its memory.
            engine = null;
            System.gc();
            engine = new MusterEngine();
            begin(size);
            insert(size / 2);
            insert(size);
            final WorkloadSize workload = workloadFor(size);
            update(new UpdateStream(population, workload.updates()), workload.updates());
        }
        remove();
    }

    /** Measures the maximum pause of the machine: the latency of empty operations over the same total time. */
    private double measureIdle()
    {
        steps.begin("measuring pauses of the machine");
        final WorstLatency idle = new WorstLatency();
        while (idle.totalNs() < worst.totalNs())
        {
            idle.time(BLOCK, (i) -> {});
        }
        return idle.longestMs();
    }

    private void measure(final int size)
    {
        begin(size);
        insert(size / 2);
        measurements.put(GrowthKeys.key("insert", size), insert(size));
        steps.begin(String.format(Locale.ROOT, "querying %,d users", size));
        final WorkloadSize workload = workloadFor(size);
        final QueryWorkload queries = new QueryWorkload(population, workload);
        measurements.put(GrowthKeys.key("update", size), update(new UpdateStream(population, workload.updates()),
            workload.updates()));
        measurements.put(GrowthKeys.key("lookup", size), best(queries, queries::lookUp));
        measurements.put(GrowthKeys.key("range", size), best(queries, queries::range));
        measurements.put(GrowthKeys.key("conjunction", size), best(queries, queries::conjunction));
    }

    private void begin(final int size)
    {
        population = new Population(size);
        inserted = 0;
    }

    private static WorkloadSize workloadFor(final int size)
    {
        return WorkloadSize.of(Math.max(size, WARM_UP_USERS));
    }

    private double insert(final int upTo)
    {
        final int count = upTo - inserted;
        long totalNs = 0;
        while (inserted < upTo)
        {
            final int length = Math.min(BLOCK, upTo - inserted);
            for (int i = 0; i < length; i++)
            {
                block[i] = population.row(inserted + i);
            }
            totalNs += worst.time(length, (i) -> engine.insert(block[i]));
            inserted += length;
            steps.update("inserting", inserted, population.users());
        }
        return (double)totalNs / count;
    }

    private double update(final UpdateStream updates, final int count)
    {
        long totalNs = 0;
        for (int done = 0; done < count; done += BLOCK)
        {
            totalNs += worst.time(Math.min(BLOCK, count - done), (i) -> updates.next(engine));
        }
        return (double)totalNs / count;
    }

    /** Removes every tenth user. */
    private void remove()
    {
        for (int first = 0; first < inserted; first += BLOCK)
        {
            final int from = first;
            worst.time(Math.min(BLOCK, inserted - first) / REMOVED_SHARE,
                (i) -> engine.remove(population.id(from + i * REMOVED_SHARE)));
        }
    }

    private double best(final QueryWorkload queries, final ToLongFunction<MusterEngine> list)
    {
        long bestNs = Long.MAX_VALUE;
        for (int round = 0; round < ROUNDS; round++)
        {
            final long startNs = System.nanoTime();
            list.applyAsLong(engine);
            bestNs = Math.min(bestNs, System.nanoTime() - startNs);
        }
        return (double)bestNs / queries.found();
    }
}
