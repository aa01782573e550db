package io.muster.node.link;

import io.aeron.Aeron;
import io.aeron.CommonContext;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.muster.codecs.RefusalCode;
import io.muster.node.Await;
import io.muster.node.capture.Capture;
import io.muster.node.machine.Preflight;
import io.muster.node.peer.PeerAuthentication;
import io.muster.node.settings.NodeSettings;
import io.muster.node.settings.Settings;
import io.muster.node.status.Counters;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The link over real Aeron, with a cluster of one member and a scripted service. */
@Tag("nodes")
class MasterLinkIT
{
    @TempDir
    private Path directory;

    private final RecordingNode node = new RecordingNode();
    private final String eventEndpoint = "127.0.0.1:" + Preflight.resolveUdpPort("127.0.0.1", 0);
    private final List<PeerAuthentication> authentications = new ArrayList<>();
    private ScriptedCluster cluster;
    private MediaDriver driver;
    private Aeron aeron;
    private MasterLink link;

    @BeforeEach
    void start() throws IOException
    {
        cluster = new ScriptedCluster(directory, eventEndpoint, authentication());
        driver = MediaDriver.launch(authentication().applyTo(new MediaDriver.Context())
            .aeronDirectoryName(CommonContext.generateRandomDirName())
            .threadingMode(ThreadingMode.SHARED)
            .mtuLength(8192)
            .dirDeleteOnStart(true)
            .dirDeleteOnShutdown(true));
        aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName()));
        final LinkSettings settings = RecordingNode.settings(
            "master.members", cluster.members(),
            "node.mtu", "8k",
            "link.messageTimeout", "2s",
            "link.newLeaderTimeout", "2s",
            "link.closeTimeout", "60s",
            "link.resend", "200ms");
        link = new MasterLink(settings, aeron, RecordingNode.registration(eventEndpoint), node, new Counters(),
            Capture.DISABLED.createRing());
    }

    /** Both processes have the key of the cluster. */
    private PeerAuthentication authentication() throws IOException
    {
        final Path keyFile = directory.resolve("cluster.key");
        if (!Files.exists(keyFile))
        {
            Files.createFile(keyFile,
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
            Files.writeString(keyFile, "0c".repeat(32));
        }
        final Settings settings = Settings.of(null, Map.of(NodeSettings.CLUSTER_KEY_FILE, keyFile.toString()));
        authentications.add(
            new PeerAuthentication(new NodeSettings(settings, "test"), new Counters(), System.err::println));
        return authentications.get(authentications.size() - 1);
    }

    @AfterEach
    void stop()
    {
        CloseHelper.closeAll(link, aeron, driver, cluster);
        CloseHelper.closeAll(authentications);
    }

    @Test
    void shouldDeliverCommandsAndEventsInOrder()
    {
        awaitRegistered(1);

        sendAll(1, 20_000);

        assertEquals(LinkProtocolTest.repliesTo(20_000), node.usersLeft);
        assertTrue(link.position() > 0);
    }

    @Test
    void shouldRegisterAgainWhenItWasDeclaredDown()
    {
        awaitRegistered(1);
        cluster.declareDown(RefusalCode.LEASE_EXPIRED);
        awaitRegistered(2);

        sendAll(1, 10);

        assertEquals(List.of(RefusalCode.LEASE_EXPIRED), node.downs);
    }

    @Test
    void shouldLoseNothingWhenTheClusterIsKilledAndRestarted()
    {
        awaitRegistered(1);
        sendAll(1, 1_000);
        send(1_001, 1_500);
        cluster.stop();
        send(1_501, 2_000);
        cluster.start();
        await("the remaining commands are applied", () -> cluster.applied() == 2_000);
        await("the remaining events are received", () -> node.usersLeft.size() == LinkProtocolTest.repliesTo(
            2_000).size());

        assertEquals(LinkProtocolTest.repliesTo(2_000), node.usersLeft);
        assertEquals(List.of(), node.downs);
    }

    @Test
    void shouldDeregisterWhenItIsClosed()
    {
        awaitRegistered(1);
        assertTrue(cluster.isNodeUp());

        link.close();

        assertFalse(cluster.isNodeUp());
    }

    private void sendAll(final long firstUserId, final long lastUserId)
    {
        send(firstUserId, lastUserId);
        await("all commands are applied", () -> cluster.applied() == lastUserId);
        await("all events are received", () -> node.usersLeft.size() == LinkProtocolTest.repliesTo(lastUserId).size());
    }

    private void send(final long firstUserId, final long lastUserId)
    {
        for (long userId = firstUserId; userId <= lastUserId; userId++)
        {
            final int length = node.encode(userId);
            await("there is room in the window", () -> link.send(node.command(), 0, length));
        }
    }

    private void awaitRegistered(final int times)
    {
        await("registered", () -> node.registered == times && link.isRegistered());
    }

    private void await(final String what, final BooleanSupplier condition)
    {
        Await.until(what, condition, () -> link.poll(System.nanoTime()));
    }
}
