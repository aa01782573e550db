package io.muster.benchmarks.capture;

import io.muster.benchmarks.game.EchoGame;
import io.muster.client.Client;
import io.muster.client.ClientSettings;
import io.muster.client.Output;
import io.muster.client.Player;
import io.muster.client.PlayerListener;
import io.muster.client.Refusal;
import io.muster.client.SessionNode;
import io.muster.client.request.InstanceOptions;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.SeatReason;
import org.HdrHistogram.Histogram;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Players in full instances. They send nothing, as many inputs as possible, or inputs at a steady rate. */
final class EchoPlayers implements AutoCloseable
{
    static final int INPUT_BYTES = 64;

    private static final int SEND_BYTES_MAX = 64 * 1024;
    private static final long RETRY_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long LATENCY_MAX_NS = TimeUnit.MINUTES.toNanos(1);

    private final Client client;
    private final List<EchoPlayer> players = new ArrayList<>();
    private final UnsafeBuffer input = new UnsafeBuffer(new byte[INPUT_BYTES]);
    private final Histogram latencyNs = new Histogram(LATENCY_MAX_NS, 3);
    private boolean isFlooding;
    private long intervalNs;
    private long dueNs;
    private int next;
    private long echoes;
    private String disturbance;

    /** @param window maximum number of a player's inputs in flight. */
    EchoPlayers(final int count, final int window, final int tcpPort)
    {
        final ClientSettings settings = new ClientSettings();
        settings.sessionNodes = List.of(SessionNode.of("127.0.0.1:" + tcpPort));
        settings.inputsMax = window;
        settings.inputBytesMax = Math.max(Player.INPUT_BYTES_MAX, 2 * window * INPUT_BYTES);
        settings.sendBytesMax = SEND_BYTES_MAX;
        client = new Client(settings);
        for (int i = 0; i < count; i++)
        {
            players.add(new EchoPlayer("echo-" + i, i % EchoGame.SEATS == 0 ? null :
                players.get(i - i % EchoGame.SEATS)));
        }
    }

    /** Sends as many inputs as the windows allow. */
    void flood()
    {
        isFlooding = true;
        intervalNs = 0;
    }

    /** Sends inputs at a steady rate, each from the next player. */
    void pace(final int inputsPerSecond)
    {
        isFlooding = false;
        intervalNs = TimeUnit.SECONDS.toNanos(1) / inputsPerSecond;
        dueNs = System.nanoTime();
    }

    int poll(final long nowNs)
    {
        final int work = client.poll(nowNs);
        if (isFlooding)
        {
            players.forEach(EchoPlayer::fillWindow);
        }
        else if (intervalNs > 0)
        {
            keepPace(nowNs);
        }
        else
        {
            players.forEach((player) -> player.requestSeat(nowNs));
        }
        return work;
    }

    boolean areSeated()
    {
        return players.stream().allMatch((player) -> player.isSeated);
    }

    /** Returns the number of inputs that were returned. */
    long echoes()
    {
        return echoes;
    }

    /** Returns the first event that distorts the measurement, such as a rejected input; or null. */
    String disturbance()
    {
        return disturbance;
    }

    /** Returns the latencies since the last reset, measured from the due time of each input. */
    Histogram latencyNs()
    {
        return latencyNs;
    }

    /** Closes the connections without a logout. */
    @Override
    public void close()
    {
        client.close();
    }

    /** Sends due inputs. A late input keeps its due time, so that latencies include the delay of a stall. */
    private void keepPace(final long nowNs)
    {
        while (nowNs - dueNs >= 0 && players.get(next).send(dueNs))
        {
            dueNs += intervalNs;
            next = (next + 1) % players.size();
        }
    }

    private void disturbed(final String description)
    {
        disturbance = disturbance == null ? description : disturbance;
    }

    private final class EchoPlayer implements PlayerListener
    {
        private final Player player = client.player(this);
        /** The player that creates the instance for the others; null: this one. */
        private final EchoPlayer host;
        private boolean isLoggedIn;
        private boolean isSeated;
        private long retryNs;

        private EchoPlayer(final String name, final EchoPlayer host)
        {
            this.host = host;
            player.login(name);
            retryNs = System.nanoTime();
        }

        /** Requests a seat, and retries: the master rejects requests until the game node is registered. */
        private void requestSeat(final long nowNs)
        {
            if (!isLoggedIn || player.instanceId() != 0 || nowNs - retryNs < 0)
            {
                return;
            }
            retryNs = nowNs + RETRY_NS;
            if (host == null)
            {
                player.rooms().create(EchoGame.NAME, InstanceOptions.DEFAULT.seats(EchoGame.SEATS));
            }
            else if (host.player.instanceId() != 0)
            {
                player.join(host.player.instanceId());
            }
        }

        private void fillWindow()
        {
            while (send(0))
            {
                // Sends until the window is full.
            }
        }

        private boolean send(final long atNs)
        {
            input.putLong(0, atNs);
            return player.input(input, 0, INPUT_BYTES) != 0;
        }

        @Override
        public void onWelcome(final Player ignored, final boolean resumed)
        {
            isLoggedIn = true;
        }

        @Override
        public void onAttached(final Player ignored)
        {
            isSeated = true;
        }

        @Override
        public void onDisconnected(final Player ignored, final RefusalCode code, final String sentence)
        {
            disturbed("a connection was lost: " + code + ", " + sentence);
        }

        @Override
        public void onFrameRefused(final Player ignored, final Refusal cause)
        {
            disturbed("an input was refused: " + cause.code() + ", " + cause.sentence());
        }

        @Override
        public void onSeatClosed(
            final Player ignored, final long requestSeq, final long instanceId, final SeatReason reason,
            final String text)
        {
            disturbed("a seat was lost: " + reason);
        }

        @Override
        public void onOutput(final Player ignored, final Output output)
        {
            echoes++;
            final long atNs = output.payload().getLong(0);
            if (atNs != 0)
            {
                latencyNs.recordValue(Math.min(LATENCY_MAX_NS, System.nanoTime() - atNs));
            }
        }
    }
}
