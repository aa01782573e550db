package io.muster.benchmarks.match;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.client.Client;
import io.muster.client.ClientSettings;
import io.muster.client.Player;
import io.muster.client.PlayerListener;
import io.muster.client.PlayerState;
import io.muster.client.SessionNode;
import io.muster.client.ticket.TicketListener;
import io.muster.client.ticket.TicketRequest;
import io.muster.codecs.TicketState;
import io.muster.codecs.match.PlayerAttributes;
import io.muster.node.error.ErrorCode;
import io.muster.operations.cluster.MatchNodes;
import io.muster.operations.local.ClusterPlan;
import io.muster.operations.local.LocalCluster;
import io.muster.operations.local.ProcessKind;
import org.HdrHistogram.Histogram;

import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Measures tickets in a real cluster, one after another: until the player knows that it waits, and until two that fit
 * know their match.
 */
final class SubmitBenchmark implements TicketListener
{
    private static final int SUBMITS = 3_000;
    private static final int MATCHES = 100;
    private static final long WAIT_MAX_NS = TimeUnit.SECONDS.toNanos(30);

    private Client client;
    private long ticketId;
    private boolean isWaiting;
    private boolean isMatched;

    void run(final ObjectNode json)
    {
        // One player sends all tickets. At the default limits its connection would be paused for 20 ms at a time.
        final ClusterPlan plan = ClusterPlan.temporary().matching().with(ProcessKind.SESSION, "session.requestRate",
            "10000")
            .with(ProcessKind.SESSION, "session.frameRate", "100000")
            .with(ProcessKind.SESSION, "session.byteRate", "256m");
        try (LocalCluster cluster = new LocalCluster(plan, true))
        {
            cluster.start();
            new MatchNodes(cluster).put("bench", TicketWorkload.definition("1v1"));
            final ClientSettings settings = new ClientSettings();
            settings.sessionNodes = cluster.playerEndpoints().stream().map(SessionNode::of).toList();
            try (Client opened = new Client(settings))
            {
                client = opened;
                final Player first = login("first");
                final Player second = login("second");
                submits(first);
                final Histogram submitsUs = submits(first);
                final Histogram matchesMs = matches(first, second);
                json.put("submitP50Us", submitsUs.getValueAtPercentile(50)).put("submitP99Us",
                    submitsUs.getValueAtPercentile(99)).put("matchP50Ms", matchesMs.getValueAtPercentile(50))
                    .put("matchP99Ms", matchesMs.getValueAtPercentile(99));
            }
        }
    }

    private Player login(final String name)
    {
        final Player player = client.player(new PlayerListener()
        {
        });
        player.login(name);
        await(() -> player.state() == PlayerState.ATTACHED);
        return player;
    }

    private Histogram submits(final Player player)
    {
        final Histogram timesUs = new Histogram(2);
        for (int i = 0; i < SUBMITS; i++)
        {
            timesUs.recordValue(submit(player, () -> isWaiting) / 1_000);
            player.tickets().cancel();
            await(() -> !player.tickets().isOpen());
        }
        return timesUs;
    }

    private Histogram matches(final Player first, final Player second)
    {
        final Histogram timesMs = new Histogram(2);
        for (int i = 0; i < MATCHES; i++)
        {
            submit(first, () -> isWaiting);
            timesMs.recordValue(submit(second, () -> isMatched) / 1_000_000);
            await(() -> first.instanceId() != 0 && second.instanceId() != 0);
            first.leave(first.instanceId());
            second.leave(second.instanceId());
            await(() -> first.instanceId() == 0 && second.instanceId() == 0);
        }
        return timesMs;
    }

    private long submit(final Player player, final BooleanSupplier isDone)
    {
        isWaiting = false;
        isMatched = false;
        final long startNs = System.nanoTime();
        player.tickets().submit(new TicketRequest(++ticketId, "bench", new PlayerAttributes().number("skill", 1_500)),
            this);
        await(isDone);
        return System.nanoTime() - startNs;
    }

    private void await(final BooleanSupplier isDone)
    {
        final long startNs = System.nanoTime();
        while (!isDone.getAsBoolean())
        {
            if (System.nanoTime() - startNs > WAIT_MAX_NS)
            {
                throw ErrorCode.MATCH_NODES_SILENT.exception("a ticket got no reply for half a minute");
            }
            if (client.poll(System.nanoTime()) == 0)
            {
                client.await(1);
            }
        }
    }

    @Override
    public void onStatus(final TicketState state, final int waitedMs, final int expectedWaitMs)
    {
        isWaiting |= state == TicketState.WAITING;
    }

    @Override
    public void onMatchFound(final long matchId, final String queue, final int team, final String region)
    {
        isMatched = true;
    }
}
