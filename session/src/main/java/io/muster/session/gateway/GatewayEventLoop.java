package io.muster.session.gateway;

import io.muster.codecs.RefusalCode;
import io.muster.session.datagram.DatagramPort;
import io.muster.session.frame.BatchClock;
import io.muster.session.frame.PlayFrames;
import io.muster.session.loan.LoanTerms;
import io.muster.session.loan.SocketLoans;
import io.muster.session.overload.LoopLateness;
import io.muster.session.ring.EventLoopWaker;
import io.muster.session.ring.OutboundListener;
import io.muster.session.ring.OutboundRing;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.util.concurrent.EventExecutor;
import org.agrona.DirectBuffer;

import java.net.InetAddress;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * One event loop of the gateway. Handles the events of its channels, messages of the agent, and deadlines. Only the
 * thread of the event loop uses it.
 */
final class GatewayEventLoop implements OutboundListener
{
    /** More than the default ring holds. Copying a message costs little beside a write. */
    private static final int DRAIN_MAX = 1 << 16;
    /** A browser opens connections in advance. One without a request, or a read, for this time gives way. */
    private static final long INACTIVE_NS = TimeUnit.SECONDS.toNanos(1);
    /** With fewer connections of its own, the loop checks all in one step, which saves most of its wake-ups. */
    private static final int UNLENT_SLOW_MAX = 256;

    private final Consumer<Connection> sweep = this::sweep;

    private final ReadBuffer readBuffer = new ReadBuffer();
    private final EventExecutor eventLoop;
    private final BatchClock clock;
    private final ConnectionTable connections;
    private final FrameFilter filter;
    private final ConnectionWriter writer;
    private final OutboundRing outbound;
    private final GatewayErrorHandler errors;
    private final EventLoopWaker waker;
    private DatagramOffers offers;
    private LoopLoans loans;
    private LoopLateness lateness;
    private Runnable wakeAgent;
    /** True while connections wait for the writes of the next pass. */
    private boolean isBehind;
    private long sweepDueNs;
    private int sweepSteps;
    private long sweepStepMs;
    /** True while the steps are long, since workers look after most connections. */
    private boolean isSweepSlow;
    /** Null while this loop has no connections. */
    private ScheduledFuture<?> sweeps;

    GatewayEventLoop(
        final EventExecutor eventLoop,
        final BatchClock clock,
        final ConnectionTable connections,
        final FrameFilter filter,
        final ConnectionWriter writer,
        final OutboundRing outbound,
        final GatewayErrorHandler errors)
    {
        this.eventLoop = eventLoop;
        this.clock = clock;
        this.connections = connections;
        this.filter = filter;
        this.writer = writer;
        this.outbound = outbound;
        this.errors = errors;
        final Runnable drain = this::drain;
        waker = new EventLoopWaker(eventLoop, () -> errors.attempt(drain));
    }

    /** Adds this loop to the datagrams, the loans, the watch for an overload and the agent, before any connection. */
    void join(
        final DatagramPort port,
        final SocketLoans<LentConnection> allLoans,
        final LoopLateness newLateness,
        final Runnable newWakeAgent)
    {
        loans = new LoopLoans(allLoans, eventLoop, clock, errors, this::flush);
        wakeAgent = newWakeAgent;
        lateness = newLateness;
        offers = new DatagramOffers(port.addLoop(eventLoop, clock, this::flush), writer, filter, loans);
    }

    /** Returns the executor that runs this loop. */
    EventExecutor executor()
    {
        return eventLoop;
    }

    /** Returns the object with which the agent wakes this loop. */
    EventLoopWaker wakeUp()
    {
        return waker;
    }

    /**
     * Adds a new channel, which begins its handshakes. Returns null if there is no slot for it.
     *
     * @param address of the player, or null if a proxy will name it: see {@link #identify}.
     */
    Connection connected(final Channel channel, final InetAddress address, final Framing framing)
    {
        clock.update();
        channel.config().setRecvByteBufAllocator(readBuffer);
        final Connection connection = connections.add(channel, address, framing);
        if (connection != null)
        {
            connection.activeNs = clock.nanoTime();
            filter.awaitHandshake(connection);
            startSweeps();
        }
        return connection;
    }

