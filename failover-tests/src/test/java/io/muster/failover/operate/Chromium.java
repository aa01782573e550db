package io.muster.failover.operate;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserType;
import com.microsoft.playwright.Playwright;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.Assumptions;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** The browser of the system. Without one, the test is skipped. */
final class Chromium implements AutoCloseable
{
    private static final Path PROGRAM = Path.of("/usr/bin/chromium");

    private final Playwright playwright;
    private final Browser browser;

    Chromium()
    {
        Assumptions.assumeTrue(Files.isExecutable(PROGRAM), "there is no " + PROGRAM);
        playwright = Playwright.create(new Playwright.CreateOptions()
            .setEnv(Map.of("PLAYWRIGHT_SKIP_BROWSER_DOWNLOAD", "1")));
        browser = playwright.chromium().launch(new BrowserType.LaunchOptions()
            .setExecutablePath(PROGRAM).setArgs(List.of("--no-sandbox", "--disable-dev-shm-usage", "--disable-gpu")));
    }

    ConsoleTab open(final String url)
    {
        return open(url, "");
    }

    /** @param script runs before the scripts of each page. */
    ConsoleTab open(final String url, final String script)
    {
        return new ConsoleTab(browser, url, script);
    }

    @Override
    public void close()
    {
        CloseHelper.closeAll(browser, playwright);
    }
}
