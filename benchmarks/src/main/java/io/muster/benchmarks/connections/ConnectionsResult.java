package io.muster.benchmarks.connections;

import com.fasterxml.jackson.databind.node.ObjectNode;
import org.HdrHistogram.Histogram;

import java.io.PrintStream;
import java.util.Locale;

import static io.muster.node.text.PlainJson.JSON;

/** The result of {@code muster bench connections}, as a table and as JSON. */
final class ConnectionsResult
{
    /** Target: memory for a connection, with that of the kernel. */
    private static final int BYTES_MAX = 8 * 1024;

    private final ConnectionsOptions options;
    int heartbeatSeconds;
    NodeMemory nodeBefore;
    NodeMemory nodeAfter;
    NodeMemory nodeAtEnd;
    /** Memory of the kernel for both ends of the connections. */
    long kernelBytes;
    Histogram heartbeatNs;
    Histogram joinNs;
    double joinsPerSecond;
    long failures;

    ConnectionsResult(final ConnectionsOptions options)
    {
        this.options = options;
    }

    private long heap()
    {
        return perConnection(nodeAfter.heapBytes() - nodeBefore.heapBytes());
    }

    private long direct()
    {
        return perConnection(nodeAfter.directBytes() - nodeBefore.directBytes());
    }

    /** Both ends of each connection are on this machine, and have equal sockets. */
    private long kernel()
    {
        return perConnection(kernelBytes / 2);
    }

    private long perConnection(final long bytes)
    {
        return Math.max(0, Math.round((double)bytes / options.connections()));
    }

    private long bytesPerConnection()
    {
        return heap() + direct() + kernel();
    }

    /** Returns the connections that fit into the memory of the machine beside the node without connections. */
    private long connectionsMax()
    {
        return (SessionNodeProcess.MACHINE_BYTES - nodeBefore.residentBytes()) / Math.max(1, bytesPerConnection());
    }

    private static long micros(final Histogram ns, final double percentile)
    {
        return Math.round(ns.getValueAtPercentile(percentile) / 1e3);
    }

    void print(final PrintStream out)
    {
        out.printf(Locale.ROOT, "%nA session node with %,d connected players:%n%n", options.connections());
        line(out, "bytes per connection: heap", heap());
        line(out, "bytes per connection: direct memory", direct());
        line(out, "bytes per connection: kernel", kernel());
        out.printf(Locale.ROOT, "%-50s %,12d   <= %,d: %s%n", "bytes per connection: all", bytesPerConnection(),
            BYTES_MAX, bytesPerConnection() <= BYTES_MAX ? "yes" : "NO");
        line(out, "resident memory without connections, MiB", nodeBefore.residentBytes() >> 20);
        line(out, "connections that fit into 1 GiB", connectionsMax());
        line(out, "resident memory at the end, MiB", nodeAtEnd.residentBytes() >> 20);
        line(out, "heartbeat round trip p50, us", micros(heartbeatNs, 50));
        line(out, "heartbeat round trip p99, us", micros(heartbeatNs, 99));
        line(out, "joins per second", Math.round(joinsPerSecond));
        line(out, "join p50, us", micros(joinNs, 50));
        line(out, "join p99, us", micros(joinNs, 99));
        out.printf(Locale.ROOT,
            "%nEach player sends a heartbeat every %d s. A join: connect, log in, and take a seat in a running%n" +
            "instance, measured from its due time at %,d a second; then the player logs out. The session node has%n" +
            "its own process. Three masters, the game node and the players share the %d processors with it.%n",
            heartbeatSeconds, options.joinsPerSecond(), Runtime.getRuntime().availableProcessors());
        if (failures > 0)
        {
            out.printf(Locale.ROOT, "%nNOT VALID: %,d joining players were refused or disconnected.%n", failures);
        }
    }

    private static void line(final PrintStream out, final String label, final long value)
    {
        out.printf(Locale.ROOT, "%-50s %,12d%n", label, value);
    }

    ObjectNode json()
    {
        return JSON.createObjectNode()
            .put("connections", options.connections())
            .put("bytesPerConnection", bytesPerConnection())
            .put("joinsPerSecond", Math.round(joinsPerSecond))
            .put("p50Us", micros(joinNs, 50))
            .put("p99Us", micros(joinNs, 99))
            .put("heapBytesPerConnection", heap())
            .put("directBytesPerConnection", direct())
            .put("kernelBytesPerConnection", kernel())
            .put("connectionsIn1GiB", connectionsMax())
            .put("residentBytes", nodeAtEnd.residentBytes())
            .put("heartbeatP50Us", micros(heartbeatNs, 50))
            .put("heartbeatP99Us", micros(heartbeatNs, 99))
            .put("heartbeatSeconds", heartbeatSeconds)
            .put("failures", failures)
            .put("seconds", options.seconds())
            .put("processors", Runtime.getRuntime().availableProcessors());
    }
}
