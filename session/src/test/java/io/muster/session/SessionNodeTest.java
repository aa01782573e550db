package io.muster.session;

import io.muster.codecs.RefusalCode;
import io.muster.codecs.SessionNodesDecoder;
import io.muster.node.Await;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.settings.Settings;
import org.agrona.SystemUtil;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A complete session node in this process, with a media driver and a link, but without a master. */
class SessionNodeTest
{
    private static final Pattern TCP_PORT = Pattern.compile("tcpPort=(\\d+)");

    @TempDir
    private Path directory;
    private final Queue<Throwable> failures = new ConcurrentLinkedQueue<>();
    private final Path aeronDir = Path.of(SystemUtil.tmpDirName(), "muster-session-test-" + System.nanoTime());
    private SessionNode node;

    @AfterEach
    void close()
    {
        if (node != null)
        {
            node.close();
        }
    }

    @Test
    void shouldReplyToPlayersWithoutAMaster() throws IOException
    {
        node = new SessionNode(settings(Map.of("session.enterMax", "500ms")));
        final Matcher port = TCP_PORT.matcher(node.start(failures::add));
        assertTrue(port.find());
        try (RawPlayer player = new RawPlayer(Integer.parseInt(port.group(1))))
        {
            player.sendMessage(PlayerFrameEncoder.checkIn(1));
            assertEquals(SessionNodesDecoder.TEMPLATE_ID, await(player).templateId());
            player.sendMessage(PlayerFrameEncoder.login(1, "ada"));
            assertEquals(RefusalCode.MASTER_UNAVAILABLE, await(player).closing().code());
        }
        assertEquals(List.of(), List.copyOf(failures));
    }

    @Test
    void shouldNotifyPlayersWhenItStops() throws IOException
    {
        node = new SessionNode(settings(Map.of()));
        final Matcher port = TCP_PORT.matcher(node.start(failures::add));
        assertTrue(port.find());
        try (RawPlayer player = new RawPlayer(Integer.parseInt(port.group(1))))
        {
            player.sendMessage(PlayerFrameEncoder.checkIn(1));
            await(player);
            final Thread stopper = new Thread(node::close);
            stopper.start();
            assertEquals(RefusalCode.NODE_STOPPING, await(player).closing().code());
            await(player::isEnded);
        }
        assertEquals(List.of(), List.copyOf(failures));
    }

    @Test
    void shouldNotStartWithoutASecret()
    {
        final Settings without = Settings.of(null, Map.of());
        new SessionNode(without);
        assertEquals(
            ErrorCode.SETTING_MISSING, assertThrows(CodedException.class, without::validate).error());

        node = new SessionNode(Settings.of(null, Map.of("session.keyFile", directory.resolve("none").toString())));
        assertThrows(CodedException.class, () -> node.start(failures::add));
    }

    @Test
    void shouldNotStartWhenAPortIsInUse() throws IOException
    {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1")))
        {
            node = new SessionNode(settings(Map.of("session.webSocketPort", String.valueOf(taken.getLocalPort()))));
            final CodedException refusal =
                assertThrows(CodedException.class, () -> node.start(failures::add));

            assertEquals(ErrorCode.PORT_IN_USE, refusal.error());
            assertTrue(refusal.getMessage().contains(String.valueOf(taken.getLocalPort())), refusal.getMessage());
            assertTrue(Files.exists(aeronDir), "the media driver was started before the port was needed");
            node.close();
            assertFalse(Files.exists(aeronDir), "the media driver outlives the node");
        }
    }

    private Settings settings(final Map<String, String> more) throws IOException
    {
        final Path keyFile = directory.resolve("session.key");
        Files.createFile(
            keyFile, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        Files.writeString(keyFile, "5a".repeat(32));
        final Map<String, String> values = new HashMap<>(more);
        values.put("session.keyFile", keyFile.toString());
        values.put("node.aeronDir", aeronDir.toString());
        values.put("session.heartbeat", "60s");
        values.put("session.handshakeMax", "60s");
        values.put("session.loginMax", "600s");
        values.put("session.linger", "10s");
        values.put("link.closeTimeout", "100ms");
        values.put("master.members", "0=127.0.0.1:1024,1=127.0.0.1:1034,2=127.0.0.1:1044");
        return Settings.of(null, values);
    }

    private static ReceivedMessage await(final RawPlayer player)
    {
        final AtomicReference<ReceivedMessage> received = new AtomicReference<>();
        await(() ->
        {
            received.set(player.receive());
            return received.get() != null;
        });
        return received.get();
    }

    private static void await(final BooleanSupplier condition)
    {
        Await.until(60, () -> "the node replies", condition);
    }
}
