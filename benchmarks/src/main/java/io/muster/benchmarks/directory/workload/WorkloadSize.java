package io.muster.benchmarks.directory.workload;

/**
 * The numbers of operations of each kind. With many users they exceed the processor's caches, and queries are repeated
 * for a minimum time.
 *
 * @param lookUps      by id, and as many by name.
 * @param visits       queries for the members of a guild.
 * @param ranges       queries for 50 users from a rating on.
 * @param conjunctions queries with three conditions.
 * @param updates      of existing users.
 * @param mixes        rounds of the mix of operations whose allocations are measured.
 * @param roundsNs     minimum time for which each kind of query is repeated.
 */
public record WorkloadSize(int lookUps, int visits, int ranges, int conjunctions, int updates, int mixes, long roundsNs)
{
    private static final int FULL_FROM_USERS = 100_000;
    private static final long ROUNDS_NS = 1_000_000_000L;

    /** Returns the sizes for a number of users. */
    public static WorkloadSize of(final int users)
    {
        final double share = Math.min(1, (double)users / FULL_FROM_USERS);
        return new WorkloadSize(
            part(300_000, share), part(2_000, share), part(20_000, share), part(5_000, share),
            part(200_000, share), part(10_000, share), (long)(ROUNDS_NS * share));
    }

    private static int part(final int full, final double share)
    {
        return Math.max(100, (int)(full * share));
    }
}
