package io.muster.failover.simulation;

/**
 * Runs seeds from 1 on until one fails, and prints the violation in one line. For a process with an inserted defect.
 * Only numbers of seeds and steps limit the search, so its result is the same on every machine.
 */
public final class MutantSearch
{
    private static final int STEPS = 1_500;
    /** Steps of every fourth seed, since some defects need a long run. */
    private static final int STEPS_MANY = 12_000;
    private static final int MANY_EVERY = 4;
    private static final int SHRINK_RUNS_MAX = 4;

    private MutantSearch()
    {
    }

    /** @param args the name of a {@link SimulationFocus}, and the number of seeds. */
    public static void main(final String[] args)
    {
        final SimulationFocus focus = SimulationFocus.valueOf(args[0]);
        final int seeds = Integer.parseInt(args[1]);
        SimulationFailure failure = null;
        for (long seed = 1; failure == null && seed <= seeds; seed++)
        {
            failure = run(focus, seed);
        }
        if (failure == null)
        {
            System.out.println("no violation in " + seeds + " seeds");
            return;
        }
        final SimulationFailure shrunk = new PlanShrinker(failure, (runs) -> runs >= SHRINK_RUNS_MAX).run();
        System.out.println("found " + shrunk.invariant() + ' ' + shrunk.seed() + ' ' +
            shrunk.history().size() + ' ' + shrunk.sentence().replace('\n', ' '));
    }

    /** Runs one seed of the search. @return null if there was no violation. */
    static SimulationFailure run(final SimulationFocus focus, final long seed)
    {
        final int steps = focus != SimulationFocus.ALL ? focus.steps() : seed % MANY_EVERY == 0 ? STEPS_MANY : STEPS;
        return SimulationFailure.of(Simulation.of(focus, seed, steps), seed, steps);
    }
}
