package io.muster.node.machine;

import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.channels.DatagramChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.FutureTask;
import java.util.function.ObjIntConsumer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class PreflightTest
{
    private static final String HOST = "127.0.0.1";

    @TempDir
    private Path directory;

    @Test
    void shouldReportATcpPortInUse() throws IOException
    {
        try (ServerSocket socket = new ServerSocket())
        {
            socket.bind(new InetSocketAddress(HOST, 0));
            final int port = socket.getLocalPort();

            assertRefused(ErrorCode.PORT_IN_USE, "TCP port " + port + " of 127.0.0.1 is in use",
                () -> Preflight.checkTcpPort(HOST, port));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = { false, true })
    void shouldLeaveNoCheckedPortToAProcessThatStartsMeanwhile(final boolean isUdp) throws Exception
    {
        // Other test runs on this machine have other addresses.
        final long pid = ProcessHandle.current().pid();
        final String host = "127.77." + pid / 250 % 250 + "." + (1 + pid % 250);
        final FutureTask<Integer> starts = new FutureTask<>(() ->
        {
            int failures = 0;
            for (int i = 0; i < 50; i++)
            {
                final ProcessBuilder process = new ProcessBuilder("true");
                failures += (isUdp ? Preflight.start(process) : process.start()).waitFor();
            }
            return failures;
        });
        final ObjIntConsumer<String> check = isUdp ? Preflight::checkUdpPort : Preflight::checkTcpPort;

        new Thread(starts).start();
        while (!starts.isDone())
        {
            check.accept(host, 19_555);
        }

        assertEquals(0, starts.get());
    }

    @Test
    void shouldReportAUdpPortInUse() throws IOException
    {
        try (DatagramChannel channel = DatagramChannel.open().bind(new InetSocketAddress(HOST, 0)))
        {
            final int port = ((InetSocketAddress)channel.getLocalAddress()).getPort();

            assertRefused(ErrorCode.PORT_IN_USE, "UDP port " + port + " of 127.0.0.1 is in use",
                () -> Preflight.checkUdpPort(HOST, port));
        }
    }

    @Test
    void shouldAcceptAndFindAFreePort()
    {
        final int port = Preflight.resolveUdpPort(HOST, 0);

        Preflight.checkUdpPort(HOST, port);
        Preflight.checkTcpPort(HOST, 0);
        assertTrue(port > 0);
    }

    @Test
    void shouldReportAHostOfAnotherMachine()
    {
        assertRefused(ErrorCode.HOST_UNKNOWN, "203.0.113.1", () -> Preflight.checkUdpPort("203.0.113.1", 0));
        assertRefused(ErrorCode.HOST_UNKNOWN, "203.0.113.1", () -> Preflight.checkTcpPort("203.0.113.1", 0));
        assertRefused(ErrorCode.HOST_UNKNOWN, "no such host.", () -> Preflight.checkUdpPort("no such host.", 0));
    }

    @Test
    void shouldReportAWildcardToWhichOthersWouldConnect()
    {
        for (final String host : new String[]{ "0.0.0.0", "::", "[::]", "0:0:0:0:0:0:0:0" })
        {
            assertRefused(ErrorCode.HOST_WILDCARD, "node.host: " + host + " is a wildcard",
                () -> Preflight.checkReachable("node.host", host));
        }
        for (final String host : new String[]{ "10.0.0.1", "::1", "no-such-host.example", "0.example" })
        {
            Preflight.checkReachable("node.host", host);
        }
    }

    @Test
    void shouldReportAFullDisk()
    {
        Preflight.checkDiskSpace(directory.resolve("not/yet/there"), 1);

        assertRefused(ErrorCode.DISK_FULL, "the disk for " + directory,
            () -> Preflight.checkDiskSpace(directory, Long.MAX_VALUE));
    }

    @Test
    void shouldReportAnUnwritableDirectory() throws IOException
    {
        Preflight.checkWritable(directory.resolve("not/yet/there"));
        final Path file = Files.writeString(directory.resolve("file"), "in the way");

        assertRefused(ErrorCode.DIRECTORY_UNWRITABLE, "cannot write in",
            () -> Preflight.checkWritable(file.resolve("below")));
    }

    @Test
    void shouldReportTooLittleMemory()
    {
        Preflight.checkMemory(1);

        assertRefused(ErrorCode.MEMORY_SHORT, "of memory available", () -> Preflight.checkMemory(Long.MAX_VALUE - 1));
    }

    private static void assertRefused(final ErrorCode error, final String part, final Runnable work)
    {
        final CodedException ex = assertThrows(CodedException.class, work::run);
        assertEquals(error, ex.error());
        assertTrue(ex.getMessage().startsWith(error.code() + " ") && ex.getMessage().contains(part), ex.getMessage());
    }
}
