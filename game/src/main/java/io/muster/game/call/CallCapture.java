package io.muster.game.call;

import io.muster.codecs.CaptureWay;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.PacketPartEncoder;
import io.muster.codecs.world.StoreLimits;
import io.muster.node.capture.CaptureRing;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayDeque;
import java.util.Queue;

/**
 * Captures the messages of runs. A run may be larger than the whole ring, so a long message is captured as the parts of
 * a long packet, which wait for room. Owned by the game agent's thread.
 */
public final class CallCapture
{
    /** Beyond it nothing waits for room, so the ring drops and counts the oldest messages. */
    private static final int WAITING_BYTES_MAX = 16 << 20;
    private static final int PART_HEAD_BYTES =
        MessageHeaderEncoder.ENCODED_LENGTH + PacketPartEncoder.BLOCK_LENGTH + PacketPartEncoder.partHeaderLength();

    private final Queue<Waiting> waiting = new ArrayDeque<>();
    private final CaptureRing ring;

    private int waitingBytes;
    private long packets;

    private record Waiting(long callId, byte[] message)
    {
    }

    public CallCapture(final CaptureRing ring)
    {
        this.ring = ring;
    }

    /** Takes a RunCall or a CallRan for the next {@link #poll}. */
    public void add(final long callId, final byte[] message)
    {
        if (!ring.isEnabled())
        {
            return;
        }
        if (message.length <= ring.messageBytesMax())
        {
            queue(callId, message);
            return;
        }
        final int partBytes = Math.min(StoreLimits.DOCUMENT_BYTES_MAX, ring.messageBytesMax() - PART_HEAD_BYTES);
        packets++;
        for (int start = 0; start < message.length; start += partBytes)
        {
            final int length = Math.min(partBytes, message.length - start);
            final byte[] part = new byte[PART_HEAD_BYTES + length];
            new PacketPartEncoder().wrapAndApplyHeader(new UnsafeBuffer(part), 0, new MessageHeaderEncoder())
                .packetId(callId + packets).totalBytes(message.length).start(start).putPart(message, start, length);
            queue(callId, part);
        }
    }

    private void queue(final long callId, final byte[] message)
    {
        waiting.add(new Waiting(callId, message));
        waitingBytes += message.length;
    }

    /** Copies messages into the ring while it has room. @return work done. */
    public int poll()
    {
        int work = 0;
        while (!waiting.isEmpty() && (ring.hasRoom(waiting.peek().message.length) || waitingBytes > WAITING_BYTES_MAX))
        {
            final Waiting next = waiting.remove();
            waitingBytes -= next.message.length;
            ring.beginBatch();
            final int index = ring.claim(CaptureWay.CALL, next.callId, 0, next.message.length);
            if (index > 0)
            {
                ring.buffer().putBytes(index, next.message);
                ring.commit();
            }
            work++;
        }
        return work;
    }
}
