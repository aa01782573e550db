package io.muster.failover.fault.soak;

import io.muster.benchmarks.play.BrowserPlayers;
import io.muster.failover.fault.IneffectiveFaultException;
import io.muster.failover.fault.environment.SystemTool;
import io.muster.node.Await;
import org.agrona.CloseHelper;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.function.Consumer;

/** Bots in Chromium, which play the arena over WebTransport. They are left out on a machine without Chromium. */
final class BrowserBots implements AutoCloseable
{
    private static final String CHROMIUM = "chromium";
    private static final int PLAYERS = 2;
    private static final long PLAYING_MS = 60_000;

    private BrowserPlayers page;

    void start(final String url)
    {
        if (!SystemTool.succeeds(CHROMIUM, "--version"))
        {
            return;
        }
        try
        {
            page = new BrowserPlayers("/io/muster/failover/fault/soak/browser-bots.html");
            page.start(Path.of(CHROMIUM), url, "webtransport", PLAYERS);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
        IneffectiveFaultException.unless(arePlaying(), "the browsers did not play over WebTransport");
    }

    private boolean arePlaying()
    {
        final long before = page.count().packets();
        return Await.within(PLAYING_MS, () -> page.count().players() == PLAYERS && page.count().packets() > before);
    }

    /** Returns a sentence with what the bots have checked. */
    String check(final Consumer<String> violations)
    {
        if (page == null)
        {
            return "No bot used WebTransport, because there is no " + CHROMIUM + " on the PATH.";
        }
        if (!arePlaying())
        {
            violations.accept("the browsers did not return to WebTransport");
        }
        if (!page.count().violation().isEmpty())
        {
            violations.accept("in a browser, " + page.count().violation());
        }
        return String.format(Locale.ROOT, "Browsers checked %,d outputs over WebTransport.", page.count().packets());
    }

    @Override
    public void close()
    {
        CloseHelper.close(page);
    }
}
