package io.muster.failover.operate;

import io.muster.bots.load.ResponseKind;
import io.muster.console.load.page.ReportPage;
import io.muster.console.load.run.LoadRun;
import io.muster.failover.MusterProcess;
import io.muster.node.Await;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The first steps of a newcomer in a browser: {@code demo --console}, and the report of a load test on its cluster. */
@Tag("browser")
class DemoConsoleIT
{
    @TempDir
    private Path folder;

    @Test
    void shouldSignInByThePrintedAddressAndCleanUp()
    {
        try (Chromium browser = new Chromium())
        {
            final MusterProcess demo =
                new Operator(folder).start("demo --console --players 4 --seconds 5 --kill-leader-at 0");
            try (ConsoleTab tab = browser.open(await(demo, "Open (\\S+)")))
            {
                tab.expect(".live", "^\\s*live").expect(".figures", "Players\\s+[1-9]");
                assertTrue(tab.page.url().endsWith("/#/overview?span=2m"), tab.page::url);
                tab.page.reload();
                tab.expect(".live", "^\\s*live");
                await(demo, "(Players continue)");
                shouldShowTheReportOfALoadTest(browser, await(demo, "--data (\\S+)"));
            }
            finally
            {
                stop(demo);
            }
            assertFalse(Files.exists(Path.of(await(demo, "--data (\\S+)"))));
        }
    }

    private static void stop(final MusterProcess demo)
    {
        final List<ProcessHandle> processes = demo.process().descendants().toList();
        try
        {
            demo.process().destroy();
            demo.awaitEnd(Operator.COMMAND_S);
            Await.until(30, processes::toString, () -> processes.stream().noneMatch(ProcessHandle::isAlive));
        }
        finally
        {
            // After a timeout of the test, the demo has no time to stop them.
            processes.forEach(ProcessHandle::destroyForcibly);
        }
    }

    /** Waits for a line of the demo, and returns the group of the pattern. */
    private static String await(final MusterProcess demo, final String line)
    {
        final Pattern pattern = Pattern.compile(line + ".*\n");
        Await.until(Operator.COMMAND_S, demo::text, () -> pattern.matcher(demo.out()).find());
        return pattern.matcher(demo.out()).results().findFirst().orElseThrow().group(1);
    }

    private void shouldShowTheReportOfALoadTest(final Chromium browser, final String data)
    {
        new Operator(folder).run(
            "bots --game arena --players 8 --rate 20 --profile ramp --seconds 5 --report load.html --data " + data);
        final LoadRun run = ReportPage.read(folder.resolve("load.html")).get(0);
        assertTrue(run.timeline().total().histogramUs(ResponseKind.INPUT).getTotalCount() > 0);

        try (ConsoleTab report = browser.open(folder.resolve("load.html").toUri().toString()))
        {
            report.expect("h1.ok", "\\w").expect("main", "ramp").expect(".legend", "^peak").page.press(".plot", "End");
            assertNotEquals("peak", report.page.locator(".when").last().textContent());
            report.check("report");
            assertEquals(0, report.page.evaluate("() => performance.getEntriesByType('resource').length"));
        }
    }
}
