package io.muster.node.link;

import io.aeron.Aeron;
import io.aeron.FragmentAssembler;
import io.aeron.Subscription;
import io.aeron.logbuffer.Header;
import io.muster.codecs.CaptureWay;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.StreamIds;
import io.muster.node.capture.CaptureRing;
import io.muster.node.status.Counters;
import io.muster.node.thread.IdleSlots;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.NanoClock;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * The node's end of the link over Aeron Cluster. Sends commands to the cluster's ingress, and receives events at the
 * node's event endpoint. {@link LinkProtocol} contains the protocol; this class does the I/O. Owned by one agent's
 * thread.
 */
public final class MasterLink implements AutoCloseable
{
    /** Maximum length of a command, header included. */
    public static final int COMMAND_BYTES_MAX = LinkProtocol.COMMAND_BYTES_MAX;

    private static final int FRAGMENT_LIMIT = 64;
    private static final long CLOSE_PARK_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private final LinkSettings settings;
    private final NanoClock clock;
    private final CaptureRing capture;
    private final LinkProtocol link;
    private final IngressSession session;
    private final Subscription events;
    private final IdleSlots slots = new IdleSlots(1);
    private final FragmentAssembler onEvents = new FragmentAssembler(this::onEventBatch);
    private long nowNs;

    /**
     * Binds the event endpoint of the registration.
     *
     * @param counters registry for the counters of the link.
     * @param capture  records all messages between the node and the master's log.
     */
    public MasterLink(
        final LinkSettings settings,
        final Aeron aeron,
        final NodeRegistration registration,
        final LinkListener listener,
        final Counters counters,
        final CaptureRing capture)
    {
        this.settings = settings;
        this.capture = capture;
        settings.members.keepAddressesFresh();
        clock = aeron.context().nanoClock();
        final LinkCounters linkCounters = new LinkCounters(counters);
        link = new LinkProtocol(settings, registration, listener, linkCounters, aeron.context().epochClock().time());
        session = new IngressSession(settings, aeron, link, linkCounters, capture);
        events = aeron.addSubscription("aeron:udp?endpoint=" + registration.eventEndpoint(), StreamIds.EVENTS);
    }

    /**
     * Runs one duty cycle: polls the cluster session, then events, then sends commands and heartbeats. In this order
     * the batches that are sent acknowledge the events just received.
     *
     * @return work done.
     */
    public int poll(final long newNowNs)
    {
        nowNs = newNowNs;
        final int received = session.poll(nowNs) + events.poll(onEvents, FRAGMENT_LIMIT);
        if (slots.hasBegun(nowNs))
        {
            // This is no work, so the node may rest. Heartbeats that are needed between two slots keep it awake.
            link.heartbeatEarly(nowNs, session, IdleSlots.SLOT_NS);
        }
        return received + link.poll(nowNs, session);
    }

    /**
     * Appends a command, message header first, to the window.
     *
     * @return false if the window is full or the node is not registered; retry it first in the next cycle.
     * @throws IllegalArgumentException if the command is longer than {@link #COMMAND_BYTES_MAX}.
     */
    public boolean send(final DirectBuffer buffer, final int offset, final int length)
    {
        return link.send(buffer, offset, length);
    }

    /**
     * Returns the highest log position seen in events. Queries with this position see everything this node has seen.
     */
    public long position()
    {
        return link.position();
    }

    /** True if this incarnation is registered. */
    public boolean isRegistered()
    {
        return link.isRegistered();
    }

    /** Returns the protocol, for a game node that saves its games. */
    public LinkProtocol protocol()
    {
        return link;
    }

    /** Returns the reason for the end of the last incarnation, or {@code NONE}. */
    public RefusalCode lastRefusal()
    {
        return link.lastRefusal();
    }

    /** Deregisters the node, waits up to {@code link.closeTimeout} for the reply of the master, and closes. */
    @Override
    public void close()
    {
        link.deregister();
        final long deadlineNs = clock.nanoTime() + settings.closeTimeoutNs;
        while (!link.isDeregistered() && clock.nanoTime() - deadlineNs < 0)
        {
            if (poll(clock.nanoTime()) == 0)
            {
                LockSupport.parkNanos(CLOSE_PARK_NS);
            }
        }
        CloseHelper.quietCloseAll(session, events);
    }

    private void onEventBatch(final DirectBuffer buffer, final int offset, final int length, final Header header)
    {
        capture.captureMessage(CaptureWay.FROM_MASTER, buffer, offset, length);
        link.onEventBatch(nowNs, buffer, offset, length);
        capture.logPosition(link.position());
    }
}
