package io.muster.console.load.page;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.muster.console.load.run.LoadRun;
import io.muster.console.report.Templates;
import io.muster.node.error.ErrorCode;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** A report as one file that needs no other. It contains its measurements as JSON, so that reports can be added. */
public final class ReportPage
{
    private static final String RUNS_START = "<script type='application/json' id='muster-runs-1'>";
    private static final String RUNS_END = "</script>";
    private static final String FONT = "/io/muster/admin/web/fonts/next.woff2";
    /** A larger file is not read. */
    private static final int FILE_BYTES_MAX = 256 * 1024 * 1024;
    private static final ObjectMapper MAPPER = new ObjectMapper()
        .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES);

    private ReportPage()
    {
    }

    /**
     * Writes the report of one or more runs.
     *
     * @throws io.muster.node.error.CodedException FILE_UNWRITABLE.
     */
    public static void write(final Path file, final List<LoadRun> runs)
    {
        // Failed runs come first.
        final List<RunSection> sections = runs.stream().map(RunSection::new)
            .sorted(Comparator.comparing((section) -> !section.isFailed())).toList();
        final RunSection first = sections.get(0);
        final long failed = sections.stream().filter(RunSection::isFailed).count();
        final long passed = sections.stream().filter((section) -> section.state().equals("ok")).count();
        final long skipped = sections.size() - failed - passed;
        final boolean isList = sections.size() > 1;
        Templates.write(file, Templates.fill(ReportPage.class, "report.html", Map.of(
            "isList", isList,
            "runs", sections,
            "title", isList ? sections.size() + " runs" : first.title(),
            "state", failed > 0 ? "bad" : passed > 0 ? "ok" : "off",
            "sentence", !isList ? first.sentence() : (failed > 0 ? failed : passed) + " of " + sections.size() +
                " runs " + (failed > 0 ? "failed" : "passed") + (skipped == 0 ? "." : ", " + skipped + " skipped."),
            "style", font() + Templates.text(ReportPage.class, "report.css"),
            "script", Templates.text(ReportPage.class, "report.js"),
            "measurements", RUNS_START + MAPPER.valueToTree(runs).toString().replace("<", "\\u003c") + RUNS_END)));
    }

    /**
     * Returns the runs of a report.
     *
     * @throws io.muster.node.error.CodedException REPORT_UNREADABLE.
     */
    public static List<LoadRun> read(final Path file)
    {
        try (InputStream in = Files.newInputStream(file))
        {
            final String page = new String(in.readNBytes(FILE_BYTES_MAX), StandardCharsets.UTF_8);
            final int start = page.indexOf(RUNS_START);
            final int end = page.indexOf(RUNS_END, start);
            if (start < 0 || end < 0)
            {
                throw ErrorCode.REPORT_UNREADABLE.exception(file + " contains no measurements");
            }
            return parse(file, page.substring(start + RUNS_START.length(), end));
        }
        catch (final IOException ex)
        {
            throw ErrorCode.REPORT_UNREADABLE.exception(
                "cannot read " + file + " (" + ex.getClass().getSimpleName() + ")");
        }
    }

    private static List<LoadRun> parse(final Path file, final String json)
    {
        try
        {
            // A sum decodes every histogram, so damage is found while the file is known.
            final List<LoadRun> runs = Stream.of(MAPPER.readValue(json, LoadRun[].class))
                .map((run) -> LoadRun.sum(List.of(run))).toList();
            Objects.checkIndex(0, runs.size());
            return runs;
        }
        catch (final IOException | RuntimeException ex)
        {
            throw ErrorCode.REPORT_UNREADABLE.exception("the measurements in " + file + " are damaged");
        }
    }

    /** Embeds the font of the web console. */
    private static String font()
    {
        return "@font-face { font-family: 'Atkinson Hyperlegible Next'; font-weight: 200 800;" +
            " src: url(data:font/woff2;base64," +
            Base64.getEncoder().encodeToString(Templates.bytes(ReportPage.class, FONT)) + "); }\n";
    }
}
