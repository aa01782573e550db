package io.muster.benchmarks.connections;

import io.muster.client.wire.Connection;
import io.muster.client.wire.ConnectionListener;
import io.muster.codecs.LoginEncoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.PlayerHeartbeatEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.SessionHeartbeatDecoder;
import io.muster.codecs.WelcomeDecoder;
import io.muster.node.error.ErrorCode;
import org.HdrHistogram.Histogram;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Players that log in and then only send heartbeats, in a steady order. They connect from many loopback addresses,
 * because one address has ports for 28,000 connections only.
 */
final class IdlePlayers implements AutoCloseable
{
    private static final int ADDRESS_CONNECTIONS = 5_000;
    private static final int LOGINS_MAX = 128;
    private static final int SEND_BYTES = 256;
    private static final int RECEIVE_BYTES = 2 * Connection.FRAME_BYTES_MAX;
    private static final long LATENCY_MAX_NS = TimeUnit.MINUTES.toNanos(1);

    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final LoginEncoder login = new LoginEncoder();
    private final PlayerHeartbeatEncoder heartbeat = new PlayerHeartbeatEncoder();
    private final MessageHeaderDecoder receivedHeader = new MessageHeaderDecoder();
    private final SessionHeartbeatDecoder sessionHeartbeat = new SessionHeartbeatDecoder();
    private final Consumer<SelectionKey> onReady = (key) -> ((Connection)key.attachment()).onReady();
    private final ByteBuffer receiveBytes = ByteBuffer.allocateDirect(RECEIVE_BYTES);
    private final Histogram heartbeatNs = new Histogram(LATENCY_MAX_NS, 3);
    private final List<IdlePlayer> players = new ArrayList<>();
    private final InetSocketAddress node;
    private final long periodNs;
    private final Selector selector;
    private int count;
    private int loggedIn;
    private int next;
    private long dueNs;

    /** @param heartbeatSeconds time in which each player sends one heartbeat. */
    IdlePlayers(final int tcpPort, final int heartbeatSeconds)
    {
        node = new InetSocketAddress(InetAddress.getLoopbackAddress(), tcpPort);
        periodNs = TimeUnit.SECONDS.toNanos(heartbeatSeconds);
        try
        {
            selector = Selector.open();
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    /** Begins to connect players; {@link #poll} continues. */
    void open(final int connections)
    {
        count = connections;
        dueNs = System.nanoTime();
    }

    int loggedIn()
    {
        return loggedIn;
    }

    /** Returns the round-trip times since the last reset, measured from the due time of each heartbeat. */
    Histogram heartbeatNs()
    {
        return heartbeatNs;
    }

    int poll(final long nowNs)
    {
        while (players.size() < count && players.size() - loggedIn < LOGINS_MAX)
        {
            players.add(new IdlePlayer(players.size()));
        }
        try
        {
            return selector.selectNow(onReady) + sendHeartbeats(nowNs);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    private int sendHeartbeats(final long nowNs)
    {
        int sent = 0;
        while (!players.isEmpty() && nowNs - dueNs >= 0)
        {
            players.get(next).sendHeartbeat(dueNs);
            next = (next + 1) % players.size();
            dueNs += periodNs / players.size();
            sent++;
        }
        return sent;
    }

    @Override
    public void close()
    {
        players.forEach((player) -> player.connection.close());
        CloseHelper.quietClose(selector);
    }

    private static InetSocketAddress addressOf(final int index)
    {
        try
        {
            return new InetSocketAddress(
                InetAddress.getByAddress(new byte[]{127, 1, (byte)(index / ADDRESS_CONNECTIONS), 1}), 0);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    private final class IdlePlayer implements ConnectionListener
    {
        private final Connection connection = new Connection(this, receiveBytes, SEND_BYTES);
        private final int index;
        private boolean isLoggedIn;

        private IdlePlayer(final int index)
        {
            this.index = index;
            connection.open(node, addressOf(index), selector);
        }

        @Override
        public void onConnected()
        {
            final byte[] name = ("idle-" + index).getBytes(StandardCharsets.US_ASCII);
            final int at = connection.claim(MessageHeaderEncoder.ENCODED_LENGTH + LoginEncoder.BLOCK_LENGTH +
                LoginEncoder.nameHeaderLength() + name.length);
            login.wrapAndApplyHeader(connection.buffer(), at, header).clientId(index + 1).putName(name, 0, name.length);
            connection.flush();
        }

        private void sendHeartbeat(final long atNs)
        {
            if (!isLoggedIn)
            {
                return;
            }
            final int at = connection.claim(MessageHeaderEncoder.ENCODED_LENGTH + PlayerHeartbeatEncoder.BLOCK_LENGTH);
            if (at >= 0)
            {
                heartbeat.wrapAndApplyHeader(connection.buffer(), at, header).clientNs(atNs);
                connection.flush();
            }
        }

        @Override
        public void onFrame(final DirectBuffer frame)
        {
            switch (receivedHeader.wrap(frame, 0).templateId())
            {
                case WelcomeDecoder.TEMPLATE_ID ->
                {
                    isLoggedIn = true;
                    loggedIn++;
                }
                case SessionHeartbeatDecoder.TEMPLATE_ID ->
                {
                    final long sentNs = sessionHeartbeat.wrapAndApplyHeader(frame, 0, receivedHeader).clientNs();
                    if (sentNs != 0)
                    {
                        heartbeatNs.recordValue(Math.min(LATENCY_MAX_NS, System.nanoTime() - sentNs));
                    }
                }
                default -> onLost(RefusalCode.NONE, "unexpected message " + receivedHeader.templateId());
            }
        }

        /** Every connection must stay open; otherwise the memory is divided by a wrong number. */
        @Override
        public void onLost(final RefusalCode code, final String sentence)
        {
            throw ErrorCode.LOAD_ENDED.exception(
                "connection " + (index + 1) + " of " + count + " was lost: " + sentence);
        }
    }
}
