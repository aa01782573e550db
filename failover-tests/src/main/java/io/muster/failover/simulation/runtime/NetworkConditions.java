package io.muster.failover.simulation.runtime;

/**
 * The conditions of the simulated network for datagrams.
 *
 * @param lossPerMille      datagrams that are lost.
 * @param duplicatePerMille datagrams that are duplicated.
 * @param latePerMille      datagrams with a delay of up to {@code lateMaxNs}, which reorders them.
 * @param delayNs           maximum delay of the others.
 * @param lateMaxNs         maximum delay of late ones.
 */
public record NetworkConditions(int lossPerMille, int duplicatePerMille, int latePerMille, long delayNs, long lateMaxNs)
{
    private static final long US = 1_000;
    private static final long MS = 1_000_000;

    /** A network without loss, duplicates or reordering. */
    public static final NetworkConditions RELIABLE = new NetworkConditions(0, 0, 0, 200 * US, 0);

    /** Draws the conditions: each kind of disturbance is absent in some seeds, and frequent in others. */
    public static NetworkConditions draw(final SeededRandom random)
    {
        final int loss = random.below(3) == 0 ? random.below(100) : 0;
        final int duplicates = random.below(3) == 0 ? random.below(100) : 0;
        final int late = random.below(2) == 0 ? random.below(100) : 0;
        return new NetworkConditions(loss, duplicates, late, random.between(20 * US, 2 * MS), random.between(MS,
            200 * MS));
    }
}
