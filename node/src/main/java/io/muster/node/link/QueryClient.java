package io.muster.node.link;

import io.aeron.Aeron;
import io.aeron.FragmentAssembler;
import io.aeron.Subscription;
import io.aeron.logbuffer.Header;
import io.muster.codecs.CaptureWay;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.QueryRefusedDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.StreamIds;
import io.muster.codecs.frame.Flow;
import io.muster.node.capture.CaptureRing;
import io.muster.node.metrics.DurationHistogram;
import io.muster.node.peer.RetriedPublication;
import io.muster.node.settings.MasterMembers;
import io.muster.node.status.Counters;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.status.AtomicCounter;

import java.util.List;

import static io.muster.codecs.frame.MusterFrames.FRAMES;

/**
 * Sends queries to the replicas outside the log, in turn, so that followers share the load. If a replica does not
 * respond, is behind the requested position or has too many queries, the query goes to the next one. Owned by one
 * agent's thread.
 */
public final class QueryClient implements AutoCloseable
{
    /** Maximum length of a query, header included. */
    public static final int QUERY_BYTES_MAX = 512;

    private static final Flow RESULTS = Flow.of("replica>client,player");
    private static final int FRAGMENT_LIMIT = 32;
    private static final int SCANS_PER_RETRY = 4;

    private final LinkSettings settings;
    private final QueryListener listener;
    private final CaptureRing capture;
    private final Subscription results;
    private final RetriedPublication[] replicas;
    private final FragmentAssembler resultAssembler = new FragmentAssembler(this::onResult);
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final QueryRefusedDecoder queryRefused = new QueryRefusedDecoder();
    private final PendingQueries pending;
    private final AtomicCounter sent;
    private final AtomicCounter resent;
    private final AtomicCounter completed;
    private final AtomicCounter refused;
    private final AtomicCounter timedOut;
    private final AtomicCounter dropped;
    private final DurationHistogram latency;
    private long nowNs;
    private long scannedNs;
    private int replicaIndex;

    /**
     * @param resultEndpoint the node's event endpoint, {@code host:port}, to which the replicas send results.
     * @param capture        records all queries and results.
     */
    public QueryClient(
        final LinkSettings settings,
        final Aeron aeron,
        final String resultEndpoint,
        final QueryListener listener,
        final Counters counters,
        final CaptureRing capture)
    {
        this.settings = settings;
        this.listener = listener;
        this.capture = capture;
        pending = new PendingQueries(settings.queriesMax, QUERY_BYTES_MAX);
        sent = counters.counter("queries_asked_total", "queries sent to the replicas");
        resent = counters.counter("queries_asked_again_total", "queries sent to another replica");
        completed = counters.counter("queries_answered_total", "query results received, without refusals");
        refused = counters.counter("queries_refused_total", "queries refused by a replica");
        timedOut = counters.counter("queries_unanswered_total", "queries that timed out");
        dropped = counters.counter("answers_dropped_total", "query results dropped: late, duplicate or malformed");
        latency = counters.histogram("muster_query_seconds", "time from sending a query to its result");
        results = aeron.addSubscription("aeron:udp?endpoint=" + resultEndpoint, StreamIds.QUERY_RESULTS);
        final List<MasterMembers.Member> members = settings.members.all();
        replicas = new RetriedPublication[members.size()];
        for (int i = 0; i < replicas.length; i++)
        {
            final String endpoint = members.get(i).endpoint(MasterMembers.ReplicaPort.QUERIES);
            replicas[i] = RetriedPublication.add(aeron,
                "aeron:udp?term-length=256k|mtu=" + settings.smallMtuBytes + "|endpoint=" + endpoint,
                StreamIds.QUERIES);
        }
    }

    /**
     * Sends a query to a replica, and to others until there is a result.
     *
     * @param queryId the id in the message; no pending query may have it.
     * @return false if too many queries are pending.
     */
    public boolean send(
        final DirectBuffer buffer, final int offset, final int length, final long queryId, final long startTimeNs)
    {
        if (length > QUERY_BYTES_MAX)
        {
            throw new IllegalArgumentException("a query has at most " + QUERY_BYTES_MAX + " bytes, not " + length);
        }
        final int slot = pending.add(buffer, offset, length, queryId, startTimeNs);
        if (slot == PendingQueries.NO_SLOT)
        {
            return false;
        }

        capture.captureMessage(CaptureWay.TO_MASTER, buffer, offset, length);
        nowNs = startTimeNs;
        sent.incrementRelease();
        sendToNext(slot);
        return true;
    }

