package io.muster.operations.join;

import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.platform.FileModes;
import io.muster.node.settings.Settings;
import io.muster.operations.local.PortBlock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class JoinedDirectoryTest
{
    private final PortBlock ports = PortBlock.claim();
    private final List<byte[]> keyPairs = new ArrayList<>();
    private final List<JoinRequest> requests = new ArrayList<>();

    @TempDir
    private Path folder;

    @AfterEach
    void releasePorts()
    {
        ports.close();
    }

    private JoinedDirectory directory()
    {
        return new JoinedDirectory(folder.resolve("data"));
    }

    /** @param secretOrNull the cluster's key; null if the reply is lost. */
    private void join(final String secretOrNull, final Map<String, String> given)
    {
        directory().join(JoinToken.random("127.0.0.1:1"), 0, ports.port(0), given, (keyPair, request) ->
        {
            keyPairs.add(keyPair);
            requests.add(request);
            if (secretOrNull == null)
            {
                throw ErrorCode.JOIN_UNREACHABLE.exception("no reply");
            }

            return new JoinGrant("c1", 101, Map.of("master.members", "0=127.0.0.1:" + ports.port(0),
                "node.region", "us", "session.chatRate", "3"), Map.of("node.clusterKeyFile", secretOrNull));
        });
    }

    private Map<String, String> settings()
    {
        return Settings.of(directory().config(), Map.of(),
            (warning) -> assertFalse(warning.startsWith(ErrorCode.SETTING_REPEATED.code()), warning)).given();
    }

    @Test
    void shouldWriteTheSecretsForTheOwnerOnly() throws IOException
    {
        join("first", Map.of());

        final Path key = Path.of(settings().get("node.clusterKeyFile"));
        assertEquals("first", Files.readString(key));
        assertEquals(FileModes.PRIVATE_FILE, FileModes.of(key));
        assertEquals(FileModes.PRIVATE_FOLDER, FileModes.of(folder.resolve("data")));
        assertTrue(settings().entrySet().containsAll(Map.of("node.id", "910101", "front.gameId", "920101",
            "node.region", "us", "node.statusHost", "127.0.0.1").entrySet()), settings()::toString);
        assertFalse(settings().containsKey("front.gameCaptureDir"));
    }

    @Test
    void shouldRepeatAnInterruptedJoinWithTheSameKeyAndThenForgetThatKey()
    {
        assertThrows(CodedException.class, () -> join(null, Map.of()));
        assertTrue(directory().membership().isEmpty());

        join("first", Map.of());

        assertArrayEquals(keyPairs.get(0), keyPairs.get(1));
        assertFalse(Files.exists(folder.resolve("data/joined/join.key")));
    }

    @Test
    void shouldKeepItsNumberAndItsOwnSettingsAtALaterJoin() throws IOException
    {
        join("first", Map.of("session.chatRate", "9", "session.playerHost", "us.example.com"));
        join("second", Map.of());

        assertEquals(List.of(new JoinRequest("", 0, "us.example.com"), new JoinRequest("c1", 101, "us.example.com")),
            requests);
        assertEquals("9", settings().get("session.chatRate"));
        assertEquals("second", Files.readString(Path.of(settings().get("node.clusterKeyFile"))));
    }

    @Test
    void shouldNotAskForTheClustersCertificateIfItHasOne()
    {
        join("first", Map.of("session.playerHost", "us.example.com", "session.tlsCertFile", "own.pem"));

        assertEquals("", requests.get(0).certificateName());
        assertEquals(Path.of("own.pem").toAbsolutePath().toString(), settings().get("session.tlsCertFile"));
    }

    @Test
    void shouldReplaceAnEarlierLineAndKeepItsValueAsText()
    {
        final String text = "a\"b\nnode.id = 7 # c";
        join("first", Map.of("session.reservedNames", "x"));

        directory().set(Map.of("session.reservedNames", text));

        assertEquals(text, settings().get("session.reservedNames"));
        assertEquals("910101", settings().get("node.id"));
    }

    @Test
    void shouldNameWhatPlayersStillNeed()
    {
        join("first", Map.of());
        final String both = assertThrows(CodedException.class, directory()::requireAddressForPlayers).getMessage();
        directory().set(Map.of("session.playerHost", "us.example.com"));
        final String one = assertThrows(CodedException.class, directory()::requireAddressForPlayers).getMessage();
        directory().set(Map.of("session.plainAllowed", "true"));

        directory().requireAddressForPlayers();
        assertTrue(both.contains("session.playerHost=") && both.contains("session.tlsCertFile="), both);
        assertTrue(!one.contains("session.playerHost=") && one.contains("session.tlsCertFile="), one);
    }

    @Test
    void shouldRefuseTheDirectoryOfAServerBeforeItUsesTheToken() throws IOException
    {
        Files.createDirectories(folder.resolve("data/conf"));

        assertEquals(ErrorCode.JOIN_DIRECTORY_FOREIGN,
            assertThrows(CodedException.class, () -> join("first", Map.of())).error());
        assertEquals(List.of(), requests);
    }
}
