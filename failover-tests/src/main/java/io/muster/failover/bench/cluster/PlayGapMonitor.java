package io.muster.failover.bench.cluster;

import io.muster.client.Client;
import io.muster.client.ClientSettings;
import io.muster.client.Output;
import io.muster.client.Player;
import io.muster.client.PlayerListener;
import io.muster.client.Refusal;
import io.muster.client.SessionNode;
import io.muster.codecs.SeatReason;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Some players, each alone in an arena of 20 ticks per second, and the gaps between their outputs. */
public final class PlayGapMonitor implements AutoCloseable
{
    public static final double TICK_MS = 50;

    private static final long AGAIN_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private final Client client;
    private final List<MonitoredPlayer> monitoredPlayers = new ArrayList<>();
    private final GapRecorder gaps = new GapRecorder(0);
    private long nowNs;

    PlayGapMonitor(final List<String> endpoints, final int players)
    {
        final ClientSettings settings = new ClientSettings();
        settings.sessionNodes = endpoints.stream().map(SessionNode::of).toList();
        client = new Client(settings);
        for (int i = 0; i < players; i++)
        {
            monitoredPlayers.add(new MonitoredPlayer("player-" + i));
        }
    }

    int poll(final long atNs)
    {
        nowNs = atNs;
        final int work = client.poll(nowNs);
        monitoredPlayers.forEach(MonitoredPlayer::createArena);
        return work;
    }

    /** True once every player has received an output. */
    boolean isReady()
    {
        return monitoredPlayers.stream().allMatch((monitored) -> monitored.outputs > 0);
    }

    GapRecorder gaps()
    {
        return gaps;
    }

    @Override
    public void close()
    {
        client.close();
    }

    private final class MonitoredPlayer implements PlayerListener
    {
        private final Player player = client.player(this);
        private boolean isIn;
        private long againNs;
        private long outputs;
        private long shownNs;

        private MonitoredPlayer(final String name)
        {
            player.login(name);
            againNs = System.nanoTime();
        }

        /** Creates an arena if the player has none: a round lasts ten seconds. */
        private void createArena()
        {
            if (isIn && player.instanceId() == 0 && nowNs - againNs >= 0)
            {
                player.rooms().create("arena");
                againNs = nowNs + AGAIN_NS;
            }
        }

        @Override
        public void onWelcome(final Player ignored, final boolean resumed)
        {
            isIn = true;
        }

        @Override
        public void onClosed(final Player ignored, final Refusal cause)
        {
            throw new IllegalStateException("a player was disconnected: " + cause.code() + ", " + cause.sentence());
        }

        @Override
        public void onSeatGranted(final Player ignored, final long requestSeq)
        {
            shownNs = 0;
        }

        @Override
        public void onSeatClosed(
            final Player ignored, final long requestSeq, final long instanceId, final SeatReason reason,
            final String text)
        {
            shownNs = 0;
        }

        @Override
        public void onOutput(final Player ignored, final Output output)
        {
            final long atNs = System.nanoTime();
            if (shownNs != 0)
            {
                gaps.add(shownNs, atNs);
            }
            shownNs = atNs;
            outputs++;
        }
    }
}