    /** Sets the address of the player that a trusted proxy has named. */
    void identify(final Connection connection, final InetAddress address)
    {
        connections.identify(connection, address);
    }

    /** Notes the progress of a connection of the site, and postpones its deadline. */
    void allow(final Connection connection, final long durationNs)
    {
        clock.update();
        connection.activeNs = clock.nanoTime();
        connection.deadlineNs = clock.nanoTime() + durationNs;
    }

    /** Handles an HTTP request. Returns false if the connection has given its place to another. */
    boolean onRequest(final Connection connection)
    {
        connection.isUnused = false;
        final boolean isKept = connections.endIdle(connection);
        if (isKept)
        {
            connections.readmit(connection);
        }
        return isKept;
    }

    /** The socket has accepted a part of a reply. Returns false if the connection has given its place to another. */
    boolean onPartSent(final Connection connection)
    {
        return connections.endIdle(connection);
    }

    /** The site has completed a reply, and the connection waits for its next request. */
    void onReplied(final Connection connection)
    {
        connections.beginIdle(connection, false);
    }

    /** Completes the handshakes; messages may be sent in both directions. */
    void opened(final Connection connection)
    {
        clock.update();
        connections.endIdle(connection); // A connection of the site may have stalled during its upgrade.
        connection.open(clock.nanoTime());
        filter.open(connection);
        if (!connection.isCounted || !writer.notifyOpened(connection))
        {
            writer.close(connection, RefusalCode.CONNECTIONS_FULL);
        }
    }

    /** Starts a batch: the bytes of one read from a socket. The clock is read once for all of them. */
    void onRead(final Connection connection, final int bytes)
    {
        clock.update();
        loans.hold(connection);
        filter.onRead(connection, bytes);
        loans.release(connection);
    }

    /** Receives a frame of any kind, before anything is done with it. */
    void onFrame(final Connection connection)
    {
        loans.hold(connection);
        filter.onFrame(connection);
        loans.release(connection);
    }

    /** Receives a complete message. Ignored during the handshakes and after Closing. */
    void onMessage(final Connection connection, final ByteBuf in, final int index, final int length, final int mask)
    {
        if (connection.isOpen && !connection.isClosing)
        {
            filter.onMessage(connection, in, index, length, mask);
        }
    }

    /** Writes all data that was appended since the last flush, or leaves that to the next pass. */
    void flush()
    {
        offers.loop().flush();
        if (!isBehind && !writer.flush())
        {
            isBehind = true;
            waker.wake();
        }
    }

    /** The socket has accepted all data of a connection. */
    void onDrained(final Connection connection)
    {
        connection.onDrained();
    }

    /** Returns the buffers of this loop to Netty's pool, after its thread has ended. */
    void freeBuffers()
    {
        readBuffer.free();
        connections.buffers.free();
    }

    /** Sends Closing, and closes the connection. */
    void close(final Connection connection, final RefusalCode code)
    {
        writer.close(connection, code);
    }

    /** The channel is closed. */
    void onChannelClosed(final Connection connection)
    {
        loans.takeBack(connection);
        if (connection.datagrams != null)
        {
            flush(); // The last inputs may be in datagrams that a worker has left.
        }
        connections.onChannelClosed(connection);
        writer.notifyClosed(connection);
        connections.free(connection);
    }

    /** Closes a connection on which an error occurred. */
    void onError(final Connection connection, final Throwable cause)
    {
        clock.update();
        loans.takeBack(connection);
        final RefusalCode code = errors.codeOf(cause);
        if (code == RefusalCode.NONE || !connection.isOpen)
        {
            connection.channel.close();
        }
        else
        {
            writer.close(connection, code);
        }
    }

