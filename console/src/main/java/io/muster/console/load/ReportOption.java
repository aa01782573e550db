package io.muster.console.load;

import io.muster.bots.PlayerSimulationSettings;
import io.muster.console.command.JsonFileOption;
import io.muster.console.load.page.ReportPage;
import io.muster.console.load.run.ConcurrentRecorder;
import io.muster.console.load.run.LoadRun;
import io.muster.node.error.ErrorCode;
import io.muster.operations.local.LocalCluster;
import picocli.CommandLine.Option;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The option {@code --report FILE}. Without it, nothing is sampled or written. */
public final class ReportOption
{
    private final List<LoadRun> runs = new ArrayList<>();

    @Option(names = "--report", paramLabel = "FILE",
        description = "also write an HTML page with response times and the servers' load")
    private Path file;

    /**
     * Checks the file before the run.
     *
     * @throws io.muster.node.error.CodedException FILE_UNWRITABLE.
     */
    public void check(final JsonFileOption json)
    {
        if (file != null && json.file() != null &&
            file.toAbsolutePath().normalize().equals(json.file().toAbsolutePath().normalize()))
        {
            throw ErrorCode.FILE_UNWRITABLE.exception("--report and --json both name " + file);
        }
        JsonFileOption.requireWritable(file);
    }

    /** Starts a recorder if the option is given; see {@link ConcurrentRecorder#start}. */
    public void start(
        final ConcurrentRecorder recorder, final PlayerSimulationSettings players, final LocalCluster cluster)
    {
        if (file != null)
        {
            recorder.start(players, cluster);
        }
    }

    /** Writes the page with this run and all earlier ones. */
    public void add(final LoadRun run)
    {
        if (file != null)
        {
            runs.add(run);
            ReportPage.write(file, runs);
        }
    }
}
