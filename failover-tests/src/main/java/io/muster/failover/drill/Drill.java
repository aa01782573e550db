package io.muster.failover.drill;

import io.muster.console.command.JsonFileOption;
import io.muster.console.load.ReportOption;
import io.muster.failover.fault.Fault;
import io.muster.node.error.ErrorCode;

import java.util.ArrayList;
import java.util.List;

/** Injects one fault after another, each into a cluster of its own. */
final class Drill
{
    private final DrillSettings settings;
    private final DrillSandbox machine;
    private final JsonFileOption json;
    private final ReportOption report;

    Drill(
        final DrillSettings settings, final DrillSandbox machine, final JsonFileOption json, final ReportOption report)
    {
        this.settings = settings;
        this.machine = machine;
        this.json = json;
        this.report = report;
    }

    /** Returns the exit status, as {@code --help} lists them. */
    int run()
    {
        machine.prepare();
        final DrillProgress progress = new DrillProgress();
        final List<DrillResult> rows = new ArrayList<>();
        for (final Fault fault : settings.faults())
        {
            final FaultRun run = new FaultRun(settings, fault, progress, report);
            final DrillResult row =
                machine.missingFor(fault).map((why) -> DrillResult.impossible(fault.name(), why)).orElseGet(run::run);
            rows.add(row);
            // After each fault, so that a drill that is interrupted leaves its results.
            json.write(new DrillReport(rows).json(settings.isAll() || settings.faults().size() > 1));
            report.add(run.recorded(row));
        }
        progress.end();
        new DrillReport(rows).print(System.out);
        if (rows.stream().anyMatch((row) -> !(row.isOk() && row.isFast()) && !row.isImpossible()))
        {
            return ErrorCode.RESULTS_DIFFER.exitStatus();
        }
        return !settings.isAll() && rows.stream().anyMatch(DrillResult::isImpossible) ?
            ErrorCode.NODE_FAILED.exitStatus() : 0;
    }
}
