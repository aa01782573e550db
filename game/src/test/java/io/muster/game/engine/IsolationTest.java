package io.muster.game.engine;

import io.muster.node.Await;
import io.muster.node.disk.DurableFiles;
import io.muster.node.platform.FileModes;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

class IsolationTest
{
    @TempDir
    private Path root;

    @BeforeEach
    void writeFiles() throws IOException
    {
        assumeTrue(EngineHosting.canIsolate(), "this machine lacks Landlock");
        for (final String file : List.of("build/map", "home/old", "data/accounts.db", "tools/table", "tools/spool/log"))
        {
            Files.createDirectories(root.resolve(file).getParent());
            Files.setPosixFilePermissions(
                Files.writeString(root.resolve(file), "text"), PosixFilePermissions.fromString("rw-r--r--"));
        }
        Files.setPosixFilePermissions(root.resolve("tools"), PosixFilePermissions.fromString("rwxr-xr-x"));
        DurableFiles.writeSecret(root.resolve("tools/admin.token"), "secret");
    }

    @Test
    void shouldLetAServerReachOnlyItsBuildItsHomeAndWhatItsCommandNames() throws IOException
    {
        final ServerProcess server = start("""
            for step in 'cat map' 'echo > ~/new' 'cat ../tools/table' 'cat /etc/passwd' 'ls /usr/bin' \\
                'echo > map' 'cat ../data/accounts.db' 'ls ../data' 'truncate -s 0 ../data/accounts.db' \\
                'cat ../tools/admin.token' 'cat ../tools/spool/log' 'ls /dev/shm' "cat /proc/$PPID/environ" \\
                'ln ../data/accounts.db ~/link'
            do
                sh -c "$step" > /dev/null 2>&1 && echo "$step"
            done""");

        Await.until(60, () -> "the end", server.output::hasEnded);
        server.kill();
        assertEquals(List.of("cat map", "echo > ~/new", "cat ../tools/table", "cat /etc/passwd", "ls /usr/bin"),
            server.output.lines(20));
    }

    @Test
    void shouldKeepTheModesOfFilesAndLetAServerCopyAProgram() throws IOException
    {
        final ServerProcess server = start("""
            chmod 666 ../tools/admin.token map
            node -e 'fs.fchmodSync(fs.openSync("map"), 0); fs.copyFileSync("/bin/echo", os.homedir() + "/echo")'
            ~/echo copied""");

        Await.until(60, () -> "the end", server.output::hasEnded);
        server.kill();
        assertEquals(List.of("copied"), server.output.lines(20));
        assertEquals("rw-------", FileModes.of(root.resolve("tools/admin.token")));
        assertEquals("rw-r--r--", FileModes.of(root.resolve("build/map")));
    }

    @Test
    void shouldTellTheConnectionOfAServersChildFromThatOfAnotherProcess() throws IOException
    {
        try (ServerSocket port = new ServerSocket(0, 2, InetAddress.getLoopbackAddress());
            PortPeers peers = new PortPeers())
        {
            final int number = port.getLocalPort();
            final ServerProcess server = start("(cat < /dev/tcp/127.0.0.1/" + number + " &); sleep 600");
            try (Socket own = port.accept(); Socket other = new Socket(port.getInetAddress(), number))
            {
                assertTrue(peers.isOf(server, own.getPort(), number).join());
                assertFalse(peers.isOf(server, other.getLocalPort(), number).join());
            }
            finally
            {
                server.kill();
            }
        }
    }

    private ServerProcess start(final String script) throws IOException
    {
        return new ServerProcess("test", List.of("bash", "-c", script, "--tools=" + root.resolve("tools")),
            root.resolve("build"), root.resolve("home"), Map.of(), new Isolation(List.of(root.resolve("tools/spool"))));
    }
}
