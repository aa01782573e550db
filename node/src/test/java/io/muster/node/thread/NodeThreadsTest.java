package io.muster.node.thread;

import io.aeron.Aeron;
import io.aeron.CommonContext;
import io.aeron.ExclusivePublication;
import io.aeron.Publication;
import io.aeron.Subscription;
import io.muster.node.Await;
import io.muster.node.TestPorts;
import io.muster.node.peer.PeerAuthentication;
import io.muster.node.settings.NodeSettings;
import io.muster.node.settings.Settings;
import io.muster.node.settings.ThreadMode;
import org.agrona.CloseHelper;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Agents start, work, fail and stop alike, whether they share a thread with the media driver or not. */
class NodeThreadsTest
{
    private static final int STREAM = 7;

    private final List<Throwable> failures = new CopyOnWriteArrayList<>();
    private final List<AutoCloseable> opened = new ArrayList<>();

    @AfterEach
    void close()
    {
        for (int i = opened.size() - 1; i >= 0; i--)
        {
            CloseHelper.close(opened.get(i));
        }
    }

    private <T extends AutoCloseable> T opened(final T resource)
    {
        opened.add(resource);
        return resource;
    }

    private NodeThreads launch(final ThreadMode mode)
    {
        final Settings settings = Settings.of(null, Map.of(
            "node.aeronDir", CommonContext.generateRandomDirName(),
            "node.threads", mode.word()));
        return opened(NodeThreads.launch(
            new NodeSettings(settings, "test"), PeerAuthentication.DISABLED, failures::add));
    }

    private Aeron client(final NodeThreads threads)
    {
        final Aeron aeron = Aeron.connect(threads.clientContext());
        opened(threads.run(aeron.conductorAgentInvoker(), aeron));
        return aeron;
    }

    /** Returns every message to its sender. Adds its publication in the duty cycle, as the link of a node does. */
    private static final class Echo implements Agent
    {
        private final Aeron aeron;
        private final Subscription requests;
        private final String replyChannel;
        private ExclusivePublication replies;
        private volatile boolean isClosed;

        Echo(final Aeron aeron, final Subscription requests, final String replyChannel)
        {
            this.aeron = aeron;
            this.requests = requests;
            this.replyChannel = replyChannel;
        }

        @Override
        public int doWork()
        {
            if (replies == null)
            {
                replies = aeron.addExclusivePublication(replyChannel, STREAM);
            }
            return replies.isConnected() ?
                requests.poll((buffer, offset, length, header) -> replies.offer(buffer, offset, length), 10) : 0;
        }

        @Override
        public void onClose()
        {
            // Needs the media driver too.
            aeron.addExclusivePublication(replyChannel, STREAM + 1).close();
            isClosed = true;
        }

        @Override
        public String roleName()
        {
            return "echo";
        }
    }

    @ParameterizedTest
    @EnumSource(ThreadMode.class)
    void shouldSendReceiveAndCloseWithTheDriver(final ThreadMode mode)
    {
        final NodeThreads server = launch(mode);
        final NodeThreads player = launch(mode);
        final Aeron serverClient = client(server);
        final Aeron playerClient = client(player);
        final Subscription requests = serverClient.addSubscription("aeron:udp?endpoint=127.0.0.1:0", STREAM);
        final Subscription replies = playerClient.addSubscription("aeron:udp?endpoint=127.0.0.1:0", STREAM);
        final Echo echo = new Echo(serverClient, requests, replies.tryResolveChannelEndpointPort());
        final AutoCloseable agent = server.run(echo);
        final Publication publication =
            playerClient.addPublication(requests.tryResolveChannelEndpointPort(), STREAM);
        Await.until(60, () -> "connected", () -> publication.isConnected() && replies.isConnected());

        final AtomicInteger received = new AtomicInteger();
        opened(player.run(new Receiver(replies, received)));
        for (int i = 1; i <= 50; i++)
        {
            final int number = i;
            Await.until("sent", () -> publication.offer(new UnsafeBuffer(new byte[8])) > 0, Thread::yield);
            player.wake();
            Await.until(60, () -> "reply " + number, () -> received.get() == number);
        }
        CloseHelper.close(agent);

        assertTrue(echo.isClosed);
        assertEquals(List.of(), failures);
    }

