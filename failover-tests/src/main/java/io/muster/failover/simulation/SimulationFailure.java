package io.muster.failover.simulation;

import io.muster.failover.simulation.fault.SimulationPlan;
import io.muster.failover.simulation.runtime.InvariantViolation;

import java.util.List;

/**
 * A violation of an invariant.
 *
 * @param invariant its name.
 * @param sentence  describes the violation.
 * @param focus     of the simulation.
 * @param seed      of the simulation.
 * @param steps     number of players' steps in the whole plan.
 * @param history   steps of the plan up to the violation; after shrinking, those that cause it.
 * @param endNs     of the plan.
 * @param state     of all members and nodes.
 */
record SimulationFailure(
    String invariant, String sentence, SimulationFocus focus,
    long seed, int steps, List<SimulationPlan.PlannedStep> history, long endNs,
        String state)
{
    /** Name for an exception of the product, which is a violation too. */
    private static final String NOTHING_THROWS = "NothingThrows";

    private static final int RANGES_MAX = 60;

    /** Runs a simulation to its end. @return null if there was no violation. */
    static SimulationFailure of(final Simulation simulation, final long seed, final int steps)
    {
        try
        {
            simulation.run();
            return null;
        }
        catch (final InvariantViolation ex)
        {
            return of(simulation, seed, steps, ex.invariant(), ex.getMessage());
        }
        catch (final RuntimeException ex)
        {
            final StackTraceElement[] trace = ex.getStackTrace();
            return of(simulation, seed, steps, NOTHING_THROWS,
                NOTHING_THROWS + ": " + ex + (trace.length == 0 ? "" : " at " + trace[0]));
        }
    }

    private static SimulationFailure of(
        final Simulation simulation, final long seed, final int steps, final String invariant, final String sentence)
    {
        final List<SimulationPlan.PlannedStep> history = simulation.plan().steps().stream()
            .filter((step) -> step.timeNs() <= simulation.nowNs()).toList();
        return new SimulationFailure(
            invariant, sentence, simulation.focus(), seed, steps, history, simulation.plan().endNs(),
            simulation.state());
    }

    /** Returns the command that repeats the failure. */
    String command()
    {
        final StringBuilder only = new StringBuilder();
        int ranges = 0;
        for (int i = 0; i < history.size(); i++)
        {
            int last = i;
            while (last + 1 < history.size() && history.get(last + 1).number() == history.get(last).number() + 1)
            {
                last++;
            }
            only.append(ranges++ == 0 ? "" : ",").append(history.get(i).number());
            only.append(last == i ? "" : "-" + history.get(last).number());
            i = last;
        }
        return "./muster simulate" + focus.option() + " --seed " + seed +
            (steps == focus.steps() ? "" : " --steps " + steps) +
            (ranges == 0 || ranges > RANGES_MAX ? "" : " --only " + only);
    }
}
