package io.muster.benchmarks.directory.workload;

import io.muster.benchmarks.directory.engine.ConjunctionQuery;
import io.muster.benchmarks.directory.engine.DirectoryEngine;
import io.muster.benchmarks.directory.engine.QueryResult;
import io.muster.benchmarks.directory.engine.UserName;
import io.muster.benchmarks.directory.engine.UserRow;
import io.muster.master.engine.directory.PlayerName;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The queries for every engine: lists of random users, generated before the measurement. Each method runs all queries
 * of one kind and returns a checksum of the results, which is the same for all correct engines.
 */
public final class QueryWorkload
{
    private static final int RATING_SPAN = 150;
    private static final int PICKS = 5;

    private final long[] ids;
    private final UserName[] names;
    private final long[] guilds;
    private final int[] ratings;
    private final ConjunctionQuery[] conjunctions;
    private final QueryResult result = new QueryResult();
    private long found;

    /** Generates lists of the given lengths. */
    public QueryWorkload(final Population population, final WorkloadSize workload)
    {
        ids = new long[workload.lookUps()];
        names = names(population, workload.lookUps());
        for (int i = 0; i < ids.length; i++)
        {
            ids[i] = population.id(pick(population, i, 0));
        }
        guilds = new long[workload.visits()];
        for (int i = 0; i < guilds.length; i++)
        {
            guilds[i] = population.row(pick(population, i, 2)).guild();
        }
        ratings = new int[workload.ranges()];
        for (int i = 0; i < ratings.length; i++)
        {
            ratings[i] = population.row(pick(population, i, 3)).rating();
        }
        conjunctions = new ConjunctionQuery[workload.conjunctions()];
        for (int i = 0; i < conjunctions.length; i++)
        {
            final UserRow row = population.row(pick(population, i, 4));
            conjunctions[i] =
                new ConjunctionQuery(row.node(), row.state(), row.rating() - RATING_SPAN, row.rating() + RATING_SPAN);
        }
    }

    private static UserName[] names(final Population population, final int count)
    {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[count * PlayerName.BYTES_MAX]);
        final UserName[] names = new UserName[count];
        int offset = 0;
        for (int i = 0; i < count; i++)
        {
            final String text = population.name(pick(population, i, 1));
            names[i] = new UserName(text, buffer, offset, text.length());
            offset += buffer.putStringWithoutLengthAscii(offset, text);
        }
        return names;
    }

    /** Looks up users by id. */
    public long lookUp(final DirectoryEngine engine)
    {
        long sum = 0;
        for (final long id : ids)
        {
            sum = sum * 31 + engine.lookUp(id);
        }
        found = ids.length;
        return sum;
    }

    /** Looks up users by name. */
    public long lookUpNames(final DirectoryEngine engine)
    {
        long sum = 0;
        for (final UserName name : names)
        {
            sum = sum * 31 + engine.lookUp(name);
        }
        found = names.length;
        return sum;
    }

    /** Finds the members of guilds. */
    public long visit(final DirectoryEngine engine)
    {
        long sum = 0;
        found = 0;
        for (final long guild : guilds)
        {
            if (guild != 0)
            {
                result.reset();
                engine.findGuild(guild, result);
                sum = sum * 31 + result.sum();
                found += result.count();
            }
        }
        return sum;
    }

    /** Finds users from a rating on. */
    public long range(final DirectoryEngine engine)
    {
        long sum = 0;
        for (final int rating : ratings)
        {
            result.reset();
            engine.findFromRating(rating, result);
            sum = sum * 31 + result.inOrder();
        }
        found = ratings.length;
        return sum;
    }

    /** Finds users of a node in a state with a range of ratings. */
    public long conjunction(final DirectoryEngine engine)
    {
        long sum = 0;
        for (int i = 0; i < conjunctions.length; i++)
        {
            sum = sum * 31 + conjunction(engine, i);
        }
        found = conjunctions.length;
        return sum;
    }

    /** Repeats a lookup, an update and a conjunction. */
    public long mix(final DirectoryEngine engine, final UpdateStream updates, final int times)
    {
        long sum = 0;
        for (int i = 0; i < times; i++)
        {
            sum = sum * 31 + engine.lookUp(ids[i % ids.length]);
            updates.next(engine);
            sum = sum * 31 + conjunction(engine, i % conjunctions.length);
        }
        return sum;
    }

    /** Returns the divisor for the last measured time: the number of members found, or of queries. */
    public long found()
    {
        return found;
    }

    private long conjunction(final DirectoryEngine engine, final int index)
    {
        result.reset();
        engine.find(conjunctions[index], result);
        return result.inOrder();
    }

    private static int pick(final Population population, final int index, final int list)
    {
        return Population.share(Population.hash(index, 100 + list % PICKS), population.users());
    }
}
