package io.muster.benchmarks.directory.workload;

import io.muster.benchmarks.directory.engine.DirectoryEngine;

/** A stream of updates of existing users, which changes their rating and their instance in turn. */
public final class UpdateStream
{
    private static final long SEEN_MS = 1_800_000_000_000L;

    private final long[] ids;
    private final int[] ratings;
    private final long[] instances;
    private int index;
    private int cycle;
    private long updates;

    /** Generates the updates in advance. After the given number they are repeated with other values. */
    public UpdateStream(final Population population, final int length)
    {
        ids = new long[length];
        ratings = new int[length];
        instances = new long[length];
        for (int i = 0; i < length; i++)
        {
            final long hash = Population.hash(i, 200);
            ids[i] = population.id(Population.share(hash, population.users()));
            ratings[i] = Population.rating(Population.hash(i, 201));
            instances[i] = (hash & 3) == 0 ? 0 : population.instance(Population.hash(i, 202));
        }
    }

    /** Applies the next update. */
    public void next(final DirectoryEngine engine)
    {
        final int value = (index + cycle) % ids.length;
        if ((updates++ & 1) == 0)
        {
            engine.setRating(ids[index], ratings[value], SEEN_MS + updates);
        }
        else
        {
            engine.setInstance(ids[index], instances[value], SEEN_MS + updates);
        }
        if (++index == ids.length)
        {
            index = 0;
            cycle++;
        }
    }
}
