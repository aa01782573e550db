package io.muster.console.replay;

import io.muster.master.recording.ReplicaFiles;
import io.muster.master.settings.EngineSettingsParser;
import io.muster.node.error.ErrorCode;
import io.muster.replay.log.LogDirectory;
import io.muster.replay.serve.ReplayServer;
import io.muster.replay.state.ReplayedMaster;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;

/** The command {@code replay serve}, which runs until it is interrupted. */
@Command(
    name = "serve",
    header = "Show a log in a browser: rates, elections, snapshots, and the records at any position.",
    description = {"Serves a page on this machine's loopback interface only. The page needs no other network."},
    footer = "  ./muster replay serve data/master-0")
public final class ReplayServeCommand implements Callable<Integer>
{
    private static final int PORT_MAX = 65_535;

    @Spec
    private CommandSpec spec;

    @Parameters(index = "0", paramLabel = "DIR", description = "directory of a replica")
    private Path dir;

    @Option(
        names = "--port", paramLabel = "PORT", defaultValue = "0",
            description = "port of the page (default: a free one)")
    private int port;

    @Option(
        names = "--set", paramLabel = "NAME=VALUE", description = "overrides a limit or time of the log")
    private Map<String, String> overrides = Map.of();

    @Override
    public Integer call() throws InterruptedException
    {
        if (port < 0 || port > PORT_MAX)
        {
            throw ErrorCode.OPTION_INVALID.exception("--port is from 0 to 65535, not " + port);
        }
        final ReplicaFiles files = LogDirectory.open(dir);
        final PrintWriter out = spec.commandLine().getOut();
        out.println("reading " + dir);
        out.flush();
        final ReplayedMaster replay = new ReplayedMaster(files, EngineSettingsParser.override(overrides));
        try (ReplayedMaster master = replay.salvage().withCheckpoints();
            ReplayServer server = new ReplayServer(master, port))
        {
            out.println(server.url() + " shows " + dir + "; press Ctrl-C to stop");
            out.flush();
            final CountDownLatch isOver = new CountDownLatch(1);
            Runtime.getRuntime().addShutdownHook(new Thread(isOver::countDown, "stop-serving"));
            isOver.await();
        }
        return 0;
    }
}
