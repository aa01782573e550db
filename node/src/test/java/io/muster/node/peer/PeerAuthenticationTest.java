package io.muster.node.peer;

import io.aeron.Aeron;
import io.aeron.CommonContext;
import io.aeron.ExclusivePublication;
import io.aeron.Subscription;
import io.aeron.protocol.DataHeaderFlyweight;
import io.muster.node.Await;
import io.muster.node.machine.Preflight;
import io.muster.node.settings.NodeSettings;
import io.muster.node.settings.Settings;
import io.muster.node.settings.ThreadMode;
import io.muster.node.status.Counters;
import io.muster.node.thread.NodeThreads;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Two processes, each with a media driver of its own, exchange messages over loopback. */
class PeerAuthenticationTest
{
    private static final int STREAM = 77;
    private static final int REFUSALS = 3;
    private static final String SECRET = "0a".repeat(32);

    @TempDir
    private Path folder;
    private final int port = Preflight.resolveUdpPort("127.0.0.1", 0);
    private final Deque<AutoCloseable> resources = new ArrayDeque<>();
    private final UnsafeBuffer message = new UnsafeBuffer(new byte[8]);
    private long received;

    @AfterEach
    void close()
    {
        CloseHelper.closeAll(resources);
    }

    @ParameterizedTest
    @EnumSource(ThreadMode.class)
    void shouldReceiveFromProcessesWithTheKeyAndContinueAfterARestart(final ThreadMode mode) throws Exception
    {
        final ExclusivePublication publication = publicationOf(new Peer(mode, SECRET));
        final Peer receiver = new Peer(mode, SECRET);
        awaitMessage(publication, receiver.subscribe());
        receiver.close();

        awaitMessage(publication, new Peer(mode, SECRET).subscribe());
    }

    @ParameterizedTest
    @EnumSource(ThreadMode.class)
    void shouldRefuseAStreamWithoutTheKey(final ThreadMode mode) throws Exception
    {
        final Peer receiver = new Peer(mode, SECRET);
        final Subscription subscription = receiver.subscribe();
        final ExclusivePublication withoutKey = publicationOf(new Peer(mode, null));
        final ExclusivePublication withAnother = publicationOf(new Peer(mode, "0b".repeat(32)));

        Await.until(60, () -> "refusals", () -> receiver.counters.value("peers_refused_total") >= 2 * REFUSALS);

        assertFalse(withoutKey.isConnected() || withAnother.isConnected() || subscription.isConnected());
        final String line = receiver.warnings.get(0);
        assertTrue(line.startsWith("M0160 ") && line.contains("127.0.0.1:") && line.contains(":" + port), line);
    }

    /** The log has such streams: one publication, and subscriptions that receive it from the leader or a replay. */
    @ParameterizedTest
    @EnumSource(ThreadMode.class)
    void shouldReceiveStreamsWithSeveralDestinations(final ThreadMode mode) throws Exception
    {
        final Peer receiver = new Peer(mode, SECRET);
        final Peer other = new Peer(mode, SECRET);
        final ExclusivePublication publication =
            new Peer(mode, SECRET).aeron.addExclusivePublication("aeron:udp?control-mode=manual", STREAM);
        publication.addDestination("aeron:udp?endpoint=127.0.0.1:" + port);
        final int otherPort = Preflight.resolveUdpPort("127.0.0.1", 0);
        publication.addDestination("aeron:udp?endpoint=127.0.0.1:" + otherPort);
        final String channel = "aeron:udp?control-mode=manual|session-id=" + publication.sessionId();
        final Subscription subscription = receiver.aeron.addSubscription(channel, STREAM);
        subscription.addDestination("aeron:udp?endpoint=127.0.0.1:" + port);
        awaitMessage(publication, subscription);

        final Subscription late = other.aeron.addSubscription(channel, STREAM);
        late.addDestination("aeron:udp?endpoint=127.0.0.1:" + otherPort);
        awaitMessage(publication, late);
    }

    @ParameterizedTest
    @EnumSource(ThreadMode.class)
    void shouldIgnoreDatagramsOfOtherAddressesInAVerifiedStream(final ThreadMode mode) throws Exception
    {
        final Peer receiver = new Peer(mode, SECRET);
        final Subscription subscription = receiver.subscribe();
        final ExclusivePublication publication = publicationOf(new Peer(mode, SECRET));
        awaitMessage(publication, subscription);

        message.putLong(0, -1);
        forge(publication);
        Await.until(60, () -> "refusal", () -> receiver.counters.value("peer_datagrams_refused_total") > 0);

        awaitMessage(publication, subscription);
    }

    /** Sends the next data frame of a stream from another socket. */
    private void forge(final ExclusivePublication publication) throws IOException
    {
        final byte[] frame = new byte[64];
        final DataHeaderFlyweight header = new DataHeaderFlyweight(new UnsafeBuffer(frame));
        header.sessionId(publication.sessionId()).streamId(STREAM).termId(publication.termId())
            .termOffset(publication.termOffset()).frameLength(40).headerType(DataHeaderFlyweight.HDR_TYPE_DATA)
            .flags(DataHeaderFlyweight.BEGIN_AND_END_FLAGS).version(DataHeaderFlyweight.CURRENT_VERSION);
        message.getBytes(0, frame, DataHeaderFlyweight.HEADER_LENGTH, message.capacity());
        try (DatagramSocket socket = new DatagramSocket())
        {
            socket.send(new DatagramPacket(frame, frame.length, InetAddress.getLoopbackAddress(), port));
        }
    }

    private void awaitMessage(final ExclusivePublication publication, final Subscription subscription)
    {
        final long sent = received + 1;
        Await.until(60, () -> "message " + sent + ", received " + received, () ->
        {
            message.putLong(0, sent);
            publication.offer(message);
            subscription.poll((buffer, offset, length, header) -> received = buffer.getLong(offset), 10);
            assertTrue(received >= 0, "received a forged message");
            return received == sent;
        });
    }

    private ExclusivePublication publicationOf(final Peer peer)
    {
        return peer.aeron.addExclusivePublication("aeron:udp?endpoint=127.0.0.1:" + port, STREAM);
    }

    /** A process with or without a key. */
    private final class Peer implements AutoCloseable
    {
        private final Counters counters = new Counters();
        private final List<String> warnings = new CopyOnWriteArrayList<>();
        private final PeerAuthentication authentication;
        private final NodeThreads threads;
        private final Aeron aeron;
        private final AutoCloseable client;

        private Peer(final ThreadMode mode, final String secretOrNull) throws IOException
        {
            final Map<String, String> values = new HashMap<>();
            values.put("node.aeronDir", CommonContext.generateRandomDirName());
            values.put("node.threads", mode.word());
            if (secretOrNull != null)
            {
                final Path file = Files.createTempFile(folder, "cluster", ".key",
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
                values.put(NodeSettings.CLUSTER_KEY_FILE, Files.writeString(file, secretOrNull).toString());
            }
            final NodeSettings settings = new NodeSettings(Settings.of(null, values), "test");
            authentication = new PeerAuthentication(settings, counters, warnings::add);
            threads = NodeThreads.launch(settings, authentication, Throwable::printStackTrace);
            aeron = Aeron.connect(threads.clientContext());
            client = threads.run(aeron.conductorAgentInvoker(), aeron);
            resources.addFirst(this);
        }

        private Subscription subscribe()
        {
            return aeron.addSubscription("aeron:udp?endpoint=127.0.0.1:" + port, STREAM);
        }

        @Override
        public void close()
        {
            CloseHelper.closeAll(client, threads, authentication);
        }
    }
}
