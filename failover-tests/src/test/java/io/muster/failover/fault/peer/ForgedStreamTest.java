package io.muster.failover.fault.peer;

import io.aeron.Aeron;
import io.aeron.Subscription;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.muster.node.Await;
import io.muster.node.machine.Preflight;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.net.InetSocketAddress;
import java.nio.channels.DatagramChannel;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Proves that the attacks of this package reach a process whose streams are not authenticated. */
class ForgedStreamTest
{
    private static final int STREAM = 9;

    private long received;

    @Test
    void shouldReachASubscriptionThatRequiresNoKey() throws Exception
    {
        final int port = Preflight.resolveUdpPort("127.0.0.1", 0);
        final InetSocketAddress target = new InetSocketAddress("127.0.0.1", port);
        final UnsafeBuffer message = new UnsafeBuffer(new byte[8]);
        message.putLong(0, 4_711);
        final ForgedStream stream = new ForgedStream(STREAM, message, message.capacity());
        try (MediaDriver driver = MediaDriver.launchEmbedded(
            new MediaDriver.Context().threadingMode(ThreadingMode.SHARED).dirDeleteOnShutdown(true));
            Aeron aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName()));
            Subscription subscription = aeron.addSubscription("aeron:udp?endpoint=127.0.0.1:" + port, STREAM);
            DatagramChannel socket = DatagramChannel.open())
        {
            Await.until(10, () -> "the forged message", () ->
            {
                stream.send(socket, target, 1);
                subscription.poll((buffer, offset, length, header) -> received = buffer.getLong(offset), 1);
                return received != 0;
            });
        }
        assertEquals(4_711, received);
    }
}