    /** Receives results, retries queries without one, and times out the others. @return work done. */
    public int poll(final long newNowNs)
    {
        nowNs = newNowNs;
        for (final RetriedPublication replica : replicas)
        {
            replica.poll();
        }
        final int taken = results.poll(resultAssembler, FRAGMENT_LIMIT);
        final boolean isScanDue = nowNs - scannedNs >= settings.queryRetryNs / SCANS_PER_RETRY;
        return isScanDue && pending.count() != 0 ? taken + scan() : taken;
    }

    @Override
    public void close()
    {
        CloseHelper.quietCloseAll(replicas);
        CloseHelper.quietClose(results);
    }

    private int scan()
    {
        scannedNs = nowNs;
        int work = 0;
        for (int slot = pending.next(0); slot != PendingQueries.NO_SLOT; slot = pending.next(slot + 1))
        {
            if (nowNs - pending.startNs(slot) >= settings.queryTimeoutNs)
            {
                giveUp(slot);
                work++;
            }
            else if (nowNs - pending.sentNs(slot) >= settings.queryRetryNs)
            {
                resent.incrementRelease();
                sendToNext(slot);
                work++;
            }
        }
        return work;
    }

    /** Sends a query to the next connected replica. If there is none, the next scan retries it. */
    private void sendToNext(final int slot)
    {
        for (int tries = 0; tries < replicas.length; tries++)
        {
            replicaIndex = replicaIndex + 1 == replicas.length ? 0 : replicaIndex + 1;
            final int offset = pending.offset(slot);
            if (replicas[replicaIndex].offer(pending.messages(), offset, pending.length(slot)))
            {
                break;
            }
        }
        pending.onSent(slot, nowNs);
    }

    private void giveUp(final int slot)
    {
        final long queryId = pending.queryId(slot);
        pending.remove(slot);
        timedOut.incrementRelease();
        listener.onQueryTimeout(queryId);
    }

    /** Every result begins with the query id and the position, as {@code QueryRefused} does. */
    void onResult(final DirectBuffer buffer, final int offset, final int length, final Header aeronHeader)
    {
        capture.captureMessage(CaptureWay.FROM_MASTER, buffer, offset, length);
        if (FRAMES.check(RESULTS, buffer, offset, length) != RefusalCode.NONE)
        {
            dropped.incrementRelease();
            return;
        }
        header.wrap(buffer, offset);
        final long queryId = queryRefused.wrap(
            buffer,
            offset + MessageHeaderDecoder.ENCODED_LENGTH,
            QueryRefusedDecoder.BLOCK_LENGTH,
            QueryRefusedDecoder.SCHEMA_VERSION).queryId();
        final int slot = pending.find(queryId);
        if (slot == PendingQueries.NO_SLOT)
        {
            dropped.incrementRelease();
        }
        else if (header.templateId() == QueryRefusedDecoder.TEMPLATE_ID)
        {
            onRefused(slot, buffer, offset, length);
        }
        else
        {
            completed.incrementRelease();
            latency.record(nowNs - pending.startNs(slot), 1);
            pending.remove(slot);
            listener.onQueryResult(header.templateId(), buffer, offset, length);
        }
    }

    /** Tries each other replica once. After a full round the next scan retries the query. */
    private void onRefused(final int slot, final DirectBuffer buffer, final int offset, final int length)
    {
        refused.incrementRelease();
        final RefusalCode code = queryRefused.code();
        if (code != RefusalCode.QUERIES_FULL && code != RefusalCode.POSITION_NOT_REACHED)
        {
            pending.remove(slot);
            listener.onQueryResult(QueryRefusedDecoder.TEMPLATE_ID, buffer, offset, length);
        }
        else if (pending.attempts(slot) % replicas.length != 0)
        {
            resent.incrementRelease();
            sendToNext(slot);
        }
    }
}
