package io.muster.failover.simulation;

import java.util.Set;

/**
 * The settings of {@code muster simulate}.
 *
 * @param focus   selects the worlds.
 * @param seed    the first or only one; null: derived from the time.
 * @param steps   of players per seed.
 * @param minutes for which new seeds are run; 0: one seed.
 * @param threads number of seeds run in parallel.
 * @param only    numbers of the plan's steps to run; null: all.
 */
record SimulateOptions(SimulationFocus focus, Long seed, int steps, double minutes, int threads, Set<Integer> only)
{
    static final int STEPS = 20_000;
}
