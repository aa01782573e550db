package io.muster.console.load;

import io.muster.bots.load.LoadCount;
import io.muster.bots.load.LoadInterval;
import io.muster.bots.load.ResponseKind;
import io.muster.console.Muster;
import io.muster.console.load.page.ReportPage;
import io.muster.console.load.run.LoadRun;
import io.muster.console.load.run.LoadSource;
import io.muster.console.load.run.LoadTimeline;
import io.muster.console.load.run.Measurements;
import io.muster.console.load.run.RunMark;
import io.muster.console.load.run.ServerMetric;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Pages, and their sums. */
class ReportTest
{
    private static final long START_S = 1_700_000_003;

    private final StringWriter out = new StringWriter();

    @TempDir
    private Path folder;

    @Test
    void shouldAddHistogramsAndCountServersAndEventsOnce() throws IOException
    {
        assertEquals(0, sum(page(run("ok", 0, 98, 100)), page(run("ok", 5, 2, 200))), out::toString);

        final LoadRun sum = ReportPage.read(folder.resolve("sum.html")).get(0);
        assertEquals(6, sum.timeline().steps().get(5).values().count(LoadCount.JOINS));
        assertEquals(500, sum.timeline().total().peak(ServerMetric.PROCESSOR_MS, "master-0"));
        assertEquals(1, sum.marks().size());
        expectIn(folder.resolve("sum.html"), "Passed: 14 players", "NOT_SEATED", ">50%</b>",
            "<td>Inputs</td><td>100</td><td>100 µs</td><td>100 µs</td><td>200 µs</td>");
    }

    @Test
    void shouldLengthenTheStepsOfALongRunAndKeepItsRates()
    {
        final LoadTimeline timeline = LoadRun.sum(List.of(run("ok", 0, 2, 9), run("ok", 2, 1_298, 9))).timeline();

        assertEquals(List.of(4L, 1_300L), List.of(timeline.stepS(), timeline.seconds()));
        timeline.steps().forEach((step) -> assertEquals(3 * step.seconds(), step.values().count(LoadCount.JOINS)));
        assertEquals(1_300, timeline.total().histogramUs(ResponseKind.INPUT).getTotalCount());
    }

    @Test
    void shouldFailIfOneProcessFailedAndEscapeItsTexts() throws IOException
    {
        assertEquals(1, sum(page(run("ok", 0, 3, 9)), page(run("</script><img src=x>", 0, 3, 9))), out::toString);

        expectIn(folder.resolve("sum.html"), "Failed: &lt;/script&gt;&lt;img");
        assertFalse(Files.readString(folder.resolve("sum.html")).contains("<img"));
    }

    @Test
    void shouldListFailedRunsFirst() throws IOException
    {
        final Path page = page(run("ok", 0, 1, 9), LoadRun.unmeasured("weather", "impossible: needs root"),
            LoadRun.unmeasured("power-cut", "void: no start"));

        expectIn(page, "1 of 3 runs failed, 1 skipped.</h1>\n<details open>\n<summary class=\"panel bad\">");
    }

    @Test
    void shouldRefuseReportsThatCannotBeAdded() throws IOException
    {
        final Path page = page(run("ok", 0, 3, 9));
        final Path other = folder.resolve("other.html");

        expectRefusal("M0441 two reports contain the same run", page, page);
        expectRefusal("M0441 the runs do not overlap", page, page(run("ok", 60, 3, 9)));
        expectRefusal("M0440 cannot read", page, other);
        expectRefusal("contains no measurements", page, Files.writeString(other, "<html>"));
        expectRefusal("are damaged", page, Files.writeString(other, Files.readString(page).replace("HIST", "AAAA")));
    }

    private void expectRefusal(final String sentence, final Path one, final Path other)
    {
        assertEquals(2, sum(one, other), out::toString);
        assertTrue(out.toString().contains(sentence), out::toString);
    }

    private static void expectIn(final Path page, final String... parts) throws IOException
    {
        final String html = Files.readString(page);
        assertEquals(List.of(), Stream.of(parts).filter((part) -> !html.contains(part)).toList());
    }

    private int sum(final Path one, final Path other)
    {
        return Muster.run(new PrintWriter(out), new PrintWriter(out),
            "bots", "sum", one.toString(), other.toString(), "--report", folder.resolve("sum.html").toString());
    }

    private Path page(final LoadRun... runs) throws IOException
    {
        final Path file = Files.createTempFile(folder, "report", ".html");
        ReportPage.write(file, List.of(runs));
        return file;
    }

    /** Each second has one input, three joins and one refusal. */
    private static LoadRun run(final String verdict, final int offsetS, final int seconds, final long inputUs)
    {
        final Histogram histogram = new Histogram(LoadInterval.DIGITS);
        histogram.recordValue(inputUs);
        final LoadTimeline timeline = new LoadTimeline();
        for (long atS = START_S + offsetS; atS < START_S + offsetS + seconds; atS++)
        {
            timeline.add(atS, Measurements.of(new LoadInterval(
                atS, Map.of(LoadCount.JOINS, 3L), Map.of("NOT_SEATED", 1L), Map.of(ResponseKind.INPUT, histogram))));
            timeline.add(atS, Measurements.of("master-0", ServerMetric.PROCESSOR_MS, 500));
        }
        final LoadSource source = new LoadSource(UUID.randomUUID().toString(), verdict, verdict, 7, 1, 1, 0, 0);
        final RunMark mark = new RunMark(START_S * 1_000 + offsetS, verdict);
        return new LoadRun(verdict, List.of(source), timeline, List.of(mark));
    }
}
