package io.muster.benchmarks.play;

import io.muster.codecs.CaptureWay;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.OutputEncoder;
import io.muster.codecs.samples.ArenaStateEncoder;
import io.muster.node.capture.CaptureRing;
import org.agrona.ExpandableRingBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;

/** An arena of a {@link LoopServer}, whose round never ends. A broadcast is encoded, kept and captured once. */
final class LoopRoom
{
    private static final int FRAME_BYTES_MAX = 512;
    /** A frame of WebSocket with 126 bytes or more has this header, and a shorter frame half of it. */
    private static final int FRAME_HEADER_BYTES = 4;
    private static final int LENGTH_OF_16_BITS = 126;
    private static final int STATE_OFFSET = FRAME_HEADER_BYTES + MusterArenaClient.ENVELOPE_BYTES;
    private static final int KEPT_BYTES_MAX = 1 << 20;

    private final List<LoopSeat> seats = new ArrayList<>();
    private final ByteBuffer frame = ByteBuffer.allocateDirect(FRAME_BYTES_MAX);
    private final UnsafeBuffer buffer = new UnsafeBuffer(frame);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final ArenaStateEncoder state = new ArenaStateEncoder();
    private final OutputEncoder output = new OutputEncoder();
    /** The broadcasts that a seat has not acknowledged, each with its length. */
    private final ExpandableRingBuffer kept = new ExpandableRingBuffer(0, KEPT_BYTES_MAX, true);
    private final ExpandableRingBuffer.MessageConsumer discard = (bytes, offset, length, headOffset) -> true;
    private final PlayServer server;
    private final CaptureRing capture;

    private long tick;
    private long discardedTick;

    LoopRoom(final PlayServer server, final CaptureRing capture)
    {
        this.server = server;
        this.capture = capture;
    }

    LoopSeat add(final SocketChannel socket)
    {
        seats.add(new LoopSeat(server, socket, capture, tick));
        return seats.get(seats.size() - 1);
    }

    void read()
    {
        seats.forEach(LoopSeat::read);
    }

    void tick()
    {
        final ArenaStateEncoder.AvatarsEncoder avatars =
            state.wrap(buffer, STATE_OFFSET + MessageHeaderEncoder.ENCODED_LENGTH).ticksLeft(1)
                .avatarsCount(seats.size());
        long ackedTick = tick++;
        for (int i = 0; i < seats.size(); i++)
        {
            seats.get(i).tick(avatars.next().seat((short)i));
            ackedTick = Math.min(ackedTick, seats.get(i).ackedTick());
        }
        final int length = state.limit() - STATE_OFFSET;
        output.wrapAndApplyHeader(buffer, FRAME_HEADER_BYTES, header).instanceId(1).tick(tick)
            .putPayload(buffer, STATE_OFFSET, length);
        if (server.has(PlayServer.KEPT))
        {
            discardedTick = discard(ackedTick);
            if (!kept.append(buffer, STATE_OFFSET, length))
            {
                throw new IllegalStateException("a player acknowledges no output");
            }
        }
        if (server.has(PlayServer.CAPTURED))
        {
            capture.captureMessage(CaptureWay.JOURNAL, buffer, STATE_OFFSET, length);
        }
    }

    private long discard(final long ackedTick)
    {
        kept.consume(discard, (int)(ackedTick - discardedTick));
        return ackedTick;
    }

    void write()
    {
        final int length = state.limit() - FRAME_HEADER_BYTES;
        final int start = length < LENGTH_OF_16_BITS ? FRAME_HEADER_BYTES / 2 : 0;
        frame.clear().put(1, (byte)LENGTH_OF_16_BITS).putShort(2, (short)length).put(start, LoopSeat.FINAL_BINARY);
        for (int i = 0; i < seats.size(); i++)
        {
            seats.get(i).write(output, frame.limit(state.limit()).position(start));
        }
    }
}
