package io.muster.node.thread;

import org.agrona.CloseHelper;
import org.agrona.collections.Int2ObjectHashMap;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * The sockets of the media driver, on which its thread sleeps until a datagram arrives. The driver itself reads the
 * datagram in the next duty cycle. Only {@link #end} may be called by other threads.
 */
final class DriverSockets implements Pause, AutoCloseable
{
    private static final Consumer<SelectionKey> LEAVE_TO_DRIVER =
        (key) -> ((SocketReadiness)key.attachment()).onSelected();

    /** Duty cycles after a sleep that need no further look at the sockets: receive, handle, and find nothing. */
    private static final int CYCLES_PER_SLEEP = 4;

    private static final long SLEEP_MIN_NS = TimeUnit.MILLISECONDS.toNanos(1);

    /** Of the thread that sleeps on these sockets. */
    final SleepLimit sleepLimit;
    /** See {@link NodeThreads#isPortClosed}. Any thread may read it. */
    final Set<String> closedPorts = ConcurrentHashMap.newKeySet();

    private final Selector selector;
    private final Int2ObjectHashMap<AtomicBoolean> flagByStream = new Int2ObjectHashMap<>();
    private final List<HoldingEndpoint> endpoints = new ArrayList<>();
    private final IdleSlots seconds = new IdleSlots(2);
    private AtomicBoolean fannedOut = new AtomicBoolean();
    private int deferredStreamId;
    private LongSupplier deferNs = () -> 0;

    /** The socket that has received the deferred stream, or null. */
    private SocketReadiness deferred;
    private boolean hasMessage;
    private int cyclesLeft;

    DriverSockets(final SleepLimit sleepLimit)
    {
        this.sleepLimit = sleepLimit;
        try
        {
            selector = Selector.open();
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    /** Adds a socket, which is removed some time after it was closed. */
    SocketReadiness add(final DatagramChannel channel)
    {
        try
        {
            return new SocketReadiness(channel.register(selector, SelectionKey.OP_READ));
        }
        catch (final ClosedChannelException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    /** Finds the sockets with datagrams, unless a sleep has just done so. Called before each cycle of the driver. */
    void poll()
    {
        if (cyclesLeft > 0)
        {
            cyclesLeft--;
        }
        else
        {
            selectNow();
        }
    }

    void addHolding(final HoldingEndpoint endpoint)
    {
        endpoints.add(endpoint);
    }

    void removeHolding(final HoldingEndpoint endpoint)
    {
        endpoints.remove(endpoint);
    }

    /** Sends the held frames of all endpoints if a second has begun. Called after each cycle of the driver. */
    void sendHeld(final long nowNs)
    {
        if (seconds.hasBegun(nowNs))
        {
            for (int i = 0; i < endpoints.size(); i++)
            {
                endpoints.get(i).sendHeld();
            }
        }
    }

    /** Removes closed sockets at once. Their ports are not free before. */
    void removeClosed()
    {
        selectNow();
    }

    private void selectNow()
    {
        try
        {
            if (selector.isOpen())
            {
                selector.selectNow(LEAVE_TO_DRIVER);
            }
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    void flagReceived(final int streamId, final AtomicBoolean flag)
    {
        flagByStream.put(streamId, flag);
    }

    void flagFannedOut(final AtomicBoolean flag)
    {
        fannedOut = flag;
    }

    void deferReceiving(final int streamId, final LongSupplier newDeferNs)
    {
        deferredStreamId = streamId;
        deferNs = newDeferNs;
    }

    /** Records that the driver has stored a message, not only a heartbeat of Aeron. */
    void onMessage(final int streamId, final SocketReadiness socket)
    {
        if (streamId == deferredStreamId)
        {
            deferred = socket;
        }
        hasMessage = true;
        sleepLimit.onMessage();
        final AtomicBoolean flag = flagByStream.get(streamId);
        if (flag != null)
        {
            flag.set(true);
        }
    }

    /** Records that the driver has sent a message to several receivers. */
    void onFannedOut()
    {
        hasMessage = true;
        fannedOut.set(true);
    }

    /** Returns true if there was a message since the last call. */
    boolean takeMessage()
    {
        final boolean result = hasMessage;
        hasMessage = false;
        return result;
    }

    /** Sleeps for whole milliseconds, at least one. */
    @Override
    public void await(final long maxNs)
    {
        final long deferredNs = deferred == null ? 0 : deferNs.getAsLong();
        if (deferredNs < SLEEP_MIN_NS)
        {
            select(maxNs);
        }
        else
        {
            deferred.mute();
            select(Math.min(maxNs, deferredNs));
            deferred.unmute();
        }
    }

    private void select(final long maxNs)
    {
        try
        {
            selector.select(LEAVE_TO_DRIVER, TimeUnit.NANOSECONDS.toMillis(Math.max(SLEEP_MIN_NS, maxNs)));
            cyclesLeft = CYCLES_PER_SLEEP;
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    @Override
    public void end()
    {
        selector.wakeup();
    }

    /** Called after the driver was closed. Frees the ports of its last sockets. */
    @Override
    public void close()
    {
        CloseHelper.close(selector);
    }
}