    /**
     * Sets the periodic check of deadlines, idle connections, heartbeats and pauses. It runs while there are any
     * connections.
     *
     * @param stepMs   interval of the steps of the check.
     * @param stepsMax number of steps in which all connections are checked.
     */
    void start(final long stepMs, final int stepsMax)
    {
        sweepSteps = stepsMax;
        sweepStepMs = stepMs;
    }

    private void startSweeps()
    {
        if (sweeps == null && sweepStepMs > 0 && connections.count() > 0)
        {
            final Runnable sweepAll = this::sweepAll;
            expectSweep();
            sweeps = eventLoop.scheduleWithFixedDelay(
                () -> errors.attempt(sweepAll), stepMs(), stepMs(), TimeUnit.MILLISECONDS);
        }
    }

    private long stepMs()
    {
        return isSweepSlow ? sweepStepMs * sweepSteps : sweepStepMs;
    }

    @Override
    public void onFrame(final long connectionId, final DirectBuffer buffer, final int offset, final int length)
    {
        final Connection connection = reclaim(connectionId);
        if (connection != null)
        {
            connection.mark = PlayFrames.markOf(buffer, offset);
            writer.send(connection, buffer, offset, length);
            offers.onSent(connection, buffer, offset);
        }
    }

    @Override
    public void onClose(final long connectionId, final RefusalCode code, final DirectBuffer text)
    {
        final Connection connection = reclaim(connectionId);
        if (connection != null)
        {
            connection.isKnownToAgent = false; // The agent has removed it already.
            writer.close(connection, code, text);
        }
    }

    @Override
    public void onLend(final long connectionId, final LoanTerms terms)
    {
        final Connection connection = connections.open(connectionId);
        if (connection != null)
        {
            loans.ask(connection, terms);
        }
    }

    /** Returns an open connection that is not lent, or null if it is closed. */
    private Connection reclaim(final long connectionId)
    {
        final Connection connection = connections.open(connectionId);
        if (connection == null || connection.lent == null)
        {
            return connection;
        }
        loans.takeBack(connection);
        return connections.open(connectionId);
    }

    private void expectSweep()
    {
        clock.update();
        sweepDueNs = clock.nanoTime() + TimeUnit.MILLISECONDS.toNanos(stepMs());
    }

    private void sweepAll()
    {
        clock.update();
        lateness.onTimer(clock.nanoTime() - sweepDueNs, clock.nanoTime());
        connections.sweep(isSweepSlow ? 1 : sweepSteps, sweep);
        offers.loop().pollAll();
        flush();
        expectSweep();
        final boolean mayBeSlow = connections.count() - loans.count() < Math.min(loans.count(), UNLENT_SLOW_MAX) &&
            !offers.loop().hasPaths();
        if (connections.count() == 0 || isSweepSlow != mayBeSlow)
        {
            sweeps.cancel(false);
            sweeps = null;
            isSweepSlow = mayBeSlow;
            startSweeps();
        }
    }

    private void sweep(final Connection connection)
    {
        if (!loans.takeBackIfOver(connection))
        {
            return;
        }
        if (connection.isClosing || connection.isClosed)
        {
            writer.notifyClosed(connection);
            connections.free(connection);
        }
        if (!connection.isOpen && !connection.isIdle && clock.nanoTime() - connection.activeNs > INACTIVE_NS &&
            (connection.isUnused || connection.isOfSite && !connection.channel.isWritable()))
        {
            connections.beginIdle(connection, !connection.isUnused);
            connection.isUnused = false;
        }
        if (!connection.isClosed)
        {
            filter.sweep(connection);
        }
    }

    private void drain()
    {
        clock.update();
        final int drained = outbound.drain(this, DRAIN_MAX);
        if (outbound.takeAwaited())
        {
            wakeAgent.run();
        }
        isBehind = false;
        flush();
        clock.endBatch();
        loans.offerAsked();
        if (drained == DRAIN_MAX)
        {
            waker.wake(); // Reads from sockets in between.
        }
    }
}
