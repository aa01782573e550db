package io.muster.failover.compatibility;

import io.muster.console.Muster;
import io.muster.node.error.ErrorCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Every command that operates or reads a running cluster accepts the four ways to name one. */
class ClusterWaysTest
{
    private static final Set<String> WAYS = Set.of("--data", "--hosts", "--config", "--server");
    /** Commands that start a cluster or a process, or work on files. A name covers its subcommands. */
    private static final Pattern WITHOUT_CLUSTER = Pattern.compile("(up|demo|node|host|admin|new|record|bench|help|" +
        "cache-classes|completion|report|log|replay|restore|simulate|drill|history|bots sum|" +
        "serve|join|store copy|match (try|import|rerun)|backup (list|verify|prune|status|upload))( .*)?");
    /** The required arguments of commands, by their labels. */
    private static final Map<String, String> ARGUMENTS = Map.of("ACTION", "list", "TABLE", "users",
        "ARGUMENTS", "{}", "FIELD=JSON", "level=1",
        "ASSET=AMOUNT", "coins=1", "FILE", Path.of(System.getProperty("muster.root"), "docs/examples/duel.json") + "");
    /** The ways that lack what a command needs. */
    private static final Map<String, Set<String>> UNFIT = Map.of(
        "down", Set.of("--hosts", "--config", "--server"),
        "leave", Set.of("--data", "--hosts", "--server"),
        "backup run", Set.of("--hosts", "--server"));

    private final CommandLine muster = Muster.commandLine(true);

    /** Each way names something that is missing, so the error shows that the command has followed that way. */
    @Test
    void shouldFollowEachWayOrSayWhyItCannot(@TempDir final Path folder)
    {
        final List<CommandSpec> commands = commandsOf(muster).filter((command) ->
            !WITHOUT_CLUSTER.matcher(nameOf(command)).matches()).toList();
        assertTrue(commands.size() > 50, commands::toString);
        final List<String> faults = new ArrayList<>();
        for (final CommandSpec command : commands)
        {
            for (final String way : WAYS)
            {
                final String missing = folder.resolve("missing" + way).toString();
                final String error = errorOf(command, way.equals("--server") ?
                    List.of(way, "http://127.0.0.1:1", "--token-file", missing) : List.of(way, missing));
                final boolean isUnfit = UNFIT.getOrDefault(nameOf(command), Set.of()).contains(way);
                if (!error.contains(isUnfit ? ErrorCode.CLUSTER_WAY_UNFIT.code() : missing))
                {
                    faults.add(nameOf(command) + " " + way + ": " + error);
                }
            }
        }
        assertEquals("", String.join("", faults));
    }

    /** Returns all commands but those that only group others. */
    private static Stream<CommandSpec> commandsOf(final CommandLine parent)
    {
        return parent.getSubcommands().values().stream().flatMap((command) -> Stream.concat(
            Stream.of(command.getCommandSpec())
                .filter((it) -> it.subcommands().isEmpty() || it.optionsMap().containsKey("--data")),
            commandsOf(command)));
    }

    private static String nameOf(final CommandSpec command)
    {
        return command.qualifiedName().substring("muster ".length());
    }

    private String errorOf(final CommandSpec command, final List<String> way)
    {
        final List<String> words = new ArrayList<>(List.of(nameOf(command).split(" ")));
        command.positionalParameters().forEach((it) -> words.add(ARGUMENTS.getOrDefault(it.paramLabel(), "1")));
        command.options().stream().filter((it) -> it.required() || it.longestName().matches("--yes|--confirm|--by"))
            .filter((it) -> it.group() == null || !it.group().exclusive() || it.group().options().get(0) == it)
            .forEach((it) -> words.add(it.longestName() + (it.arity().max() == 0 ? "" : "=1")));
        words.addAll(way);
        final StringWriter err = new StringWriter();
        muster.setOut(new PrintWriter(new StringWriter())).setErr(new PrintWriter(err))
            .execute(words.toArray(String[]::new));
        return err.toString();
    }
}
