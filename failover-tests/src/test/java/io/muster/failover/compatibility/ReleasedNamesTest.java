package io.muster.failover.compatibility;

import io.muster.failover.compatibility.NameList.Name;
import io.muster.node.metrics.CounterNames;
import io.muster.node.metrics.MetricsText;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * Every command, flag, setting, route, event and metric of a release still exists. A list is never changed: if this
 * test fails, bring the name back as a deprecated alias. {@code -Dfreeze=RELEASE} writes the list of a new release.
 */
class ReleasedNamesTest
{
    private static final Path ROOT = Path.of(System.getProperty("muster.root", ".."));
    private static final Path RELEASES = ROOT.resolve("failover-tests/src/test/resources/released-names");

    /**
     * The kind of the names that no idle node shows, such as the metrics of a queue and the routes of a host agent. The
     * main sources of the name's module must have it as a string literal.
     */
    private static final String LITERAL = "literal";

    /** The present sources of the modules whose code has moved since a list was frozen. */
    private static final Map<String, List<String>> MOVED = Map.of(
        "console", List.of("operations/src/main/java"),
        "replay-tools", List.of("replay-tools/src/main/java", "console/src/main/java/io/muster/console/backup"));

    private static final Map<String, String> SOURCES = new HashMap<>();
    private static NameList present;

    @BeforeAll
    static void collect(@TempDir final Path folder) throws Exception
    {
        present = PresentNames.collect(folder);
        if (System.getProperty("freeze") != null)
        {
            final NameList list = new NameList();
            present.stream().filter((name) -> !name.kind().equals(PresentNames.FORMER_METRIC))
                .forEach((name) -> list.add(name.subject(), name.name()));
            Files.writeString(RELEASES.resolve(System.getProperty("freeze") + ".txt"), list.toString(),
                StandardOpenOption.CREATE_NEW);
        }
    }

    static List<Path> lists() throws IOException
    {
        try (Stream<Path> files = Files.list(RELEASES))
        {
            return files.sorted().toList();
        }
    }

    @ParameterizedTest
    @MethodSource("lists")
    void shouldStillHaveEveryNameOfARelease(final Path list) throws IOException
    {
        final NameList released = NameList.parse(Files.readString(list));

        assertTrue(released.stream().anyMatch((name) -> name.kind().equals("flag")), list + " is incomplete");
        assertEquals(List.of(), released.stream().filter((name) -> !isPresent(name)).toList());
    }

    @Test
    void shouldDocumentThePresentNameOfEveryMetricOf022749e() throws IOException
    {
        final List<String> page = Files.readAllLines(ROOT.resolve("docs/reference/upgrade-notes.md"));

        assertEquals(List.of(), NameList.parse(Files.readString(RELEASES.resolve("022749e.txt"))).stream()
            .filter((name) -> name.kind().equals(PresentNames.FORMER_METRIC))
            .flatMap(ReleasedNamesTest::rowOf).distinct().filter((row) -> !page.contains(row)).toList());
    }

    /** Returns the row of a metric in the table of renamed metrics, unless it has kept its name. */
    private static Stream<String> rowOf(final Name former)
    {
        final MetricsText text = new MetricsText();
        new CounterNames(former.owner()).write(text, former.name().substring("muster_".length()), "", 0);
        final String sample = text.toString().lines().filter((line) -> !line.startsWith("#"))
            .map((line) -> line.split(" ")[0]).findFirst().orElse(null);
        assertTrue(sample == null || present.contains(new Name("metric " + former.owner(), sample.split("\\{")[0])),
            sample);
        final String row = "| " + former.owner() + " | `" + former.name() + "` | " +
            (sample == null ? "none" : "`" + sample + "`") + " |";
        // All refusals share a row, and so do all workers.
        return former.name().equals(sample) ? Stream.empty() : Stream.of(
            row.replaceAll("muster_refused_\\w+_total(.*code=\")\\w+", "muster_refused_CODE_total$1CODE")
                .replaceAll("worker_\\d+", "worker_N"));
    }

    private static boolean isPresent(final Name name)
    {
        return name.kind().equals(LITERAL) ?
            MOVED.getOrDefault(name.owner(), List.of(name.owner() + "/src/main/java")).stream().anyMatch((folder) ->
                SOURCES.computeIfAbsent(folder, ReleasedNamesTest::sourcesOf).contains('"' + name.name() + '"')) :
            present.contains(name);
    }

    private static String sourcesOf(final String folder)
    {
        try (Stream<Path> files = Files.walk(ROOT.resolve(folder)))
        {
            final StringBuilder text = new StringBuilder();
            for (final Path file : files.filter(Files::isRegularFile).toList())
            {
                text.append(Files.readString(file));
            }
            return text.toString();
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }
}
