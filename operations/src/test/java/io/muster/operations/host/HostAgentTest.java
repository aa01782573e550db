package io.muster.operations.host;

import com.fasterxml.jackson.databind.JsonNode;
import io.muster.node.Await;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class HostAgentTest
{
    private static final int SECONDS = 30;

    @TempDir
    private Path directory;
    private Path file;
    private Thread agent;
    private HostClient client;

    @BeforeEach
    void start() throws IOException
    {
        writeToken("0123456789abcdef0123456789abcdef");
        Files.createDirectories(directory.resolve("builds/0.4.0"));
        final int port;
        try (ServerSocket socket = new ServerSocket(0))
        {
            port = socket.getLocalPort();
        }
        file = directory.resolve("host.json");
        new HostSettings("127.0.0.1", port, directory.resolve("token").toString(), directory.toString(),
            directory.toString(), null, directory.resolve("builds").toString(),
            Map.of("game-1", List.of("/bin/sh", "-c", "echo \"$1\"; exec sleep 100", "sh", "a b;{build}")),
            null).write(file);
        startAgent();
        client = newClient();
        Await.until(SECONDS, () -> "the process runs", () -> hasState("running"));
    }

    private void writeToken(final String token) throws IOException
    {
        final Path path = directory.resolve("token");
        Files.writeString(path, token);
        Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rw-------"));
    }

    private void startAgent()
    {
        agent = new Thread(() -> new HostAgent(HostSettings.read(file)).run(), "host-agent");
        agent.start();
    }

    @AfterEach
    void stop() throws InterruptedException
    {
        client.send(new HostRequest("stop", "game-1", null, "test", ""));
        Await.until(SECONDS, () -> "the process has stopped", () -> hasState("stopped"));
        stopAgent();
    }

    private void stopAgent() throws InterruptedException
    {
        final ClusterFile state = ClusterFile.read(directory).orElseThrow();
        ClusterFile.delete(directory);
        agent.join();
        state.write(directory);
    }

    private boolean hasState(final String state)
    {
        try
        {
            return process().path("state").asText().equals(state);
        }
        catch (final CodedException ex)
        {
            return false;
        }
    }

    private JsonNode process()
    {
        return client.process("game-1");
    }

    @Test
    void shouldRestartWithAnotherBuildAndPassArgumentsUnchanged() throws IOException
    {
        final long before = process().path("pid").asLong();

        client.send(new HostRequest("restart", "game-1", "0.4.0", "anna", "test"));

        Await.until(SECONDS, () -> "a new process", () -> process().path("pid").asLong() != before);
        assertEquals("0.4.0", process().path("build").asText());
        assertEquals(0, process().path("restarts").asInt());
        Await.until(SECONDS, () -> "its output", () -> log().lines().count() == 2);
        assertEquals("a b;{build}\na b;" + directory.resolve("builds/0.4.0") + "\n", log());
        final String audit = Files.readString(directory.resolve("host-audit.jsonl"));
        assertTrue(audit.contains("\"build\":\"0.4.0\",\"by\":\"anna\",\"reason\":\"test\",\"outcome\":\"accepted\""),
            audit);
    }

    private String log()
    {
        try
        {
            return Files.readString(directory.resolve("game-1.log"));
        }
        catch (final IOException ex)
        {
            throw new IllegalStateException(ex);
        }
    }

    @Test
    void shouldRefuseAndRecordWhatItsFileDoesNotList() throws IOException
    {
        for (final HostRequest request : List.of(
            new HostRequest("start", "sh", null, "eve", ""),
            new HostRequest("restart", "game-1", "..", "eve", ""),
            new HostRequest("restart", "game-1", "0.5.0", "eve", "")))
        {
            assertEquals(ErrorCode.HOST_REFUSED,
                assertThrows(CodedException.class, () -> client.send(request)).error());
        }
        writeToken("fedcba9876543210fedcba9876543210");
        assertThrows(CodedException.class, () -> newClient().process("game-1"));

        assertEquals(3, Files.readString(directory.resolve("host-audit.jsonl")).lines()
            .filter((line) -> line.contains("\"outcome\":\"refused: ")).count());
    }

    @Test
    void shouldAdoptRunningProcessesAndRestartThoseThatEnd() throws InterruptedException
    {
        final long before = process().path("pid").asLong();
        stopAgent();
        startAgent();
        Await.until(SECONDS, () -> "the agent replies", () -> hasState("running"));
        assertEquals(before, process().path("pid").asLong());

        ProcessHandle.of(before).orElseThrow().destroyForcibly();

        Await.until(SECONDS, () -> "a restart", () -> process().path("restarts").asInt() == 1);
        assertNotEquals(before, process().path("pid").asLong());
    }

    private HostClient newClient()
    {
        final HostSettings settings = HostSettings.read(file);
        return new HostClient("127.0.0.1:" + settings.port(), Path.of(settings.tokenFile()));
    }
}
