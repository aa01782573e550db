package io.muster.build.docs;

import io.muster.console.Muster;
import io.muster.game.host.GameNode;
import io.muster.master.MasterNode;
import io.muster.match.MatchNode;
import io.muster.node.log.LogFormat;
import io.muster.node.settings.Settings;
import io.muster.operations.local.ProcessKind;
import io.muster.server.Server;
import io.muster.server.ServerOptions;
import io.muster.server.front.FrontNode;
import io.muster.server.project.Project;
import io.muster.session.SessionNode;
import io.muster.world.WorldNode;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Compares {@code docs/reference/settings.md} with the settings that the processes declare. */
class SettingsPageTest
{
    private static final Path PAGE = Path.of(System.getProperty("muster.root", ".."), "docs/reference/settings.md");
    private static final String REWRITE = "./mvnw -q -pl failover-tests -am test -Dtest=SettingsPageTest " +
        "-Dsurefire.failIfNoSpecifiedTests=false -Dsettings.rewrite=true";
    private static final Pattern PRINTED = Pattern.compile("(\\S+) = .*?  # \\((.*?)\\) (.*)");

    /** A master checks that its limits fit into the JVM. The page shows defaults, which these values do not change. */
    private static final Map<String, String> SMALL_LIMITS =
        Map.of("master.nodesMax", "2", "master.usersMax", "1", "master.instancesMax", "1");

    /** Defaults that depend on the machine. */
    private static final Map<String, String> COMPUTED = Map.of(
        "node.aeronDir", "a directory in `/dev/shm`",
        "node.threads", "`compact` with up to four processors, else `spread`",
        "node.idleMax", "`50ms` if compact, else `500us`",
        "game.dumpDir", "the temporary directory");

    private static final String COMMON = """
        server.domain session.host session.playerHost session.webSocketPort session.tlsCertFile session.tlsKeyFile
        session.trustedProxies session.connectionsMax master.grace game.workers game.durable
        game.enginePorts store.url accounts.url accounts.issuers accounts.steam.appId mail.url mail.from server.diskMax
        server.backupInterval admin.backupDir server.alertWebhook server.alertMail events.webhook.url""";

    private static final String INTRODUCTION = """
        # Settings

        Which settings exist, and what are their defaults? This page is generated from the code by `SettingsPageTest`.
        [cluster.md](../operating/cluster.md#settings) has complete files to start from.

        A process reads a file in [HOCON](../internals/decisions/0005-typesafe-config.md) (`--config FILE`), and
        `--set NAME=VALUE` overrides the file. It rejects an unknown or invalid setting at start. `--print-settings`
        prints the values that result. [files.md](files.md) has the formats, and the spellings of numbers, durations
        such as `500ms`, and sizes such as `64k`.

        The limits and timeouts that `./muster settings list` shows belong to the cluster after its first start. Change
        them with `./muster settings set`. All other settings change with a restart of the process.
        """;

    @Test
    void shouldListEverySettingOfEveryProcess() throws IOException
    {
        final String expected = page();
        if (Boolean.getBoolean("settings.rewrite"))
        {
            Files.writeString(PAGE, expected);
        }
        assertTrue(Files.exists(PAGE) && Files.readString(PAGE).equals(expected),
            "docs/reference/settings.md differs from the settings in the code; this command rewrites it: " + REWRITE);
    }

    private static String page()
    {
        final Map<Row, List<String>> readers = new LinkedHashMap<>();
        for (final ProcessKind kind : ProcessKind.values())
        {
            addRows(readers, kind.word(), settingsOf(kind));
        }
        final Settings ofFront = Settings.of(null, Map.of());
        new FrontNode(ofFront).close();
        addRows(readers, "front", ofFront.toText().lines().filter((line) -> line.startsWith("front."))
            .collect(Collectors.joining("\n")));
        addRows(readers, "admin", settingsOfAdmin());
        addRows(readers, "serve, dev", settingsOfServer());

        final StringBuilder page = new StringBuilder(INTRODUCTION);
        page.append("\n## The settings that most servers need\n\n| setting | meaning |\n|---|---|\n");
        for (final String name : COMMON.split("\\s+"))
        {
            final Row row = readers.keySet().stream().filter((it) -> it.name().equals(name)).findFirst().orElseThrow();
            page.append("| `").append(name).append("` | ").append(row.meaning()).append(" |\n");
        }
        String group = "";
        for (final Row row : readers.keySet().stream().sorted(Comparator.comparing(Row::name)).toList())
        {
            if (!row.group().equals(group))
            {
                group = row.group();
                page.append("\n## ").append(group)
                    .append("\n\n| setting | default | valid | meaning | read by |\n|---|---|---|---|---|\n");
            }
            page.append("| ").append(String.join(" | ", "`" + row.name() + "`", row.defaultValue(), row.valid(),
                row.meaning(), String.join(", ", readers.get(row)))).append(" |\n");
        }
        return page.toString();
    }

    /** The constructor of a node reads its settings, and starts nothing. */
    private static String settingsOf(final ProcessKind kind)
    {
        final Consumer<Settings> constructor = switch (kind)
        {
            case MASTER -> MasterNode::new;
            case SESSION -> SessionNode::new;
            case GAME -> GameNode::new;
            case MATCH -> MatchNode::new;
            case WORLD -> WorldNode::new;
        };
        final Settings settings = Settings.of(null, SMALL_LIMITS);
        LogFormat.of(settings);
        constructor.accept(settings);
        return settings.toText();
    }

    private static String settingsOfAdmin()
    {
        final StringWriter text = new StringWriter();
        final PrintWriter out = new PrintWriter(text, true);
        assertEquals(0, Muster.run(out, out, "admin", "--print-settings"), text::toString);
        return text.toString();
    }

    /** A server also reads the settings of all nodes. */
    private static String settingsOfServer()
    {
        final Settings settings = Settings.of(null, SMALL_LIMITS);
        new Server(settings,
            new ServerOptions(Path.of("data"), 20_000, Project.SAMPLES, Map.of(), System.out, (flags) -> flags))
            .close();
        return settings.toText().replaceAll("(?m)^(?!server\\.).*\\n", "");
    }

    private static void addRows(final Map<Row, List<String>> readers, final String process, final String printed)
    {
        printed.lines()
            .forEach((line) -> readers.computeIfAbsent(Row.of(line), (row) -> new ArrayList<>()).add(process));
    }

    private record Row(String name, String defaultValue, String valid, String meaning)
    {
        /** The parentheses of a line have a quoted text, or a default that the valid values may follow. */
        static Row of(final String line)
        {
            final Matcher setting = PRINTED.matcher(line);
            assertTrue(setting.matches(), line);
            final String range = setting.group(2);
            final String[] parts = range.startsWith("\"") ? new String[]{ range } : range.split(", (of )?", 2);
            final String given = range.equals("required") ? range : "`" + parts[0] + "`";
            return new Row(setting.group(1), COMPUTED.getOrDefault(setting.group(1), given),
                parts.length == 2 ? parts[1] : "", setting.group(3));
        }

        String group()
        {
            return name.substring(0, name.indexOf('.'));
        }
    }
}
