package io.muster.replay.serve;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserType;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Playwright;
import io.muster.master.recording.ReplicaFiles;
import io.muster.replay.bench.GeneratedLog;
import io.muster.replay.state.ReplayedMaster;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.UnaryOperator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The replay page, in a real browser. */
@Tag("browser")
@Tag("clusterless")
class ReplayPageIT
{
    private static final Path CHROMIUM = Path.of("/usr/bin/chromium");
    private static final Map<String, String> NO_DOWNLOAD = Map.of("PLAYWRIGHT_SKIP_BROWSER_DOWNLOAD", "1");

    @TempDir
    private static Path dir;
    private static ReplayedMaster served;
    private static ReplayServer server;

    @BeforeAll
    static void serve()
    {
        GeneratedLog.make(dir, 200_000);
        served = new ReplayedMaster(ReplicaFiles.open(dir), UnaryOperator.identity());
        server = new ReplayServer(served, 0);
    }

    @AfterAll
    static void stop()
    {
        server.close();
        served.close();
    }

    @Test
    void shouldShowTheStateAtAnyPosition() throws IOException
    {
        Assumptions.assumeTrue(Files.isExecutable(CHROMIUM), "there is no " + CHROMIUM);
        try (Playwright playwright = Playwright.create(new Playwright.CreateOptions().setEnv(NO_DOWNLOAD));
            Browser browser = launch(playwright))
        {
            final List<String> errors = new ArrayList<>();
            final Page page = browser.newPage(new Browser.NewPageOptions().setViewportSize(1_240, 1_000));
            page.onPageError(errors::add);
            page.navigate(server.url());
            awaitPosition(page, served.lastPosition());
            assertEquals("10,000", page.textContent("#fact-users"));
            navigate(page);
            assertEquals(List.of(), errors);
        }
    }

    private static Browser launch(final Playwright playwright)
    {
        return playwright.chromium().launch(new BrowserType.LaunchOptions()
            .setExecutablePath(CHROMIUM).setArgs(List.of("--no-sandbox", "--disable-dev-shm-usage")));
    }

    /** Takes the screenshot for the README, from the log of a replica: {@code -Dscreenshot.log=data/master-0}. */
    @Test
    @EnabledIfSystemProperty(named = "screenshot.log", matches = ".+")
    void shouldTakeTheScreenshot()
    {
        final Path log = Path.of(System.getProperty("screenshot.log"));
        try (ReplayedMaster master = new ReplayedMaster(ReplicaFiles.open(log), UnaryOperator.identity());
            ReplayServer pages = new ReplayServer(master, 0);
            Playwright playwright = Playwright.create(new Playwright.CreateOptions().setEnv(NO_DOWNLOAD));
            Browser browser = launch(playwright))
        {
            final Page page = browser.newPage(new Browser.NewPageOptions().setViewportSize(1_240, 860));
            page.navigate(pages.url());
            awaitPosition(page, master.lastPosition());
            page.evaluate("() => document.querySelector('#dir').textContent = 'data/master-0'");
            page.fill("#where", "state=seated");
            page.click("#timeline", new Page.ClickOptions().setPosition(600, 80));
            page.waitForFunction("position => document.querySelector('#position').value !== position",
                Long.toString(master.lastPosition()));
            page.waitForSelector("#next tr.next code");
            page.screenshot(new Page.ScreenshotOptions()
                .setPath(Path.of(System.getProperty("muster.root"), "docs", "img", "replay.png")));
        }
    }

    private static void awaitPosition(final Page page, final long position)
    {
        page.waitForFunction("text => document.querySelector('#fact-position')?.textContent === text",
            String.format(Locale.ROOT, "%,d", position));
    }

    /**
     * Selects a position by number, with the buttons and on the timeline; then searches, also with an invalid
     * condition.
     */
    private static void navigate(final Page page)
    {
        final ReplayedMaster own = new ReplayedMaster(served.files(), UnaryOperator.identity());
        own.seek(own.lastPosition() / 40);
        page.fill("#position", Long.toString(own.lastPosition() / 40));
        page.press("#position", "Enter");
        awaitPosition(page, own.position());
        page.waitForFunction("users => document.querySelector('#fact-users').textContent === users",
            String.format(Locale.ROOT, "%,d", own.engine().users()));
        assertEquals(Long.toHexString(own.engine().digest()), page.textContent("#fact-digest"));

        page.waitForSelector("#next tr.next code");
        final String next = page.getAttribute("#next tr.next", "data-position");
        page.click("#forward");
        awaitPosition(page, Long.parseLong(next));
        page.click("#back");
        awaitPosition(page, own.position());

        page.click("#timeline");
        page.waitForFunction("position => document.querySelector('#position').value !== position",
            Long.toString(own.position()));

        page.fill("#where", "name=player-7");
        page.click("#search button");
        page.waitForFunction("() => document.querySelector('#count').textContent === '1'");
        assertTrue(page.textContent("#rows").contains("player-7"));
        page.fill("#where", "colour~red");
        page.click("#search button");
        page.waitForFunction("() => document.querySelector('#error').textContent.includes('is not understood')");
        own.close();
    }
}
