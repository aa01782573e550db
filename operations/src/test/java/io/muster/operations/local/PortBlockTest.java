package io.muster.operations.local;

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
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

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

            final String lock = ".* " + ProcessHandle.current().pid() + " \\S+ " + kept.port(0) + " " +
                kept.port(PortBlock.SIZE - 1);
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
    void shouldHavePortsOfTheirOwnForTwentyNodesAndTheTools()
    {
        final PortBlock block = PortBlock.at(20_000);
        final List<Integer> ports = new ArrayList<>(List.of(block.adminPort(), block.hostAgentPort()));
        for (int slot = 0; slot < PortBlock.slotCount(); slot++)
        {
            final ProcessKind kind = slot < ProcessKind.MASTER.count() ? ProcessKind.MASTER : ProcessKind.SESSION;
            new NodeSpec(kind, 0, 0, "", block.firstPortOf(slot), null, null, null).ports().forEach(ports::add);
        }

        assertTrue(PortBlock.slotCount() >= 20);
        assertEquals(ports.size(), Set.copyOf(ports).size(), ports::toString);
        assertTrue(ports.stream().allMatch((port) -> port <= block.port(PortBlock.SIZE - 1)), ports::toString);
    }

    @Test
    void shouldRejectAPortBeyondItsEnd()
    {
        assertThrows(IllegalArgumentException.class, () -> PortBlock.at(20_000).port(PortBlock.SIZE));
    }
}
