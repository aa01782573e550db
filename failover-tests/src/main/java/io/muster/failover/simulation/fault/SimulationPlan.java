package io.muster.failover.simulation.fault;

import io.muster.failover.simulation.runtime.SeededRandom;
import io.muster.failover.simulation.runtime.SimulatedFault;

import java.util.ArrayList;
import java.util.List;

/**
 * The plan of a simulation: steps of players and faults, each with its time and a random number for its parameters.
 *
 * @param steps ordered by time.
 * @param endNs time after which there are no faults.
 */
public record SimulationPlan(List<PlannedStep> steps, long endNs)
{
    private static final long MS = 1_000_000L;
    private static final long BEGIN_NS = 1_300 * MS;

    /**
     * A step.
     *
     * @param number from 0; a shrunk plan keeps the numbers.
     * @param fault  null for a step of a player.
     * @param who    index of the player or of the fault's target.
     * @param roll   random number for the other parameters.
     */
    public record PlannedStep(int number, long timeNs, SimulatedFault fault, int who, int roll)
    {
        @Override
        public String toString()
        {
            return number + ": at " + timeNs / MS + " ms " +
                (fault == null ? "player " + who + " takes step " + roll : fault.description() + " (" + who + ")");
        }
    }

    public SimulationPlan
    {
        steps = List.copyOf(steps);
    }

    /**
     * Draws a plan.
     *
     * @param acts    number of players' steps.
     * @param players number of players.
     * @param actNs   mean time between two steps of players.
     * @param faultNs mean time between two faults; 0: no faults.
     */
    public static SimulationPlan draw(
        final SeededRandom random, final int acts, final int players, final long actNs, final long faultNs)
    {
        final List<SimulatedFault> kinds = kinds(random.split());
        final SeededRandom faultChance = random.split();
        final List<PlannedStep> steps = new ArrayList<>(acts + 64);
        long timeNs = BEGIN_NS;
        long nextFaultNs = faultNs == 0 || kinds.isEmpty() ? Long.MAX_VALUE :
            BEGIN_NS + faultChance.between(0, 2 * faultNs);
        for (int i = 0; i < acts; i++)
        {
            timeNs += random.between(0, 2 * actNs);
            while (timeNs >= nextFaultNs)
            {
                final SimulatedFault fault = kinds.get(faultChance.below(kinds.size()));
                steps.add(new PlannedStep(steps.size(), nextFaultNs, fault,
                    faultChance.below(1 << 16), faultChance.below(1 << 30)));
                nextFaultNs += faultChance.between(0, 2 * faultNs);
            }
            steps.add(new PlannedStep(steps.size(), timeNs, null, random.below(players), random.below(1 << 30)));
        }
        return new SimulationPlan(steps, timeNs + MS);
    }

    /** Returns the same plan with only some of its steps. */
    public SimulationPlan with(final List<PlannedStep> some)
    {
        return new SimulationPlan(some, endNs);
    }

    /** Draws the kinds of faults: some seeds have all, some a few, some one; each as often as its weight. */
    private static List<SimulatedFault> kinds(final SeededRandom random)
    {
        final int maxPerMille = 200 + 200 * random.below(5);
        final List<SimulatedFault> kinds = new ArrayList<>();
        for (final SimulatedFault fault : SimulatedFault.values())
        {
            final boolean isIn = random.perMille(maxPerMille);
            for (int i = 0; isIn && i < fault.weight(); i++)
            {
                kinds.add(fault);
            }
        }
        return kinds;
    }
}
