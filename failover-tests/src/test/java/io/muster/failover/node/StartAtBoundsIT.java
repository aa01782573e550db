package io.muster.failover.node;

import io.muster.failover.MusterProcess;
import io.muster.game.host.GameNode;
import io.muster.master.MasterNode;
import io.muster.match.MatchNode;
import io.muster.node.Await;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.process.Node;
import io.muster.node.settings.SettingDescription;
import io.muster.node.settings.Settings;
import io.muster.operations.local.JvmCommandLine;
import io.muster.operations.local.PortBlock;
import io.muster.operations.local.ProcessKind;
import io.muster.session.SessionNode;
import io.muster.world.WorldNode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * Starts real processes with their numeric settings at the bounds, until each pair of bounds that the settings accept
 * has occurred in one. A build ends after two processes of each kind have become ready, and {@code -Dbounds.starts=100}
 * covers all pairs. A process may refuse bounds that need too much memory, but that does not count as a start.
 */
@Tag("nodes")
@Tag("server")
class StartAtBoundsIT
{
    private static final int START_S = 60;
    private static final int STARTS = Integer.getInteger("bounds.starts", 2);
    private static final Pattern RANGE = Pattern.compile(".*, (\\S+) to (\\S+)");
    /** Ports may be in use, and the others require free space. A refusal would hide all other settings. */
    private static final Pattern SKIPPED = Pattern.compile(".*(Port|diskMin|diskLow|driverMemoryMin)");
    /** The master is the only member of its cluster, so it has no witness. */
    private static final Map<ProcessKind, Map<String, String>> FIXED = Map.of(
        ProcessKind.MASTER, Map.of("master.witness", "false"),
        ProcessKind.SESSION, Map.of("capture.dir", "capture", "session.keyFile", "keys"),
        ProcessKind.MATCH, Map.of("capture.dir", "capture"),
        ProcessKind.WORLD, Map.of("store.url", "sqlite:store.db", "accounts.url", "sqlite:accounts.db"),
        ProcessKind.GAME, Map.of("capture.dir", "capture"));

    @TempDir
    private Path folder;
    private ProcessKind kind;

    private record SettingBound(String name, String value)
    {
    }

    @ParameterizedTest
    @EnumSource(ProcessKind.class)
    void shouldStartAndStopOrNameTheMissingResource(final ProcessKind ofKind) throws IOException
    {
        kind = ofKind;
        final List<SettingBound> bounds = bounds();
        final Set<Set<SettingBound>> open = pairsOf(bounds);
        open.removeIf((pair) -> !isAccepted(pair));
        assertTrue(open.size() > 1_000, open.size() + " pairs");

        final List<String> failures = new ArrayList<>();
        int started = 0;
        for (int i = 0; started < STARTS && !open.isEmpty(); i++)
        {
            final List<SettingBound> row = nextRow(bounds, open);
            open.removeAll(pairsOf(row));
            final MusterProcess run = startAndStop(row, Files.createDirectory(folder.resolve("start-" + i)));
            System.out.println(kind + ", " + open.size() + " pairs left: " + run.text().lines().findFirst().orElse(""));
            if (run.exitStatus() == 0 && isReady(run))
            {
                started++;
            }
            else if (!isShortOfMemory(run) && !isShortAtItsLevel(run))
            {
                failures.add(valuesOf(row) + "\n" + run.text());
            }
        }
        assertEquals(List.of(), failures);
        assertTrue(started > 0, "no process became ready");
    }

    /** The upper bound of connections needs more files than most machines allow, so a warning may come first. */
    private static boolean isShortOfMemory(final MusterProcess run)
    {
        return run.err().replaceFirst("^muster: " + ErrorCode.OPEN_FILES_LOW.code() + " .*\nhint: .*\n", "")
            .startsWith("muster: " + ErrorCode.MEMORY_SHORT.code());
    }

