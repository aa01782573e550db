package io.muster.benchmarks.play;

import io.muster.client.wire.Connection;
import io.muster.client.wire.ConnectionListener;
import io.muster.codecs.InputEncoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.OutputDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;

import javax.net.ssl.SSLContext;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.channels.Selector;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Connects players to Colyseus or to the floor, with the connections of the Java SDK. Both servers use the messages of
 * Colyseus: a code, a type, and the bytes of the arena. A {@link LoopServer} uses Muster's Input and Output instead.
 * The meadow on Colyseus sends patches of its state, and takes moves in MessagePack.
 */
final class ReferenceArenaClient implements ArenaClient
{
    /** Reserves seats on a server. */
    interface SeatReservation
    {
        /** Returns the URL to which the player of a seat connects. */
        URI reserve(int port, int room, int seat) throws IOException;
    }

    /** The server's first message, which the client repeats. */
    static final byte JOIN_ROOM = 10;
    static final byte ROOM_DATA_BYTES = 17;
    static final byte MESSAGE_TYPE = 1;
    static final int PREFIX_BYTES = 2;

    private static final byte ROOM_STATE = 14;
    private static final byte ROOM_STATE_PATCH = 15;
    /** The bytes of {@code room.send('move', { dx: 0, dy: 0 })}, and the offsets of both values. */
    private static final byte[] MEADOW_MOVE = HexFormat.of().parseHex("0da46d6f766582a2647800a2647900");
    private static final int DX_OFFSET = 10;
    private static final int DY_OFFSET = 14;

    /** The sockets that a selector reports at a time. As in the SDK, each cycle reads all sockets. */
    private static final int SELECTED_MAX = 1_024;
    private static final int SEND_BYTES = 8 * 1024;

    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final InputEncoder inputEncoder = new InputEncoder();
    private final OutputDecoder outputDecoder = new OutputDecoder();
    private final boolean isLoop;
    private final boolean isMeadow;
    private final String host;
    private final int port;
    private final SeatReservation reservation;
    private final Selector selector;
    private final ByteBuffer receiveBytes = ByteBuffer.allocateDirect(4 * Connection.FRAME_BYTES_MAX);
    private final List<Connection> connections = new ArrayList<>();
    private SSLContext tlsOrNull;

    ReferenceArenaClient(
        final String host, final int port, final SeatReservation reservation, final PlayServer server)
        throws IOException
    {
        this.host = host;
        isLoop = server.has(PlayServer.LOOP);
        isMeadow = server.playsMeadow();
        this.port = port;
        this.reservation = reservation;
        selector = Selector.open();
    }

    ReferenceArenaClient secure(final SSLContext trustOrNull)
    {
        tlsOrNull = trustOrNull;
        return this;
    }

    @Override
    public void openRoom(final int room, final List<ArenaPlayer> players) throws IOException
    {
        for (int seat = 0; seat < players.size(); seat++)
        {
            final Connection connection = new SeatConnection(players.get(seat), seat).connection;
            connections.add(connection);
            connection.secure(tlsOrNull);
            connection.webSocket(reservation.reserve(port, room, seat));
            connection.open(new InetSocketAddress(host, port), selector);
        }
    }

    @Override
    public void poll(final long nowNs) throws IOException
    {
        int batch = SELECTED_MAX;
        for (int served = 0; batch == SELECTED_MAX && served < connections.size(); served += batch)
        {
            batch = selector.selectNow((key) -> ((Connection)key.attachment()).onReady());
        }
        connections.forEach(Connection::flush); // After the reads, as in the SDK.
    }

    @Override
    public void close()
    {
        connections.forEach(Connection::close);
        CloseHelper.quietClose(selector);
    }

    private final class SeatConnection implements ConnectionListener
    {
        private final Connection connection = new Connection(this, receiveBytes, SEND_BYTES);
        private final ArenaPlayer player;
        private final int seat;
        private final MeadowPatches patches;
        private final SplittableRandom random;

        private long inputSeq;
        private long outputSeq;

        SeatConnection(final ArenaPlayer player, final int seat)
        {
            this.player = player;
            this.seat = seat;
            patches = new MeadowPatches(seat);
            random = new SplittableRandom(seat);
        }

        @Override
        public void onConnected()
        {
            // The server sends the first message.
        }

        @Override
        public void onFrame(final DirectBuffer frame)
        {
            if (isLoop)
            {
                onLoopFrame(frame);
            }
            else if (frame.getByte(0) == ROOM_DATA_BYTES)
            {
                player.onOutput(frame, PREFIX_BYTES, frame.capacity(), System.nanoTime());
            }
            else if (frame.getByte(0) == ROOM_STATE || frame.getByte(0) == ROOM_STATE_PATCH)
            {
                patches.read(frame);
                player.onOutput(patches.moves(), frame.capacity(), System.nanoTime());
                player.onFiguresSeen(patches.visibleCount());
            }
            else if (frame.getByte(0) == JOIN_ROOM)
            {
                connection.buffer().putByte(connection.claim(1), JOIN_ROOM);
                player.onSeated(seat, isMeadow ? (_) -> sendMeadowMove() : this::send);
            }
        }

        private void onLoopFrame(final DirectBuffer frame)
        {
            if (frame.capacity() == 1)
            {
                player.onSeated(seat, this::sendNumbered);
                return;
            }
            outputSeq = outputDecoder.wrap(frame, MessageHeaderEncoder.ENCODED_LENGTH, OutputDecoder.BLOCK_LENGTH,
                OutputDecoder.SCHEMA_VERSION).outputSeq();
            player.onOutput(frame, MusterArenaClient.ENVELOPE_BYTES, frame.capacity(), System.nanoTime());
        }

        private boolean sendNumbered(final DirectBuffer input)
        {
            final int at = connection.claim(MessageHeaderEncoder.ENCODED_LENGTH + InputEncoder.BLOCK_LENGTH +
                InputEncoder.payloadHeaderLength() + input.capacity());
            if (at >= 0)
            {
                inputEncoder.wrapAndApplyHeader(connection.buffer(), at, header).instanceId(1).inputSeq(++inputSeq)
                    .ackedOutputSeq(outputSeq).ackedStateSeq(0).eventSeq(0).putPayload(input, 0, input.capacity());
            }
            return at >= 0;
        }

        /** Takes the same steps as a {@link TypedArenaSeat}. */
        private boolean sendMeadowMove()
        {
            final int at = connection.claim(MEADOW_MOVE.length);
            if (at >= 0)
            {
                connection.buffer().putBytes(at, MEADOW_MOVE);
                connection.buffer().putByte(at + DX_OFFSET, (byte)random.nextInt(-1, 2));
                connection.buffer().putByte(at + DY_OFFSET, (byte)random.nextInt(-1, 2));
            }
            return at >= 0;
        }

        private boolean send(final DirectBuffer input)
        {
            final int at = connection.claim(PREFIX_BYTES + input.capacity());
            if (at >= 0)
            {
                connection.buffer().putByte(at, ROOM_DATA_BYTES);
                connection.buffer().putByte(at + 1, MESSAGE_TYPE);
                connection.buffer().putBytes(at + PREFIX_BYTES, input, 0, input.capacity());
            }
            return at >= 0;
        }

        @Override
        public void onLost(final RefusalCode code, final String sentence)
        {
            throw new CodedException(ErrorCode.LOAD_ENDED, "a player lost its connection: " + sentence);
        }
    }
}
