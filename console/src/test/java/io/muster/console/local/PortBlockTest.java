package io.muster.console.local;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class PortBlockTest
{
    @Test
    void shouldNotClaimTheSamePortsTwice()
    {
        try (PortBlock one = PortBlock.claim(); PortBlock other = PortBlock.claim())
        {
            assertNotEquals(one.port(0), other.port(0));
        }
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void shouldKeepItsLockWhenAnotherBlockIsReleased() throws IOException
    {
        try (PortBlock kept = PortBlock.claim())
        {
            PortBlock.claim().close();

            final String lock = ".* " + ProcessHandle.current().pid() + " \\S+ " + kept.port(0) + " " + kept.port(0);
            assertTrue(Files.readAllLines(Path.of("/proc/locks")).stream().anyMatch((line) -> line.matches(lock)));
        }
    }

    @Test
    void shouldDetectATcpPortInUse() throws Exception
    {
        try (PortBlock block = PortBlock.claim(); ServerSocket socket = new ServerSocket())
        {
            assertEquals(0, PortBlock.firstTaken(block.port(0)));
            socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), block.port(42)));

            assertEquals(block.port(42), PortBlock.firstTaken(block.port(0)));
        }
    }

    @Test
    void shouldDetectAUdpPortInUse() throws Exception
    {
        try (PortBlock block = PortBlock.claim(); DatagramSocket socket = new DatagramSocket(null))
        {
            socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), block.port(7)));

            assertEquals(block.port(7), PortBlock.firstTaken(block.port(0)));
        }
    }

    @Test
    void shouldRejectAPortBeyondItsEnd()
    {
        assertThrows(IllegalArgumentException.class, () -> PortBlock.at(20_000).port(PortBlock.SIZE));
    }
}