    /** A master learns its feature level from the log, so this refusal races with the stop that follows "ready". */
    private static boolean isShortAtItsLevel(final MusterProcess run)
    {
        return run.err().matches("(?s)muster: " + ErrorCode.SETTINGS_CONTRADICT.code() +
            " [^\\n]* MiB outside the heap at feature level .*");
    }

    private List<SettingBound> bounds()
    {
        final List<SettingBound> bounds = new ArrayList<>();
        for (final SettingDescription setting : read(List.of()).describe())
        {
            final Matcher range = RANGE.matcher(setting.range());
            if (range.matches() && !SKIPPED.matcher(setting.name()).matches())
            {
                bounds.add(new SettingBound(setting.name(), range.group(1)));
                bounds.add(new SettingBound(setting.name(), range.group(2)));
            }
        }
        return bounds;
    }

    private static Set<Set<SettingBound>> pairsOf(final List<SettingBound> bounds)
    {
        final Set<Set<SettingBound>> pairs = new LinkedHashSet<>();
        bounds.forEach((one) -> bounds.stream().filter((other) -> !other.name.equals(one.name))
            .forEach((other) -> pairs.add(Set.of(one, other))));
        return pairs;
    }

    /** Begins with an open pair, and adds the bound of each other setting that completes more open pairs. */
    private List<SettingBound> nextRow(final List<SettingBound> bounds, final Set<Set<SettingBound>> open)
    {
        final List<SettingBound> row = new ArrayList<>(open.iterator().next());
        for (int i = 0; i < bounds.size(); i += 2)
        {
            bounds.subList(i, i + 2).stream()
                .filter((bound) -> !valuesOf(row).containsKey(bound.name))
                .filter((bound) -> isAccepted(Stream.concat(row.stream(), Stream.of(bound)).toList()))
                .max(Comparator.comparingLong(
                    (bound) -> row.stream().filter((other) -> open.contains(Set.of(bound, other))).count()))
                .ifPresent(row::add);
        }
        return row;
    }

    private boolean isAccepted(final Collection<SettingBound> row)
    {
        try
        {
            read(row).validate();
            return true;
        }
        catch (final CodedException ex)
        {
            return false;
        }
    }

    private Settings read(final Collection<SettingBound> row)
    {
        final Settings settings = Settings.of(null, valuesOf(row));
        final Function<Settings, Node> declaration = switch (kind)
        {
            case MASTER -> MasterNode::new;
            case SESSION -> SessionNode::new;
            case GAME -> GameNode::new;
            case MATCH -> MatchNode::new;
            case WORLD -> WorldNode::new;
        };
        declaration.apply(settings);
        return settings;
    }

    private Map<String, String> valuesOf(final Collection<SettingBound> row)
    {
        final Map<String, String> values = new TreeMap<>(FIXED.get(kind));
        row.forEach((bound) -> values.put(bound.name, bound.value));
        return values;
    }

    private MusterProcess startAndStop(final List<SettingBound> row, final Path directory) throws IOException
    {
        Files.setPosixFilePermissions(Files.writeString(directory.resolve("keys"), "0123456789abcdef".repeat(4)),
            PosixFilePermissions.fromString("rw-------"));
        try (PortBlock ports = PortBlock.claim())
        {
            final List<String> command =
                JvmCommandLine.node(kind, JvmCommandLine.quickStart("-XX:MaxDirectMemorySize=2g"));
            command.addAll(List.of("--stop-with-parent", "--set", "master.members=0=127.0.0.1:" + ports.port(0)));
            valuesOf(row).forEach((name, value) -> command.addAll(List.of("--set", name + "=" + value)));
            final MusterProcess run = MusterProcess.start(directory, command);
            Await.until(START_S, run::text, () -> isReady(run) || !run.process().isAlive());
            run.process().destroy();
            return run.awaitEnd(START_S);
        }
    }

    private static boolean isReady(final MusterProcess run)
    {
        return run.out().lines().anyMatch((line) -> line.startsWith("ready "));
    }
}
