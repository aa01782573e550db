package io.muster.failover.simulation;

import java.util.concurrent.TimeUnit;

/**
 * Runs seeds from 1 on until one fails, and prints the violation in one line. For a process with an inserted defect.
 */
public final class MutantSearch
{
    private static final int STEPS = 1_500;
    /** Steps of every fourth seed, since some defects need a long run. */
    private static final int STEPS_MANY = 12_000;
    private static final int MANY_EVERY = 4;
    private static final double SHRINK_SHARE = 0.2;

    private MutantSearch()
    {
    }

    /** @param args the time limit in seconds. */
    public static void main(final String[] args)
    {
        final long forNs = TimeUnit.SECONDS.toNanos(Integer.parseInt(args[0]));
        final long startNs = System.nanoTime();
        SimulationFailure failure = null;
        for (long seed = 1; failure == null && System.nanoTime() - startNs < forNs; seed++)
        {
            final int steps = seed % MANY_EVERY == 0 ? STEPS_MANY : STEPS;
            failure = SimulationFailure.of(Simulation.of(seed, steps), seed, steps);
        }
        if (failure != null)
        {
            final long shrinkNs = Math.max(TimeUnit.SECONDS.toNanos(1),
                (long)(SHRINK_SHARE * (System.nanoTime() - startNs)));
            final long foundNs = System.nanoTime();
            final SimulationFailure shrunk =
                new PlanShrinker(failure, () -> System.nanoTime() - foundNs > shrinkNs).run();
            System.out.println("found " + shrunk.invariant() + ' ' + shrunk.seed() + ' ' +
                shrunk.history().size() + ' ' + shrunk.sentence().replace('\n', ' '));
        }
    }
}
