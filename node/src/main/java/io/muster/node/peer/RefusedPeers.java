package io.muster.node.peer;

import io.muster.node.error.ErrorCode;
import io.muster.node.status.Counters;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.status.AtomicCounter;

import java.net.InetSocketAddress;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Counts what was refused, and reports the sources of refused streams, one line in ten seconds at most. */
final class RefusedPeers
{
    private static final long REPORT_INTERVAL_NS = TimeUnit.SECONDS.toNanos(10);

    private final AtomicCounter streams;
    private final AtomicCounter datagrams;
    private final NanoClock clock;
    private final Consumer<String> warnings;
    private long reported;
    private long reportedNs;

    RefusedPeers(final Counters counters, final NanoClock clock, final Consumer<String> warnings)
    {
        streams = counters.counter(
            "peers_refused_total", "attempts to begin a stream without the cluster's key");
        datagrams = counters.counter(
            "peer_datagrams_refused_total", "datagrams from addresses that have not begun their stream with the key");
        this.clock = clock;
        this.warnings = warnings;
    }

    void onUnsignedStream(final InetSocketAddress source, final int streamId, final String receiver)
    {
        final long count = streams.incrementRelease() + 1;
        final long nowNs = clock.nanoTime();
        if (reported == 0 || nowNs - reportedNs >= REPORT_INTERVAL_NS)
        {
            warnings.accept(ErrorCode.PEER_REFUSED.code() + " refused a stream from " +
                source.getAddress().getHostAddress() + ':' + source.getPort() + " to " +
                receiver + " (stream " + streamId +
                "), which was not signed with the cluster's key; attempts since the last report: " +
                (count - reported));
            reported = count;
            reportedNs = nowNs;
        }
    }

    void onUnverifiedDatagram()
    {
        datagrams.incrementRelease();
    }
}
