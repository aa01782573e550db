package io.muster.benchmarks.play;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.benchmarks.CompilerTime;
import io.muster.benchmarks.idle.TemporaryServer;
import io.muster.node.Await;
import io.muster.node.error.ErrorCode;
import io.muster.operations.local.NodeSpec;
import io.muster.operations.local.ProcessKind;
import io.muster.operations.progress.ProgressLine;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/** Measures the processor time of {@code serve} for a packet of a browser, over WebSocket and over WebTransport. */
final class BrowserBenchmark
{
    /** Chromium refuses further sessions while 64 are pending, and needs most of a core for so many. */
    static final int PLAYERS = 64;

    private static final long SEATED_MS = 60_000;

    private final ObjectNode json = JsonNodeFactory.instance.objectNode();
    private final ProgressLine progress = new ProgressLine();
    private final int players;
    private final PlayOptions options;
    private final Path chromium;

    BrowserBenchmark(final int players, final PlayOptions options, final Path chromium)
    {
        this.players = players;
        this.options = options;
        this.chromium = chromium;
    }

    ObjectNode run()
    {
        json.put("players", players).put("warmUpSeconds", options.warmUpSeconds()).put("seconds", options.seconds());
        try (TemporaryServer server = new TemporaryServer())
        {
            progress.printLine("Starting serve for " + players + " players in Chromium ...");
            final ProcessHandle process =
                ProcessHandle.of(server.start(List.of("session.addressConnectionsMax=10000"))).orElseThrow();
            final NodeSpec node = server.cluster().nodes(ProcessKind.SESSION).get(0).spec();
            final String url = "ws://" + node.host() + ":" + node.webSocketPort() + "/";
            final double webTransportUs = measure("webTransport", process, url);
            final double webSocketUs = measure("webSocket", process, url);
            progress.printLine(String.format(Locale.ROOT,
                "A packet costs serve %.1f us over WebTransport, and %.1f us over WebSocket without TLS.",
                webTransportUs, webSocketUs));
            return json;
        }
        catch (final IOException ex)
        {
            throw ErrorCode.LOAD_ENDED.exception("cannot run " + chromium + ": " + ex.getMessage(), ex);
        }
        finally
        {
            progress.clear();
        }
    }

    private double measure(final String transport, final ProcessHandle server, final String url) throws IOException
    {
        try (BrowserPlayers page = new BrowserPlayers("browser-arena.html"))
        {
            page.start(chromium, url, transport.toLowerCase(Locale.ROOT), players);
            if (!Await.within(SEATED_MS, () -> page.count().players() == players))
            {
                throw ErrorCode.LOAD_ENDED.exception(
                    "only " + page.count().players() + " of " + players + " players play over " + transport);
            }
            pass(transport + ", warming up, seconds", options.warmUpSeconds());
            final BrowserPlayers.Count first = page.count();
            final double beforeNs = workNs(server);
            final long beginNs = System.nanoTime();
            pass(transport + ", measuring, seconds", options.seconds());
            final double cores = (workNs(server) - beforeNs) / (System.nanoTime() - beginNs);
            final BrowserPlayers.Count last = page.count();
            final double perSecond = (last.packets() - first.packets()) * 1e9 / (last.timeNs() - first.timeNs());
            final double usPerPacket = Math.round(cores * 1e7 / perSecond) / 10.0;
            json.put(transport + "UsPerPacket", usPerPacket).put(transport + "PacketsPerSecond", Math.round(perSecond))
                .put(transport + "Players", last.players());
            return usPerPacket;
        }
    }

    private static double workNs(final ProcessHandle server)
    {
        return ServerMeter.processorNs(server) - CompilerTime.nanosOf(server);
    }

    private void pass(final String step, final int seconds)
    {
        for (int i = 0; i < seconds; i++)
        {
            progress.update(step, i, seconds);
            Await.delay(TimeUnit.SECONDS.toMillis(1));
        }
    }
}
