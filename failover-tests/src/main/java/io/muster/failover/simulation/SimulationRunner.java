package io.muster.failover.simulation;

import io.muster.console.command.JsonFileOption;
import io.muster.failover.simulation.fault.SimulationPlan;
import io.muster.operations.progress.ProgressLine;

import java.io.PrintWriter;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Runs seeds, and prints the results. */
final class SimulationRunner
{
    private static final long SHRINK_NS = TimeUnit.SECONDS.toNanos(60);

    private final PrintWriter out;
    private final JsonFileOption json;

    SimulationRunner(final PrintWriter out, final JsonFileOption json)
    {
        this.out = out;
        this.json = json;
    }

    /** Returns 0 if no invariant was violated, else 1. */
    int run(final SimulateOptions options)
    {
        return options.only() != null ? runOnly(options) : runSeeds(options);
    }

    private int runSeeds(final SimulateOptions options)
    {
        final long firstSeed = options.seed() == null ? System.currentTimeMillis() : options.seed();
        out.println("seeds from " + firstSeed + " on, " + options.steps() + " steps each");
        out.flush();
        final ProgressLine progress = new ProgressLine(out);
        final SeedCampaign campaign = new SeedCampaign(options, firstSeed).run(progress::update);
        progress.clear();
        final SimulationFailure failure = campaign.failure();
        new SimulateReport(out).print(campaign);
        final SimulationFailure shrunk = failure == null ? null : shrink(failure);
        json.write(SimulateReport.json(campaign, shrunk));
        return failure == null ? 0 : 1;
    }

    private SimulationFailure shrink(final SimulationFailure failure)
    {
        out.println("shrinking the history, for at most a minute");
        final long deadlineNs = System.nanoTime() + SHRINK_NS;
        final SimulationFailure shrunk = new PlanShrinker(failure, (runs) -> System.nanoTime() - deadlineNs > 0).run();
        new SimulateReport(out).print(shrunk, failure.history().size());
        return shrunk;
    }

    private int runOnly(final SimulateOptions options)
    {
        final SimulationPlan whole = Simulation.of(options.focus(), options.seed(), options.steps()).plan();
        final List<SimulationPlan.PlannedStep> some = whole.steps().stream()
            .filter((step) -> options.only().contains(step.number())).toList();
        final Simulation simulation = Simulation.of(options.focus(), options.seed(), whole.with(some));
        final SimulationFailure failure = SimulationFailure.of(simulation, options.seed(), options.steps());
        if (failure != null)
        {
            new SimulateReport(out).print(failure, whole.steps().size());
        }
        out.println(failure == null ? "verdict: ok" : "verdict: " + failure.sentence());
        return failure == null ? 0 : 1;
    }
}
