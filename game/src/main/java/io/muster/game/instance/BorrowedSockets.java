package io.muster.game.instance;

import io.muster.node.play.Delivery;
import io.muster.node.play.LocalPeers;
import io.muster.node.play.SocketLender;
import org.agrona.DirectBuffer;
import org.agrona.collections.LongArrayQueue;
import org.agrona.concurrent.MessageHandler;

import java.util.concurrent.TimeUnit;

/**
 * The sockets that a worker borrows from the session node of its process. The worker reads the sockets of an instance
 * just before its tick, and the tick writes to them. Between slow ticks it reads them again, since a request of a
 * player waits in its socket too. Owned by the thread of the worker.
 */
public final class BorrowedSockets
{
    /** The session node lends no socket to a slower game. */
    private static final long TICK_NS_MAX = TimeUnit.MILLISECONDS.toNanos(125);

    private final SeatPackets packets = new SeatPackets();
    private final MessageHandler apply = this::apply;
    /** For each instance that must be read before its next tick: the time of its last read, its id, its next tick. */
    private final LongArrayQueue waiting = new LongArrayQueue();
    private final InstanceRegistry instances;
    private LocalPeers local = new LocalPeers();
    /** Null until the session node lends. */
    private SocketLender lender;
    private Instance reading;
    private long readNs;
    /**
     * Keeps the compiler from dropping the loads before the reads. Between two ticks the objects of a seat leave the
     * cache. The processor fetches those of many seats at the same time, but not across a system call.
     */
    private long preloaded;

    BorrowedSockets(final InstanceRegistry instances)
    {
        this.instances = instances;
    }

    /** Borrows from a session node in this process. Called before the start. */
    public void join(final LocalPeers newLocal)
    {
        local = newLocal;
    }

    /** True while the session node lends. */
    public boolean isBorrowing()
    {
        return lender != null && lender.isLending();
    }

    /** True if the process has a session node, which lends once it is busy. */
    boolean mayBorrow()
    {
        return local.sessionNodeId() != 0;
    }

    boolean isBorrowingFrom(final int nodeId)
    {
        return lender != null && nodeId == local.sessionNodeId();
    }

    /** Reads the sockets of an instance, which may end it. */
    void readBeforeTick(final Instance instance, final long nowNs)
    {
        lender = lender == null ? local.newLenderOrNull() : lender;
        if (lender != null)
        {
            read(instance, nowNs + TimeUnit.SECONDS.toNanos(1) / instance.type().ticksPerSecond(), nowNs);
        }
    }

    /**
     * Reads the sockets that cannot wait for the next ticks of the worker.
     *
     * @param wakeNs the time of those ticks.
     */
    public void readBetweenTicks(final long wakeNs, final long nowNs)
    {
        while (!waiting.isEmpty() && isDue(waiting.peekLong(), wakeNs, nowNs))
        {
            waiting.pollLong();
            final Instance instance = instances.byId(waiting.pollLong());
            final long tickNs = waiting.pollLong();
            if (instance != null && tickNs - nowNs > 0)
            {
                read(instance, tickNs, nowNs);
                if (instance.isClosed())
                {
                    instances.remove(instance);
                }
            }
        }
    }

    /** A read that the worker would have to wake for may come early, but not much earlier than halfway. */
    private boolean isDue(final long lastNs, final long wakeNs, final long nowNs)
    {
        final long unreadNsMax = lender.unreadNsMax();
        return nowNs - lastNs >= (wakeNs - lastNs > unreadNsMax ? unreadNsMax * 3 / 7 : unreadNsMax);
    }

    /** Returns the time until {@link #readBetweenTicks} is due. Reads that need a wake-up are spaced evenly. */
    public long untilReadNs(final long wakeNs, final long nowNs)
    {
        if (waiting.isEmpty())
        {
            return Long.MAX_VALUE;
        }
        final long lastNs = waiting.peekLong();
        final long pauses = Math.ceilDiv(wakeNs - lastNs, lender.unreadNsMax());
        return lastNs + (pauses > 1 ? (wakeNs - lastNs) / pauses : lender.unreadNsMax()) - nowNs;
    }

    private void read(final Instance instance, final long tickNs, final long nowNs)
    {
        reading = instance;
        readNs = nowNs;
        final int nodeId = local.sessionNodeId();
        final boolean expectsOffers = lender.isLending() && tickNs - nowNs <= TICK_NS_MAX;
        boolean isAwaited = false;
        for (int i = 0; i < instance.seats.places(); i++)
        {
            preloaded += instance.seats.at(i).preload();
        }
        for (int i = 0; i < instance.seats.places(); i++)
        {
            final Seat seat = instance.seats.at(i);
            if (seat.nodeId == nodeId)
            {
                read(seat);
                isAwaited |= seat.socket != null || expectsOffers;
            }
        }
        reading = null;
        lender.endBatch();
        if (isAwaited && tickNs - nowNs > lender.unreadNsMax())
        {
            waiting.addLong(nowNs);
            waiting.addLong(instance.id());
            waiting.addLong(tickNs);
        }
    }

    /** The session node may have taken the socket back and offered it again since the last read. */
    private void read(final Seat seat)
    {
        if (seat.socket != null && seat.socket.read(apply, readNs))
        {
            return;
        }
        seat.socket = seat.isTaken() ? lender.take(reading.id(), seat.userId) : null;
        if (seat.socket != null && !(seat.socket.continues(seat.attachment, seat.queuedInputSeq, seat.sentMark) &&
            seat.socket.read(apply, readNs)))
        {
            seat.giveSocketBack();
        }
    }

    private void apply(final int type, final DirectBuffer packet, final int offset, final int length)
    {
        if (!reading.isGone())
        {
            packets.apply(reading, local.sessionNodeId(), packet, offset, length, readNs);
        }
    }

    /** Adds a delivery to the next write of a seat's socket. Returns false if the seat has no socket. */
    boolean send(final Seat seat, final Delivery delivery)
    {
        if (seat.socket != null && !seat.socket.send(delivery))
        {
            seat.socket = null;
        }
        return seat.socket != null;
    }

    /** Completes the writes of an instance, or those outside of ticks. */
    public void flush()
    {
        if (lender != null)
        {
            lender.endBatch();
        }
    }

    Seats seatsOrNull(final long instanceId)
    {
        final Instance instance = instances.byId(instanceId);
        return instance == null ? null : instance.seats;
    }
}
