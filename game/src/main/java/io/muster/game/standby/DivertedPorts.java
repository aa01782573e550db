package io.muster.game.standby;

import io.muster.game.instance.InstanceCounters;
import io.muster.game.instance.InstanceHost;
import io.muster.game.instance.MasterPublisher;
import io.muster.game.instance.PlayPublisher;
import io.muster.game.instance.RoomWait;
import io.muster.game.journal.Journal;
import io.muster.game.stream.EventRecorder;
import io.muster.node.status.Counters;
import org.agrona.BufferUtil;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.MessageHandler;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.ringbuffer.OneToOneRingBuffer;
import org.agrona.concurrent.ringbuffer.RingBuffer;
import org.agrona.concurrent.ringbuffer.RingBufferDescriptor;

/** Receivers for instances whose output must not leave the node at once. The caller drains them after each use. */
final class DivertedPorts
{
    private static final int HELD_RING_BYTES = 1 << 20;
    private static final int MUTED_RING_BYTES = 1 << 16;
    private static final int SPILL_HEADER_BYTES = 2 * Integer.BYTES;

    final InstanceHost.Ports ports;

    private final RingBuffer ring;
    /** The earlier messages of a tick that is too large for the ring, each after its length and type. */
    private final MutableDirectBuffer spilled = new ExpandableArrayBuffer();
    private final MessageHandler spill = this::spill;
    private int spilledBytes;

    private DivertedPorts(final RingBuffer ring, final InstanceHost.Ports ports)
    {
        this.ring = ring;
        this.ports = ports;
        ports.master().incarnation(HeldOutput.COMMAND);
        ports.players().waitWith(new RoomWait(() -> 0, () -> ring.read(spill)));
    }

    /** Returns the ports of primaries, which pass packets, commands and events to {@link #drain}. */
    static DivertedPorts held(final InstanceHost host)
    {
        final RingBuffer ring = ring(HELD_RING_BYTES);
        return new DivertedPorts(ring, new InstanceHost.Ports(
            new MasterPublisher(ring), host.players().divertedTo(ring), host.journal(),
            host.events().holdingIn(ring, HeldOutput.EVENT), host.counters(), host.failures()));
    }

    /** Returns the ports of standbys, which pass only commands to {@link #drain}. They count and report nothing. */
    static DivertedPorts muted(final InstanceHost host)
    {
        final RingBuffer ring = ring(MUTED_RING_BYTES);
        final InstanceCounters unread = new InstanceCounters(new Counters());
        return new DivertedPorts(ring, new InstanceHost.Ports(new MasterPublisher(ring), PlayPublisher.muted(unread),
            Journal.off(), EventRecorder.OFF, unread, (failure) -> {}));
    }

    /** Passes each message to a handler, with the id of its session node or a type of {@link HeldOutput}. */
    void drain(final MessageHandler handler)
    {
        for (int at = 0; at < spilledBytes; at += SPILL_HEADER_BYTES + spilled.getInt(at))
        {
            handler.onMessage(spilled.getInt(at + Integer.BYTES), spilled, at + SPILL_HEADER_BYTES, spilled.getInt(at));
        }
        spilledBytes = 0;
        while (!ports.master().sendWaiting() || ring.size() > 0)
        {
            ring.read(handler);
        }
    }

    private void spill(final int typeId, final MutableDirectBuffer buffer, final int index, final int length)
    {
        spilled.putInt(spilledBytes, length);
        spilled.putInt(spilledBytes + Integer.BYTES, typeId);
        spilled.putBytes(spilledBytes + SPILL_HEADER_BYTES, buffer, index, length);
        spilledBytes += SPILL_HEADER_BYTES + length;
    }

    private static RingBuffer ring(final int bytes)
    {
        return new OneToOneRingBuffer(new UnsafeBuffer(
            BufferUtil.allocateDirectAligned(bytes + RingBufferDescriptor.TRAILER_LENGTH, Long.BYTES)));
    }
}
