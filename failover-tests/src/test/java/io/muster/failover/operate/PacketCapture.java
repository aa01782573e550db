package io.muster.failover.operate;

import io.muster.failover.MusterProcess;
import io.muster.node.Await;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Records the packets of the loopback interface. Use it only in a network namespace of the test. */
final class PacketCapture
{
    /** Reads until its input is closed and no packet waits. Prints the number of packets that the kernel dropped. */
    private static final String PROGRAM = """
        import select, socket, struct, sys
        SO_RCVBUFFORCE, ETH_P_IP, SOL_PACKET, PACKET_STATISTICS = 33, 0x800, 263, 6
        left_out = set(map(int, sys.argv[1:]))
        tap = socket.socket(socket.AF_PACKET, socket.SOCK_DGRAM)
        tap.setsockopt(socket.SOL_SOCKET, SO_RCVBUFFORCE, 256 << 20)
        tap.bind(('lo', ETH_P_IP))
        print('capturing', flush=True)
        with open('tcp', 'wb') as tcp, open('udp', 'wb') as udp:
            while tap in select.select([tap, sys.stdin], [], [])[0]:
                packet = tap.recv(1 << 17)
                if packet[9] != socket.IPPROTO_TCP:
                    udp.write(packet)
                elif left_out.isdisjoint(struct.unpack_from('!HH', packet, (packet[0] & 15) * 4)):
                    tcp.write(packet)
        print('dropped', struct.unpack('II', tap.getsockopt(SOL_PACKET, PACKET_STATISTICS, 8))[1])
        """;

    private final Path folder;
    private final MusterProcess process;

    /** @param leftOut TCP ports whose packets are not recorded. */
    PacketCapture(final Path folder, final List<Integer> leftOut) throws IOException
    {
        this.folder = Files.createDirectories(folder);
        process = MusterProcess.start(folder,
            Stream.concat(Stream.of("python3", "-c", PROGRAM), leftOut.stream().map(String::valueOf)).toList());
        Await.until(Operator.COMMAND_S, process::text, () -> process.out().contains("capturing"));
    }

    /** Ends the capture, which must be complete. */
    void stop() throws IOException
    {
        process.process().getOutputStream().close();
        assertEquals("capturing\ndropped 0\n", process.awaitEnd(Operator.COMMAND_S).text());
    }

    /** Returns the packets, with a character for each byte. @param protocol {@code tcp} or {@code udp}. */
    String packets(final String protocol) throws IOException
    {
        return Files.readString(folder.resolve(protocol), StandardCharsets.ISO_8859_1);
    }
}
