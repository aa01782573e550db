package io.muster.server;

import io.muster.master.engine.settings.FeatureLevel;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.settings.SettingDescription;
import io.muster.node.settings.Settings;
import io.muster.operations.local.PortBlock;
import io.muster.server.project.Project;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The checks of a server before any node starts. */
class ServerTest
{
    private final PortBlock ports = PortBlock.claim();

    @TempDir
    private Path data;

    @AfterEach
    void releasePorts()
    {
        ports.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "node.id=7 | M0107 command line: node.id: a server chooses",
        "master.dir=x | M0107 command line: master.dir: a server chooses",
        "game.worker=1 | did you mean game.workers?",
        "game.workers=0 | M0104",
        "server.backupsKept=0 | M0104",
        "server.pageDir=nowhere | there is no directory nowhere",
        "admin.port=9999 session.webSocketPort=9999 | two services of the server have the TCP port 9999",
        "session.webSocketPort=0 | cannot be 0",
        "master.members=0=127.0.0.1:21000,9=127.0.0.1:21200 | ids of servers are 0 to 6",
        "master.members=0=127.0.0.1:21000,1=127.0.0.1:21200 | store.url: this setting has no default" })
    void shouldRejectASetting(final String setting, final String expected)
    {
        final Settings settings = settingsOf(setting.split(" "));

        final String message = assertThrows(CodedException.class, () ->
        {
            server(settings).close();
            settings.validate();
        }).getMessage();

        assertTrue(message.contains(expected), message);
    }

    @ParameterizedTest
    @CsvSource({ "500, 500", "20000, 1000" })
    void shouldFitTheLimitOfAnAddressToTheLimitOfConnections(final int connections, final String expected)
    {
        final Settings settings = settingsOf("session.connectionsMax=" + connections);

        server(settings).close();

        assertEquals(List.of(expected), settings.describe().stream()
            .filter((it) -> it.name().equals("session.addressConnectionsMax")).map(SettingDescription::value).toList());
    }

    @Test
    void shouldKeepAllButThePublicPortOnLoopback()
    {
        final Settings settings =
            settingsOf("session.host=0.0.0.0", "session.playerHost=play.example.com", "session.plainAllowed=true");

        try (Server server = server(settings))
        {
            assertEquals("ws://play.example.com:" + ports.port(34) + "/", server.url());
        }

        assertEquals(List.of("session.host", "session.playerHost"), settings.describe().stream()
            .filter((it) -> it.name().matches(".*[hH]ost") && !it.value().matches("127.0.0.1|"))
            .map(SettingDescription::name).toList());
    }

    @Test
    void shouldDeriveThePublicAddressFromADomain()
    {
        final Settings settings = settingsOf("server.domain=Play.example.com", "server.acmeUrl=https://127.0.0.1/dir");

        try (Server server = server(settings))
        {
            assertEquals("wss://play.example.com:443/", server.url());
        }

        assertEquals(List.of("session.host=0.0.0.0", "session.playerHost=play.example.com"), settings.describe()
            .stream().filter((it) -> it.name().matches(".*[hH]ost") && !it.value().matches("127.0.0.1|"))
            .map((it) -> it.name() + "=" + it.value()).toList());
    }

    @Test
    void shouldChangeNothingInTheDataOfANewerRelease() throws IOException
    {
        stamp("featureLevel = " + (FeatureLevel.NEWEST + 1) + ", build = 9.9");
        expectRefusal(ErrorCode.SERVER_DATA_NEWER);
    }

    @Test
    void shouldChangeNothingInTheDataOfOtherMembers() throws IOException
    {
        stamp("featureLevel = 1, servers = 3");
        expectRefusal(ErrorCode.SERVER_DATA_FOREIGN);
        stamp("featureLevel = 1, servers = 1");
        Files.createDirectory(data.resolve("master-1"));
        expectRefusal(ErrorCode.SERVER_DATA_FOREIGN);
    }

    @Test
    void shouldNotMakeSecretsOfItsOwnAsAFurtherServer() throws IOException
    {
        expectRefusal(ErrorCode.SERVER_SECRETS_MISSING,
            "master.memberId=1", "master.members=0=127.0.0.2:21000,1=127.0.0.1:" + ports.port(0));
    }

    @ParameterizedTest
    @ValueSource(ints = { 7, 33, 34, 38, 52, 90, 95 })
    void shouldChangeNothingIfAPortIsTaken(final int offset) throws IOException
    {
        try (ServerSocket taken = new ServerSocket(ports.port(offset), 1, InetAddress.getLoopbackAddress()))
        {
            assertTrue(expectRefusal(ErrorCode.PORT_IN_USE).contains(String.valueOf(taken.getLocalPort())));
        }
    }

    @ParameterizedTest
    @CsvSource({
        ", server.diskMax=0, true",
        "server.lock conf/new-defaults, server.diskMax=0, true",
        "server.lock, server.diskMax=0, false",
        "conf/hosts.json, server.diskMax=0, false",
        "server.lock, server.diskMax=1g, true",
        "server.lock, server.makeRoom=true, true" })
    void shouldDeleteBackupsForRoomUnlessTheDataHaveAlwaysKeptThem(
        final String files, final String setting, final boolean makesRoom) throws IOException
    {
        Files.createDirectory(data.resolve("conf"));
        for (final String file : files == null ? new String[0] : files.split(" "))
        {
            Files.createFile(data.resolve(file));
        }

        for (int start = 0; start < 2; start++)
        {
            final Settings settings = settingsOf(setting);
            try (Server server = server(settings))
            {
                server.open(Throwable::printStackTrace);
            }
            assertTrue(settings.toText().contains("server.makeRoom = " + makesRoom), settings::toText);
        }
    }

    private void stamp(final String text) throws IOException
    {
        Files.writeString(Files.createDirectories(data.resolve("master-0")).resolve("server.conf"), text);
    }

    private String expectRefusal(final ErrorCode expected, final String... settings) throws IOException
    {
        final List<Path> before = files();
        final CodedException refusal;
        try (Server server = server(settingsOf(settings)))
        {
            refusal = assertThrows(CodedException.class, () -> server.start(Throwable::printStackTrace));
        }
        assertEquals(expected, refusal.error(), refusal::getMessage);
        assertEquals(before, files());
        return refusal.getMessage();
    }

    private List<Path> files() throws IOException
    {
        try (Stream<Path> files = Files.walk(data))
        {
            return files.sorted().toList();
        }
    }

    private static Settings settingsOf(final String... assignments)
    {
        return Settings.of(null, Stream.of(assignments).map((assignment) -> assignment.split("=", 2))
            .collect(Collectors.toMap((parts) -> parts[0], (parts) -> parts[1])));
    }

    private Server server(final Settings settings)
    {
        return new Server(settings,
            new ServerOptions(data, ports.port(0), Project.SAMPLES, Map.of(), System.out, (flags) -> flags));
    }
}
