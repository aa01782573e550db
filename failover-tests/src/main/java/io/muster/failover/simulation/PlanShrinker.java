package io.muster.failover.simulation;

import io.muster.failover.simulation.fault.SimulationPlan;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;

/** Shrinks a plan by delta debugging: removes steps as long as the same invariant is violated without them. */
final class PlanShrinker
{
    private final IntPredicate isEnough;
    private SimulationFailure smallest;
    private int runs;

    /** @param isEnough receives the number of runs so far, and returns true to stop. */
    PlanShrinker(final SimulationFailure failure, final IntPredicate isEnough)
    {
        this.isEnough = isEnough;
        smallest = failure;
    }

    /** Returns the same failure with fewer steps. */
    SimulationFailure run()
    {
        int parts = 2;
        while (!isEnough.test(runs) && parts <= 2 * smallest.history().size())
        {
            parts = removeOne(Math.min(parts, Math.max(1, smallest.history().size()))) ?
                Math.max(2, parts / 2) : 2 * parts;
        }
        return smallest;
    }

    private boolean removeOne(final int parts)
    {
        final List<SimulationPlan.PlannedStep> steps = smallest.history();
        for (int part = parts - 1; part >= 0 && !isEnough.test(runs); part--)
        {
            final List<SimulationPlan.PlannedStep> fewer = new ArrayList<>(steps.subList(0,
                steps.size() * part / parts));
            fewer.addAll(steps.subList(steps.size() * (part + 1) / parts, steps.size()));
            if (fewer.size() < steps.size() && isBrokenBy(fewer))
            {
                return true;
            }
        }
        return false;
    }

    private boolean isBrokenBy(final List<SimulationPlan.PlannedStep> steps)
    {
        runs++;
        final Simulation simulation =
            Simulation.of(smallest.focus(), smallest.seed(), new SimulationPlan(steps, smallest.endNs()));
        final SimulationFailure failure = SimulationFailure.of(simulation, smallest.seed(), smallest.steps());
        final boolean isSame = failure != null && failure.invariant().equals(smallest.invariant());
        if (isSame)
        {
            smallest = failure;
        }
        return isSame;
    }
}
