package io.muster.failover.simulation.node;

import io.muster.codecs.datagram.DatagramFormat;
import io.muster.codecs.datagram.DatagramPath;
import io.muster.codecs.datagram.PathEnd;
import io.muster.failover.simulation.runtime.SimulationScheduler;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.function.Consumer;

/** One end of a connection with datagrams, with the real {@link DatagramPath}. */
final class SimulatedPathEnd implements PathEnd
{
    private static final long POLL_NS = 20_000_000L;

    SimulatedPathEnd peer;

    private final SimulationScheduler schedule;
    private final DatagramNetwork network;
    private final long latencyNs;
    private final Consumer<DirectBuffer> receiver;
    private final DatagramPath path;
    private boolean isOpen = true;

    SimulatedPathEnd(
        final SimulationScheduler schedule, final DatagramNetwork network, final long latencyNs,
        final Consumer<DirectBuffer> receiver)
    {
        this.schedule = schedule;
        this.network = network;
        this.latencyNs = latencyNs;
        this.receiver = receiver;
        path = new DatagramPath(this, new UnsafeBuffer(new byte[DatagramFormat.BODY_BYTES_MAX]), schedule.nowNs());
        schedule.schedule(latencyNs, this::tick);
    }

    void send(final DirectBuffer buffer, final int offset, final int length)
    {
        path.send(buffer, offset, length, schedule.nowNs());
        schedule.schedule(0, this::poll);
    }

    /** Stops this end. The peer gets all that was sent, and then learns of the end. */
    void closeInOrder(final Runnable arrival)
    {
        path.secure();
        close();
        schedule.schedule(latencyNs, arrival);
    }

    void close()
    {
        isOpen = false;
    }

    private void tick()
    {
        if (isOpen)
        {
            poll();
            schedule.schedule(POLL_NS, this::tick);
        }
    }

    private void poll()
    {
        if (isOpen)
        {
            path.poll(schedule.nowNs());
        }
    }

    @Override
    public void write(final DirectBuffer buffer, final int offset, final int length)
    {
        final DirectBuffer frame = SimulatedNode.copyOf(buffer, offset, length);
        schedule.schedule(latencyNs, () ->
        {
            if (peer.isOpen && peer.path.onRead(schedule.nowNs()))
            {
                peer.receiver.accept(frame);
            }
        });
    }

    @Override
    public void writeNumbering(final long next, final int lastPacket)
    {
        schedule.schedule(latencyNs, () -> peer.path.onNumbering(next, lastPacket));
    }

    @Override
    public void transmit(final DirectBuffer body, final int length)
    {
        final DirectBuffer copy = SimulatedNode.copyOf(body, 0, length);
        network.carry(() ->
        {
            if (peer.isOpen &&
                peer.path.onDatagram(copy, 0, length, schedule.nowNs()) == DatagramPath.Verdict.MALFORMED)
            {
                throw new IllegalStateException("a path has refused a datagram of its peer");
            }
            peer.poll();
        });
    }

    @Override
    public boolean receive(final DirectBuffer buffer, final int offset, final int length)
    {
        network.messages++;
        receiver.accept(SimulatedNode.copyOf(buffer, offset, length));
        return isOpen;
    }
}
