package io.muster.benchmarks.idle;

import io.muster.client.Client;
import io.muster.client.ClientSettings;
import io.muster.client.Player;
import io.muster.client.PlayerListener;
import io.muster.client.PlayerState;
import io.muster.client.SessionNode;
import io.muster.codecs.player.Messages.Find;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import org.HdrHistogram.Histogram;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Measures the round trip of single queries: from a player through its session node to a replica of the master, and
 * back. The pauses between them are long enough for all threads to sleep.
 */
final class QueryLatency implements PlayerListener
{
    private static final int QUERIES = 200;
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(30);

    private final Client client;
    private final Player player;
    private final Histogram latencyNs = new Histogram(3);
    private long sentNs;
    private boolean isAnswered;

    private QueryLatency(final Client client)
    {
        this.client = client;
        player = client.player(this);
    }

    /** @param endpoints of session nodes, as {@code host:port}. */
    static double measureP50Us(final List<String> endpoints)
    {
        final ClientSettings settings = new ClientSettings();
        settings.sessionNodes = endpoints.stream().map(SessionNode::of).toList();
        try (Client client = new Client(settings))
        {
            return new QueryLatency(client).run();
        }
    }

    private double run()
    {
        player.login("idle");
        pollUntil(() -> player.state() == PlayerState.ATTACHED);
        for (int i = 0; i < QUERIES; i++)
        {
            final long pauseEndNs = System.nanoTime() + PAUSE_NS;
            pollUntil(() -> System.nanoTime() - pauseEndNs >= 0);
            isAnswered = false;
            sentNs = System.nanoTime();
            player.request(new Find().gameType("arena").instancesMax(1)).thenRun(this::onFound);
            pollUntil(() -> isAnswered);
        }
        player.logout();
        pollUntil(() -> player.state() == PlayerState.CLOSED);
        return latencyNs.getValueAtPercentile(50) / 1_000.0;
    }

    private void pollUntil(final BooleanSupplier condition)
    {
        final long deadlineNs = System.nanoTime() + TIMEOUT_NS;
        while (!condition.getAsBoolean())
        {
            if (System.nanoTime() - deadlineNs >= 0)
            {
                throw new CodedException(ErrorCode.LOAD_ENDED, "an idle cluster did not reply to a player");
            }
            if (client.poll(System.nanoTime()) == 0)
            {
                client.await(1);
            }
        }
    }

    private void onFound()
    {
        latencyNs.recordValue(System.nanoTime() - sentNs);
        isAnswered = true;
    }
}
