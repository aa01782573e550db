package io.muster.console.load;

import io.muster.bots.PlayerSimulationResult;
import io.muster.console.command.MusterCommand;
import io.muster.console.load.page.ReportPage;
import io.muster.console.load.run.LoadRun;
import io.muster.console.load.run.LoadSource;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/** Adds up the reports of several processes of simulated players. */
@Command(
    name = "sum",
    header = "Add up the reports of several bots processes.",
    description = {
        "The processes must have run at the same time against one cluster, on machines with synchronized clocks." +
            " Counts and histograms are added. The exit status is 1 if any verdict is not ok."
    },
    footer = "  ./muster bots sum east.html west.html --report all.html")
public final class SumReportsCommand implements MusterCommand
{
    @Spec
    private CommandSpec spec;

    @Parameters(paramLabel = "REPORT", arity = "1..*", description = "pages that bots --report has written")
    private List<Path> parts;

    @Option(names = "--report", paramLabel = "FILE", required = true, description = "the page to write")
    private Path file;

    @Override
    public Integer call()
    {
        final LoadRun sum = LoadRun.sum(parts.stream().map(ReportPage::read).flatMap(List::stream).toList());
        ReportPage.write(file, List.of(sum));
        spec.commandLine().getOut().printf(Locale.ROOT, "%s has %,d players of %d processes.%nVerdict: %s%n",
            file, sum.total(LoadSource::players), sum.sources().size(),
            sum.failures().isEmpty() ? PlayerSimulationResult.OK : sum.failures());
        return sum.failures().isEmpty() ? 0 : 1;
    }
}
