package io.muster.benchmarks.directory;

import com.sun.management.ThreadMXBean;
import io.muster.benchmarks.directory.engine.DirectoryEngine;
import io.muster.benchmarks.directory.engine.UserRow;
import io.muster.benchmarks.directory.report.EngineMeasurements;
import io.muster.benchmarks.directory.workload.Population;
import io.muster.benchmarks.directory.workload.QueryWorkload;
import io.muster.benchmarks.directory.workload.UpdateStream;
import io.muster.benchmarks.directory.workload.WorkloadSize;
import io.muster.operations.progress.ProgressLine;

import java.lang.management.ManagementFactory;
import java.util.function.ToLongFunction;

/**
 * Runs the workload on one engine and measures each step: it inserts, queries, updates, queries again, removes a part,
 * and queries a third time. It also computes a checksum of all results, with which engines are compared.
 */
final class EngineBenchmark
{
    private static final int BLOCK = 1_000;
    private static final int ROUNDS_MIN = 3;
    private static final int ALLOCATION_ROUNDS = 8;
    private static final int REMOVED_SHARE = 5;
    private static final ThreadMXBean THREADS = (ThreadMXBean)ManagementFactory.getThreadMXBean();

    private final DirectoryEngine engine;
    private final Population population;
    private final WorkloadSize workload;
    private final QueryWorkload queries;
    private final UpdateStream updates;
    private final EngineMeasurements measurements;
    private final ProgressLine steps;

    EngineBenchmark(final DirectoryEngine engine, final int users, final EngineMeasurements measurements,
        final ProgressLine steps)
    {
        this.engine = engine;
        this.measurements = measurements;
        this.steps = steps;
        population = new Population(users);
        workload = WorkloadSize.of(users);
        queries = new QueryWorkload(population, workload);
        updates = new UpdateStream(population, workload.updates());
    }

    /** Runs all steps, starting with an empty engine. */
    void run()
    {
        insert();
        query("inserted", true);
        update();
        query("updated", false);
        countAllocations();
        query("mixed", false);
        remove();
        query("removed", false);
    }

    private void insert()
    {
        final long bytesBefore = engine.bytesUsed();
        measurements.put("insertPerSecond", perSecond(population.users(), insertAll()));
        steps.begin("measuring memory");
        final long bytes = Math.max(engine.bytesUsed() - bytesBefore, engine.bytesCounted());
        measurements.put("bytesPerUser", (double)bytes / population.users());
    }

    /** Creates rows in blocks, outside the measured time. */
    private long insertAll()
    {
        final UserRow[] block = new UserRow[BLOCK];
        long ns = 0;
        for (int done = 0; done < population.users();)
        {
            final int length = Math.min(BLOCK, population.users() - done);
            for (int i = 0; i < length; i++)
            {
                block[i] = population.row(done + i);
            }
            final long startNs = System.nanoTime();
            for (int i = 0; i < length; i++)
            {
                engine.insert(block[i]);
            }
            ns += System.nanoTime() - startNs;
            done += length;
            steps.update("inserting", done, population.users());
        }
        final long startNs = System.nanoTime();
        engine.flush();
        return ns + System.nanoTime() - startNs;
    }

    private void query(final String stage, final boolean isTimed)
    {
        query(stage, isTimed, "lookupNs", queries::lookUp);
        query(stage, isTimed, "nameLookupNs", queries::lookUpNames);
        query(stage, isTimed, "groupVisitNsPerMember", queries::visit);
        query(stage, isTimed, "rangeOf50Ns", queries::range);
        query(stage, isTimed, "conjunctionNs", queries::conjunction);
    }

    private void query(
        final String stage, final boolean isTimed, final String key, final ToLongFunction<DirectoryEngine> list)
    {
        steps.begin("querying " + key + ", " + stage);
        final String query = stage + ' ' + key.replaceAll("Ns.*", "");
        measurements.putResult(query, list.applyAsLong(engine));
        if (isTimed)
        {
            measurements.put(key, best(list, query) / queries.found());
        }
    }

    /** Returns the shortest of several rounds over the same queries, since other processes may disturb some. */
    private double best(final ToLongFunction<DirectoryEngine> list, final String query)
    {
        long bestNs = Long.MAX_VALUE;
        long totalNs = 0;
        for (int round = 0; round < ROUNDS_MIN || totalNs < workload.roundsNs(); round++)
        {
            final long startNs = System.nanoTime();
            final long sum = list.applyAsLong(engine);
            final long ns = System.nanoTime() - startNs;
            bestNs = Math.min(bestNs, ns);
            totalNs += ns;
            measurements.putResult(query, sum);
        }
        return bestNs;
    }

    private void update()
    {
        steps.begin("updating");
        change(workload.updates() / 4);
        measurements.put("updatePerSecond", perSecond(workload.updates(), change(workload.updates())));
    }

    private long change(final int times)
    {
        final long startNs = System.nanoTime();
        for (int i = 0; i < times; i++)
        {
            updates.next(engine);
        }
        engine.flush();
        return System.nanoTime() - startNs;
    }

    /**
     * Reports the least allocation of several rounds of a mix of operations. An engine that allocates does so in every
     * round. The JVM allocates on this thread too, but only once for each class that it links or compiles.
     */
    private void countAllocations()
    {
        steps.begin("counting allocations");
        long leastBytes = Long.MAX_VALUE;
        for (int round = 0; round < ALLOCATION_ROUNDS; round++)
        {
            final long before = THREADS.getCurrentThreadAllocatedBytes();
            final long sum = queries.mix(engine, updates, workload.mixes());
            leastBytes = Math.min(leastBytes, THREADS.getCurrentThreadAllocatedBytes() - before);
            measurements.putResult("mix " + round, sum);
        }
        measurements.put("bytesAllocatedPerOperation", leastBytes / (3.0 * workload.mixes()));
    }

    /** Removes every fifth user. */
    private void remove()
    {
        steps.begin("removing");
        final long startNs = System.nanoTime();
        int removed = 0;
        for (int i = 0; i < population.users(); i += REMOVED_SHARE)
        {
            engine.remove(population.id(i));
            removed++;
        }
        engine.flush();
        measurements.put("removePerSecond", perSecond(removed, System.nanoTime() - startNs));
    }

    private static double perSecond(final int times, final long ns)
    {
        return times * 1e9 / ns;
    }
}
