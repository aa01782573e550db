package io.muster.benchmarks.play;

import io.muster.codecs.CaptureWay;
import io.muster.codecs.InputDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.OutputEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.samples.ArenaStateEncoder;
import io.muster.node.capture.CaptureRing;
import io.muster.node.limit.RateLimit;
import io.muster.session.frame.FrameCheck;
import org.agrona.collections.IntArrayQueue;
import org.agrona.concurrent.UnsafeBuffer;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.SocketChannel;

/** One connection of a {@link LoopServer}, with the avatar of its player. Any fault of a player ends the server. */
final class LoopSeat
{
    static final byte FINAL_BINARY = (byte)0x82;

    /** An input is a short frame of WebSocket: two bytes, the mask and the message. */
    private static final int MASK_OFFSET = 2;
    private static final int MESSAGE_OFFSET = 6;
    private static final int LENGTH_BITS = 0x7F;
    private static final int RECEIVED_BYTES_MAX = 2_048;
    private static final int MOVE_OFFSET = MessageHeaderDecoder.ENCODED_LENGTH + InputDecoder.BLOCK_LENGTH +
        InputDecoder.payloadHeaderLength() + MessageHeaderDecoder.ENCODED_LENGTH;
    private static final RateLimit RATE = RateLimit.perSecond(1_000);

    /** Only the loop reads, so all seats share these. */
    private static final FrameCheck CHECK = new FrameCheck();
    private static final InputDecoder INPUT = new InputDecoder();
    private static final UnsafeBuffer MESSAGE = new UnsafeBuffer(new byte[LENGTH_BITS]);

    private final ByteBuffer received = ByteBuffer.allocateDirect(RECEIVED_BYTES_MAX);
    /** The times at which the token buckets for reads, frames and inputs are full, as in a session node. */
    private final long[] fullNs = { System.nanoTime(), System.nanoTime(), System.nanoTime() };
    private final IntArrayQueue waitingMoves = new IntArrayQueue(Integer.MIN_VALUE);
    private final PlayServer server;
    private final SocketChannel socket;
    private final CaptureRing capture;
    private final long firstTick;

    private long inputSeq;
    private long outputSeq;
    private long ackedOutputSeq;
    private long moves;
    private int x;
    private int y;

    LoopSeat(final PlayServer server, final SocketChannel socket, final CaptureRing capture, final long firstTick)
    {
        this.server = server;
        this.socket = socket;
        this.capture = capture;
        this.firstTick = firstTick;
    }

    void read()
    {
        try
        {
            socket.read(received);
        }
        catch (final IOException ex)
        {
            System.exit(1);
        }
        int at = 0;
        while (at + MESSAGE_OFFSET <= received.position() && at + MESSAGE_OFFSET + lengthAt(at) <= received.position())
        {
            final int length = lengthAt(at);
            for (int i = 0; i < length; i++)
            {
                MESSAGE.putByte(
                    i, (byte)(received.get(at + MESSAGE_OFFSET + i) ^ received.get(at + MASK_OFFSET + (i & 3))));
            }
            onInput(length);
            at += MESSAGE_OFFSET + length;
        }
        received.flip().position(at).compact();
    }

    private int lengthAt(final int frameOffset)
    {
        return received.get(frameOffset + 1) & LENGTH_BITS;
    }

    private void onInput(final int length)
    {
        if (server.has(PlayServer.CHECKED))
        {
            require(CHECK.check(MESSAGE, 0, length) == RefusalCode.NONE);
            final long nowNs = System.nanoTime();
            for (int i = 0; i < fullNs.length; i++)
            {
                require(RATE.admits(fullNs[i], nowNs));
                fullNs[i] = RATE.take(fullNs[i], nowNs);
            }
        }
        if (server.has(PlayServer.NUMBERED))
        {
            INPUT.wrap(MESSAGE, MessageHeaderDecoder.ENCODED_LENGTH, InputDecoder.BLOCK_LENGTH,
                InputDecoder.SCHEMA_VERSION);
            require(INPUT.inputSeq() == ++inputSeq && INPUT.ackedOutputSeq() <= outputSeq);
            ackedOutputSeq = INPUT.ackedOutputSeq();
        }
        final int at = capture.claim(CaptureWay.FROM_PLAYER, 1, 1, length);
        if (at > 0)
        {
            capture.buffer().putBytes(at, MESSAGE, 0, length);
            capture.commit();
        }
        waitingMoves.addInt(MESSAGE.getShort(MOVE_OFFSET, ByteOrder.LITTLE_ENDIAN));
    }

    private static void require(final boolean holds)
    {
        if (!holds)
        {
            System.err.println("a player has sent an input that is not valid");
            System.exit(1);
        }
    }

    void tick(final ArenaStateEncoder.AvatarsEncoder avatar)
    {
        for (; !waitingMoves.isEmpty(); moves++)
        {
            final int move = waitingMoves.pollInt();
            x += (byte)move;
            y += move >> Byte.SIZE;
        }
        avatar.moves(moves).x(x).y(y);
    }

    /** Returns the tick of the last output that the player has acknowledged. */
    long ackedTick()
    {
        return firstTick + ackedOutputSeq;
    }

    /** @param output the message in the frame, which gets the numbers of this seat. */
    void write(final OutputEncoder output, final ByteBuffer frame)
    {
        if (server.has(PlayServer.NUMBERED))
        {
            output.outputSeq(++outputSeq).ackedInputSeq(inputSeq);
        }
        try
        {
            socket.write(frame);
        }
        catch (final IOException ex)
        {
            System.exit(1);
        }
    }
}
