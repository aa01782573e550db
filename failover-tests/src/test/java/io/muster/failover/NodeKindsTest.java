package io.muster.failover;

import io.muster.codecs.NodeKind;
import io.muster.console.Muster;
import io.muster.operations.local.ClusterPlan;
import io.muster.operations.local.NodeSpec;
import io.muster.operations.local.PortBlock;
import io.muster.operations.local.ProcessKind;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import picocli.CommandLine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The places that cannot read {@link ProcessKind}, and so have to list the kinds of nodes themselves. */
class NodeKindsTest
{
    private static final Path ROOT = Path.of(System.getProperty("muster.root"));
    private static final int DEFAULT_FIRST_PORT = 20_000;

    /** Places that name every kind. */
    private static final List<Place> PLACES = List.of(
        new Place("KIND/src/main/resources/META-INF/muster/KIND.properties", "main="),
        new Place("operations/pom.xml", "<artifactId>muster-KIND<"),
        new Place("admin/src/main/resources/io/muster/admin/web/lib/kinds.mjs", "\n    KIND: \\{"),
        new Place("deploy/archive.xml", "systemd/muster-KIND@.service.d"),
        new Place("deploy/bin/muster-service", "Usage: muster-service \\S*\\bKIND\\|"),
        new Place("deploy/bin/muster-service", " KIND \\|.*\\) shift"),
        new Place("deploy/conf/KIND.conf", "\\w"),
        new Place("deploy/conf/KIND.jvm", "-Xmx"),
        new Place("deploy/conf/hosts.json", "\"KIND-\\d"),
        new Place("deploy/conf/hosts-compose.json", "\"KIND-\\d"),
        new Place("deploy/docker/compose.yaml", "\n  KIND-0:"),
        new Place("deploy/kubernetes/KIND.yaml", "role: KIND\\b"),
        new Place("deploy/kubernetes/kustomization.yaml", "- KIND.yaml"),
        new Place("deploy/systemd/muster-KIND@.service", "muster-service KIND\\b"));

    /** A file, and a regular expression for a part of it. In both, KIND stands for the word of a kind. */
    private record Place(String file, String pattern)
    {
    }

    @ParameterizedTest
    @EnumSource
    void shouldNameTheKindInEveryPlace(final ProcessKind kind) throws IOException
    {
        final List<String> missing = new ArrayList<>();
        for (final Place place : PLACES)
        {
            final String file = place.file.replace("KIND", kind.word());
            final String pattern = place.pattern.replace("KIND", kind.word());
            if (!Files.exists(ROOT.resolve(file)) || !Pattern.compile(pattern).matcher(read(file)).find())
            {
                missing.add(file + " needs '" + pattern.strip() + "'");
            }
        }

        assertEquals(List.of(), missing);
    }

    @Test
    void shouldHaveTheKindsOfTheSchema()
    {
        assertEquals(
            Stream.of(NodeKind.values()).filter((kind) -> kind != NodeKind.NULL_VAL && kind != NodeKind.SBE_UNKNOWN)
                .map(NodeKind::name).collect(Collectors.toSet()),
            ProcessKind.registered().stream().map(ProcessKind::name).collect(Collectors.toSet()),
            "NodeKind of muster.xml and ProcessKind");
    }

    @Test
    void shouldLetEveryKindThroughTheNetworkPolicies() throws IOException
    {
        final String file = "deploy/kubernetes/network.yaml";
        final List<String> lists = Pattern.compile("values: \\[(.*\\bsession\\b.*?)]").matcher(read(file)).results()
            .map((list) -> list.group(1)).toList();

        assertFalse(lists.isEmpty(), file);
        lists.forEach((list) -> ProcessKind.registered().forEach((kind) -> assertTrue(
            List.of(list.split(", ")).contains(kind.word()), () -> file + " lacks " + kind.word() + " in " + list)));
    }

    @Test
    void shouldScrapeEveryNodeOfUp(@TempDir final Path folder) throws IOException
    {
        final String file = "deploy/monitoring/prometheus.yml";
        for (final NodeSpec node :
            new ClusterPlan(folder, folder, PortBlock.at(DEFAULT_FIRST_PORT)).withAllKinds().nodes())
        {
            final String target = "{targets: ['127.0.0.1:" + node.statusPort() +
                "'], labels: {cluster: local, kind: " + node.kind().word() + ", node: " + node.name() + "}}";
            assertTrue(read(file).contains(target), () -> file + " needs " + target);
        }
    }

    @ParameterizedTest
    @EnumSource
    void shouldDescribeTheKindInTheHelp(final ProcessKind kind)
    {
        expectInHelp("up", kind.count() + " " + kind.plural());
        expectInHelp("demo", kind.count() + " " + kind.plural());
        expectInHelp("roll", kind.plural());
        expectInHelp("node", kind.word());
        if (kind != ProcessKind.MASTER)
        {
            expectInHelp("drain", kind.drainTexts().help());
            expectInHelp("leave", kind.drainTexts().help());
            assertTrue(help("find").matches(".* kind:[a-z ]* " + kind.word() + "\\b.*"), help("find"));
        }
    }

    /** Such a list is out of date with the next kind. A text inserts one of KindHelp, or names no kinds. */
    @Test
    void shouldNotListKindsByHandInTheTextsForOperators() throws IOException
    {
        final String kind =
            ProcessKind.registered().stream().map(ProcessKind::word).collect(Collectors.joining("|", "(?:", ")"));
        final Pattern list = Pattern.compile("(?i)" + kind + "(?: nodes?)?(?:,|,? and| or|, then) " + kind + " node|" +
            kind + "\\|" + kind + "|\"" + kind + "\", \"" + kind + "\"");
        final List<String> found = new ArrayList<>();
        for (final String module : List.of("operations", "console", "admin"))
        {
            try (Stream<Path> files = Files.walk(ROOT.resolve(module).resolve("src/main")))
            {
                for (final Path file : files.filter((it) -> it.toString().matches(".*\\.(java|mjs|yaml)")).toList())
                {
                    Files.readAllLines(file).stream().filter(list.asPredicate())
                        .forEach((line) -> found.add(ROOT.relativize(file) + ": " + line.strip()));
                }
            }
        }

        assertEquals(List.of(), found);
    }

    private static void expectInHelp(final String command, final String text)
    {
        assertTrue(help(command).contains(text), () -> "'" + text + "' is missing from " + help(command));
    }

    private static String help(final String command)
    {
        return Muster.commandLine(true, command).getSubcommands().get(command)
            .getUsageMessage(CommandLine.Help.Ansi.OFF).replaceAll("\\s+", " ");
    }

    private static String read(final String file) throws IOException
    {
        return Files.readString(ROOT.resolve(file));
    }
}
