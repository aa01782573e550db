package io.muster.failover.simulation;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.failover.simulation.fault.SimulationPlan;
import io.muster.failover.simulation.runtime.LoanEvent;
import io.muster.failover.simulation.runtime.SimulatedFault;
import io.muster.failover.simulation.runtime.SimulationCounters;

import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;

import static io.muster.node.text.PlainJson.JSON;

/** Prints the results of simulations. */
final class SimulateReport
{
    /** Targets for two cores: commands applied by replicas, and events, per minute. */
    private static final double COMMANDS_BAR = 20e6;
    private static final double EVENTS_BAR = 1e6;
    private static final int STEPS_SHOWN = 40;

    private final PrintWriter out;

    SimulateReport(final PrintWriter out)
    {
        this.out = out;
    }

    void print(final SeedCampaign campaign)
    {
        final SimulationCounters counters = campaign.tally();
        final double minutes = campaign.minutesTaken();
        out.printf(Locale.ROOT, "%n%,20d seeds in %.2f minutes, %.2f of a processor%n",
            campaign.seeds(), minutes, campaign.processorMinutes());
        rate(counters.replicaCommands(), campaign, COMMANDS_BAR, "commands applied by replicas");
        rate(counters.events(), campaign, EVENTS_BAR, "events of the simulated systems");
        out.printf(Locale.ROOT, "%,20d inputs received by games%n", counters.inputs());
        out.printf(Locale.ROOT, "%,20d seats given by matches%n", counters.matchedSeats());
        out.printf(Locale.ROOT, "%,20d writes of games stored%n", counters.storedWrites());
        for (final LoanEvent event : LoanEvent.values())
        {
            out.printf(Locale.ROOT, "%,20d %s%n", counters.of(event), event.description());
        }
        out.printf(Locale.ROOT, "%,20d checks of invariants: %s%n%n", counters.checks(), String.join(", ",
            SimulationFocus.invariantNames()));
        for (final SimulatedFault fault : SimulatedFault.values())
        {
            out.printf(Locale.ROOT, "%,20d x %s%n", counters.of(fault), fault.description());
        }
        out.println();
        out.println(campaign.failure() == null ? "verdict: ok" : "verdict: " + campaign.failure().sentence());
    }

    /** Two idle cores provide two minutes of processor time per minute. */
    private void rate(final long count, final SeedCampaign campaign, final double bar, final String label)
    {
        out.printf(Locale.ROOT, "%,20d %s: %,.2f million per minute, %,.2f on two idle cores (target: %,.0f)%n",
            count, label, count / campaign.minutesTaken() / 1e6, perMinuteOfTwoCores(count, campaign) / 1e6, bar / 1e6);
    }

    private static double perMinuteOfTwoCores(final long count, final SeedCampaign campaign)
    {
        return 2 * count / campaign.processorMinutes();
    }

    /** Prints a shrunk failure. */
    void print(final SimulationFailure failure, final int stepsBefore)
    {
        out.println();
        out.println(failure.sentence());
        out.println(failure.state());
        out.printf(Locale.ROOT, "%d of %d steps are enough:%n", failure.history().size(), stepsBefore);
        final List<SimulationPlan.PlannedStep> steps = failure.history();
        steps.stream().limit(STEPS_SHOWN).forEach((step) -> out.println("  " + step));
        if (steps.size() > STEPS_SHOWN)
        {
            out.printf(Locale.ROOT, "  and %d more%n", steps.size() - STEPS_SHOWN);
        }
        out.println();
        out.println("to repeat it: " + failure.command());
    }

    static ObjectNode json(final SeedCampaign campaign, final SimulationFailure shrunk)
    {
        final SimulationCounters counters = campaign.tally();
        final ObjectNode root = JSON.createObjectNode()
            .put("seeds", campaign.seeds())
            .put("minutes", campaign.minutesTaken())
            .put("replicaCommands", counters.replicaCommands())
            .put("replicaCommandsPerMinute", counters.replicaCommands() / campaign.minutesTaken())
            .put("replicaCommandsPerMinuteOfTwoCores", perMinuteOfTwoCores(counters.replicaCommands(), campaign))
            .put("processorMinutes", campaign.processorMinutes())
            .put("systemEvents", counters.events())
            .put("systemEventsPerMinute", counters.events() / campaign.minutesTaken())
            .put("inputs", counters.inputs())
            .put("seats", counters.matchedSeats())
            .put("storedWrites", counters.storedWrites())
            .put("invariantChecks", counters.checks());
        final ObjectNode loans = root.putObject("loans");
        for (final LoanEvent event : LoanEvent.values())
        {
            loans.put(event.name(), counters.of(event));
        }
        final ObjectNode faults = root.putObject("faults");
        for (final SimulatedFault fault : SimulatedFault.values())
        {
            faults.put(fault.name(), counters.of(fault));
        }
        SimulationFocus.invariantNames().forEach(root.putArray("invariants")::add);
        root.put("verdict", shrunk == null ? "ok" : shrunk.sentence());
        if (shrunk != null)
        {
            root.putObject("failure").put("invariant", shrunk.invariant()).put("seed", shrunk.seed())
                .put("steps", shrunk.history().size()).put("command", shrunk.command());
        }
        return root;
    }
}
