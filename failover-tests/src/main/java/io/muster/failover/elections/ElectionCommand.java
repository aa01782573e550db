package io.muster.failover.elections;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.console.command.JsonFileOption;
import io.muster.console.command.MusterCommand;
import io.muster.console.command.OptionRange;
import io.muster.operations.progress.ProgressLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

import static io.muster.node.text.PlainJson.JSON;

/** The command {@code bench elections}. */
@Command(
    name = "elections",
    header = "Count needless elections in a cluster under full load.",
    description = "No process is killed. The longest wait for a reply is measured as well.",
    footer = "  ./muster bench elections --minutes 10 --set master.leaderTimeout=300ms")
public final class ElectionCommand implements MusterCommand
{
    private static final long WARM_UP_S = 10;

    @Option(names = "--minutes", paramLabel = "M", defaultValue = "10", description = "length of the full load")
    @OptionRange(min = 1, max = 600, unit = "min")
    private int minutes;

    @Option(
        names = "--window",
        paramLabel = "N",
        defaultValue = "512",
        description = "commands without a reply, for each of two nodes")
    @OptionRange(min = 1, max = 8_192)
    private int window;

    @Mixin
    private MasterOverrides overrides;

    @Mixin
    private JsonFileOption json;

    @Override
    public Optional<List<String>> ownJvm()
    {
        return Optional.of(List.of());
    }

    @Override
    public Integer call()
    {
        final Map<String, String> masters = overrides.settings();
        final ProgressLine progress = new ProgressLine();
        progress.begin("starting seven nodes ...");
        try (ElectionMonitor monitor = new ElectionMonitor(masters, window))
        {
            monitor.run(WARM_UP_S, () -> progress.begin("warming up ..."));
            monitor.reset();
            monitor.run(TimeUnit.MINUTES.toSeconds(minutes), () -> progress.update(() -> String.format(Locale.ROOT,
                "%d minutes of full load: needless elections %d, longest wait %d ms",
                minutes, monitor.needlessElections(), monitor.longestWaitMs())));
            progress.clear();
            print(monitor);
            json.write(result(monitor, masters));
        }
        return 0;
    }

    private void print(final ElectionMonitor monitor)
    {
        System.out.printf(Locale.ROOT, "%n%-28s %12s%n", "in " + minutes + " min of full load", "");
        System.out.printf(Locale.ROOT, "%-28s %,12d%n", "needless elections", monitor.needlessElections());
        System.out.printf(Locale.ROOT, "%-28s %,12d%n", "longest wait, ms", monitor.longestWaitMs());
        System.out.printf(Locale.ROOT, "%-28s %,12d%n", "commands applied", monitor.commands());
    }

    private ObjectNode result(final ElectionMonitor monitor, final Map<String, String> masters)
    {
        final ObjectNode root = JSON.createObjectNode()
            .put("minutes", minutes)
            .put("needlessElections", monitor.needlessElections())
            .put("longestWaitMs", monitor.longestWaitMs())
            .put("commands", monitor.commands());
        masters.forEach(root.putObject("settings")::put);
        return root;
    }
}
