package io.muster.node.thread;

import com.sun.management.ThreadMXBean;
import io.muster.node.Await;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A datagram ends the sleep, and a closed socket frees its port. */
class DriverSocketsTest
{
    private static final long HOUR_NS = TimeUnit.HOURS.toNanos(1);
    private static final int SLEEPS = 20_000;

    private final DriverSockets sockets = new DriverSockets(new SleepLimit(System::nanoTime, 1));

    private SocketReadiness readiness;

    @AfterEach
    void close()
    {
        sockets.close();
    }

    private DatagramChannel opened(final int port) throws IOException
    {
        final DatagramChannel channel = DatagramChannel.open();
        channel.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
        channel.configureBlocking(false);
        readiness = sockets.add(channel);
        return channel;
    }

    @Test
    void shouldSleepUntilADatagramArrives() throws IOException
    {
        try (DatagramChannel receiver = opened(0); DatagramChannel sender = DatagramChannel.open())
        {
            sender.send(ByteBuffer.allocate(8), receiver.getLocalAddress());
            sockets.await(HOUR_NS);
        }
    }

    @Test
    void shouldFindADatagramWithoutASleep() throws IOException
    {
        try (DatagramChannel receiver = opened(0); DatagramChannel sender = DatagramChannel.open())
        {
            sockets.await(1);
            assertFalse(readiness.isReady());

            sender.send(ByteBuffer.allocate(8), receiver.getLocalAddress());
            Await.until("the datagram", readiness::isReady, sockets::poll);
            readiness.onRead((InetSocketAddress)receiver.receive(ByteBuffer.allocate(8)));
            assertTrue(readiness.isReady());
            readiness.onRead((InetSocketAddress)receiver.receive(ByteBuffer.allocate(8)));
            assertFalse(readiness.isReady());
        }
    }

    @Test
    void shouldSleepThroughDatagramsOfADeferredStreamAndReadThemAfterwards() throws IOException
    {
        try (DatagramChannel receiver = opened(0); DatagramChannel sender = DatagramChannel.open())
        {
            final long deferNs = TimeUnit.MILLISECONDS.toNanos(30);
            sockets.deferReceiving(7, () -> deferNs);
            sockets.onMessage(7, readiness);
            sender.send(ByteBuffer.allocate(8), receiver.getLocalAddress());
            final long startNs = System.nanoTime();
            sockets.await(HOUR_NS);
            assertTrue(System.nanoTime() - startNs >= deferNs / 2);
            assertTrue(readiness.isReady());

            sockets.deferReceiving(7, () -> 0);
            sockets.await(HOUR_NS);
        }
    }

    @Test
    void shouldSleepUntilAnotherThreadEndsIt()
    {
        sockets.end();
        sockets.await(HOUR_NS);
    }

    /** The thread of the driver sleeps after almost every message. */
    @Test
    void shouldNotAllocatePerSleep() throws IOException
    {
        try (DatagramChannel receiver = opened(0); DatagramChannel sender = DatagramChannel.open())
        {
            sender.send(ByteBuffer.allocate(8), receiver.getLocalAddress());
            sleepOften();
            final ThreadMXBean threads = (ThreadMXBean)ManagementFactory.getThreadMXBean();
            final long before = threads.getCurrentThreadAllocatedBytes();
            sleepOften();
            final long allocated = threads.getCurrentThreadAllocatedBytes() - before;

            assertTrue(allocated < SLEEPS, allocated + " bytes allocated in " + SLEEPS + " sleeps");
        }
    }

    /** Each sleep ends at once, because nobody reads the datagram. */
    private void sleepOften()
    {
        for (int i = 0; i < SLEEPS; i++)
        {
            sockets.await(HOUR_NS);
        }
    }

    @Test
    void shouldFreeThePortOfAClosedSocket() throws IOException
    {
        final DatagramChannel first = opened(0);
        final int port = ((InetSocketAddress)first.getLocalAddress()).getPort();
        first.close();
        sockets.removeClosed();
        opened(port).close();
    }
}
