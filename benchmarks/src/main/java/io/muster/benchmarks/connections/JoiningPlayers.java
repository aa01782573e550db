package io.muster.benchmarks.connections;

import io.muster.benchmarks.game.EchoGame;
import io.muster.client.Client;
import io.muster.client.ClientSettings;
import io.muster.client.Player;
import io.muster.client.PlayerListener;
import io.muster.client.Refusal;
import io.muster.client.SessionNode;
import io.muster.client.request.InstanceOptions;
import io.muster.codecs.RefusalCode;
import org.HdrHistogram.Histogram;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Players that connect, log in, join an instance and log out again, at a steady rate. Each instance has a host that
 * stays.
 */
final class JoiningPlayers implements AutoCloseable
{
    /** Maximum number of players at the same time. */
    static final int PLAYERS_MAX = 256;
    static final int HOSTS = 32;

    private static final long RETRY_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long LATENCY_MAX_NS = TimeUnit.MINUTES.toNanos(1);

    private final Histogram joinNs = new Histogram(LATENCY_MAX_NS, 3);
    private final List<Host> hosts = new ArrayList<>();
    private final Deque<Joiner> idle = new ArrayDeque<>();
    private final Client client;
    private long intervalNs;
    private long dueNs;
    private long joins;
    private long failures;

    JoiningPlayers(final int tcpPort)
    {
        final ClientSettings settings = new ClientSettings();
        settings.sessionNodes = List.of(SessionNode.of("127.0.0.1:" + tcpPort));
        settings.inputsMax = 1;
        client = new Client(settings);
        for (int i = 0; i < HOSTS; i++)
        {
            hosts.add(new Host(i));
        }
        for (int i = 0; i < PLAYERS_MAX; i++)
        {
            idle.add(new Joiner(i));
        }
    }

    /** True if every instance runs. */
    boolean areHosted()
    {
        return hosts.stream().allMatch((host) -> host.player.instanceId() != 0);
    }

    /** True if no player is connected but the hosts. */
    boolean areLoggedOut()
    {
        return idle.size() == PLAYERS_MAX;
    }

    /** Sets the number of players that join each second; 0: none. */
    void setRate(final int perSecond)
    {
        intervalNs = perSecond == 0 ? 0 : TimeUnit.SECONDS.toNanos(1) / perSecond;
        dueNs = System.nanoTime();
    }

    /** Returns the number of players that have taken a seat so far. */
    long joins()
    {
        return joins;
    }

    /** Returns the number of players that were refused or lost their connection. */
    long failures()
    {
        return failures;
    }

    /** Returns the times from the due time of each player to its seat, since the last reset. */
    Histogram joinNs()
    {
        return joinNs;
    }

    int poll(final long nowNs)
    {
        if (!areHosted())
        {
            hosts.forEach((host) -> host.create(nowNs));
        }
        while (intervalNs > 0 && nowNs - dueNs >= 0 && !idle.isEmpty())
        {
            idle.poll().connect(dueNs);
            dueNs += intervalNs;
        }
        return client.poll(nowNs);
    }

    @Override
    public void close()
    {
        client.close();
    }

    private final class Host implements PlayerListener
    {
        private final Player player = client.player(this);
        private boolean isLoggedIn;
        private long retryNs = System.nanoTime();

        private Host(final int index)
        {
            player.login("host-" + index);
        }

        /** Retries, because the master refuses requests until the game node is registered. */
        private void create(final long nowNs)
        {
            if (isLoggedIn && player.instanceId() == 0 && nowNs - retryNs >= 0)
            {
                retryNs = nowNs + RETRY_NS;
                player.rooms().create(EchoGame.NAME, InstanceOptions.DEFAULT.seats(EchoGame.SEATS));
            }
        }

        @Override
        public void onWelcome(final Player ignored, final boolean resumed)
        {
            isLoggedIn = true;
        }
    }

    private final class Joiner implements PlayerListener
    {
        private final Player player = client.player(this);
        private final int index;
        private long connectNs;

        private Joiner(final int index)
        {
            this.index = index;
        }

        private void connect(final long atNs)
        {
            connectNs = atNs;
            player.login("joiner-" + index);
        }

        @Override
        public void onWelcome(final Player ignored, final boolean resumed)
        {
            player.join(hosts.get(index % HOSTS).player.instanceId());
        }

        @Override
        public void onSeatGranted(final Player ignored, final long requestSeq)
        {
            joins++;
            joinNs.recordValue(Math.min(LATENCY_MAX_NS, System.nanoTime() - connectNs));
            player.logout();
        }

        @Override
        public void onRequestRefused(final Player ignored, final long requestSeq, final Refusal cause)
        {
            failures++;
            player.logout();
        }

        @Override
        public void onDisconnected(final Player ignored, final RefusalCode code, final String sentence)
        {
            failures++;
        }

        @Override
        public void onClosed(final Player ignored, final Refusal cause)
        {
            failures += cause.code() == RefusalCode.LOGGED_OUT ? 0 : 1;
            idle.add(this);
        }
    }
}
