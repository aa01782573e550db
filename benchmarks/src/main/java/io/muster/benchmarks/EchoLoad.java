package io.muster.benchmarks;

import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.client.EgressListener;
import io.aeron.logbuffer.Header;
import org.HdrHistogram.Histogram;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.concurrent.TimeUnit;

/** Sends messages of one size as a client of raw Aeron Cluster. */
public final class EchoLoad implements ClusterLoad, EgressListener
{
    /** Length of a message with a single command. */
    public static final int COMMAND_BYTES = 64;

    private static final int POLLS_PER_CYCLE = 16;

    private final UnsafeBuffer message;
    private final SendSchedule schedule = new SendSchedule();
    private final Histogram roundTripNs;
    private final AeronCluster cluster;
    private final int window;
    private long sent;
    private long echoed;
    private long nowNs;

    /** Sends messages of {@link #COMMAND_BYTES}. */
    public EchoLoad(
        final LoadClient client, final String ingressEndpoints, final int window, final Histogram roundTripNs)
    {
        this(client, ingressEndpoints, COMMAND_BYTES, window, roundTripNs);
    }

    /**
     * Connects to the cluster.
     *
     * @param messageBytes length of each message, at least 8.
     * @param window       maximum number of messages without a reply.
     */
    public EchoLoad(
        final LoadClient client,
        final String ingressEndpoints,
        final int messageBytes,
        final int window,
        final Histogram roundTripNs)
    {
        message = new UnsafeBuffer(new byte[messageBytes]);
        this.window = window;
        this.roundTripNs = roundTripNs;
        final String channel = "aeron:udp?term-length=" + client.settings.termBytes;
        cluster = AeronCluster.connect(new AeronCluster.Context()
            .aeron(client.aeron)
            .ownsAeronClient(false)
            .ingressChannel(channel)
            .ingressEndpoints(ingressEndpoints)
            .isIngressExclusive(true)
            .egressChannel(channel + "|endpoint=127.0.0.1:0")
            .egressListener(this)
            // As in the link of a node: the default, twice the leader's timeout, closes the client in an election.
            .newLeaderTimeoutNs(TimeUnit.SECONDS.toNanos(3))
            .messageTimeoutNs(TimeUnit.SECONDS.toNanos(30)));
    }

    @Override
    public int poll(final long timeNs)
    {
        nowNs = timeNs;
        int work = 0;
        while (sent - echoed < window && schedule.isDue(nowNs) && offer())
        {
            work++;
        }
        int polls = POLLS_PER_CYCLE;
        int fragments;
        do
        {
            fragments = cluster.pollEgress();
            work += fragments;
        }
        while (fragments > 0 && --polls > 0);
        return work;
    }

    private boolean offer()
    {
        message.putLong(0, schedule.dueNs(nowNs));
        if (cluster.offer(message, 0, message.capacity()) < 0)
        {
            return false;
        }
        schedule.advance();
        sent++;
        return true;
    }

    @Override
    public void onMessage(
        final long clusterSessionId,
        final long timestamp,
        final DirectBuffer buffer,
        final int offset,
        final int length,
        final Header header)
    {
        echoed++;
        roundTripNs.recordValue(System.nanoTime() - buffer.getLong(offset));
    }

    /** Messages in flight to the previous leader are lost. They are not sent again. */
    @Override
    public void onNewLeader(
        final long clusterSessionId,
        final long leadershipTermId,
        final int leaderMemberId,
        final String ingressEndpoints)
    {
        sent = echoed;
    }

    @Override
    public boolean isReady()
    {
        return true;
    }

    @Override
    public long commands()
    {
        return echoed;
    }

    @Override
    public void setRate(final int commandsPerSecond, final long timeNs)
    {
        schedule.start(commandsPerSecond, timeNs);
    }

    @Override
    public void close()
    {
        cluster.close();
    }
}