    private record Receiver(Subscription replies, AtomicInteger received) implements Agent
    {
        @Override
        public int doWork()
        {
            return replies.poll((buffer, offset, length, header) -> received.incrementAndGet(), 10);
        }

        @Override
        public String roleName()
        {
            return "receiver";
        }
    }

    @ParameterizedTest
    @EnumSource(ThreadMode.class)
    void shouldReportAPortAsClosedOnlyBetweenTwoOfItsReceivers(final ThreadMode mode)
    {
        final NodeThreads sender = launch(mode);
        final Aeron aeron = client(sender);
        final Aeron receiver = client(launch(mode));
        final int port = TestPorts.freeBlock();
        final String endpoint = "127.0.0.1:" + port;
        final String neverOpen = "127.0.0.1:" + (port + 1);
        aeron.addPublication("aeron:udp?endpoint=" + neverOpen, STREAM);
        final Publication publication = aeron.addPublication("aeron:udp?endpoint=" + endpoint, STREAM);
        final Subscription first = receiver.addSubscription(publication.channel(), STREAM);
        Await.until(60, () -> "connected", publication::isConnected);

        first.close();
        Await.until(60, () -> "a closed port", () -> sender.isPortClosed(endpoint));
        assertFalse(sender.isPortClosed(neverOpen));

        receiver.addSubscription(publication.channel(), STREAM);
        Await.until(60, () -> "an open port", () -> !sender.isPortClosed(endpoint));
        assertEquals(List.of(), failures);
    }

    /** A follower that rejoins receives the log on the same port as before. */
    @ParameterizedTest
    @EnumSource(ThreadMode.class)
    void shouldOpenAPortAgainInTheSameDutyCycle(final ThreadMode mode)
    {
        final NodeThreads threads = launch(mode);
        final Aeron aeron = client(threads);
        final String channel = "aeron:udp?endpoint=127.0.0.1:" + TestPorts.freeBlock();
        final AtomicInteger reopened = new AtomicInteger();
        threads.execute(() ->
        {
            final Subscription log = aeron.addSubscription("aeron:udp?control-mode=manual", STREAM);
            for (int i = 0; i < 5; i++)
            {
                log.addDestination(channel);
                log.removeDestination(channel);
                aeron.addSubscription(channel, STREAM).close();
                reopened.incrementAndGet();
            }
        });

        Await.until(60, () -> reopened + " times, " + failures, () -> reopened.get() == 5 || !failures.isEmpty());
        assertEquals(List.of(), failures);
    }

    /** A failing agent must not stop the others before the process ends. */
    @ParameterizedTest
    @EnumSource(ThreadMode.class)
    void shouldReportTheFailureOfAnAgentAndContinue(final ThreadMode mode)
    {
        final NodeThreads threads = launch(mode);
        final AtomicInteger cycles = new AtomicInteger();
        final IllegalStateException bug = new IllegalStateException("a bug");
        opened(threads.run(new CountingAgent(cycles, bug)));
        Await.until(60, () -> "failure", () -> failures.contains(bug));

        final int before = cycles.get();
        Await.until(60, () -> "more cycles", () -> cycles.get() > before);
        assertEquals(List.of(bug), failures);
    }

    /** Fails once, in its third duty cycle. */
    private record CountingAgent(AtomicInteger cycles, RuntimeException bug) implements Agent
    {
        @Override
        public int doWork()
        {
            if (cycles.incrementAndGet() == 3)
            {
                throw bug;
            }
            return 0;
        }

        @Override
        public String roleName()
        {
            return "counting";
        }
    }
}
