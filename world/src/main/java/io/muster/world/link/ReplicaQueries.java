package io.muster.world.link;

import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.QueryRefusedDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.node.link.QueryListener;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteOrder;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;

/**
 * Carries queries from any thread to the replicas, and their results back. A result shows at least the state that this
 * node has seen in events. Futures complete on the agent's thread, so their callbacks must not block.
 */
public final class ReplicaQueries implements QueryListener
{
    /** Queries without a result. A further query fails at once with QUERIES_FULL. */
    static final int QUERIES_MAX = 1_024;

    private final Semaphore permits = new Semaphore(QUERIES_MAX);
    private final Queue<UnsentQuery> unsent = new ConcurrentLinkedQueue<>();
    private final Map<Long, CompletableFuture<DirectBuffer>> sent = new HashMap<>();
    private final MutableDirectBuffer buffer = new ExpandableArrayBuffer();
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final Runnable wake;

    private long lastQueryId;

    /** The fields that every query has. */
    public record QueryHead(long queryId, long position, int nodeId)
    {
    }

    /** A query that is written on the agent's thread. */
    @FunctionalInterface
    public interface QueryEncoding
    {
        /** Writes the query at offset 0, header first. @return its length, which is the encoder's limit. */
        int encode(MutableDirectBuffer buffer, MessageHeaderEncoder header, QueryHead head);
    }

    private record UnsentQuery(QueryEncoding message, CompletableFuture<DirectBuffer> result)
    {
    }

    ReplicaQueries(final Runnable wake)
    {
        this.wake = wake;
    }

    /**
     * Sends a query. The future fails with a {@link ReadRefusal}: the code of the replica, QUERIES_FULL, or
     * MASTER_UNAVAILABLE if no replica replies in time.
     *
     * @return a copy of the well-formed result, header first.
     */
    public CompletableFuture<DirectBuffer> send(final QueryEncoding message)
    {
        if (!permits.tryAcquire())
        {
            return CompletableFuture.failedFuture(new ReadRefusal(RefusalCode.QUERIES_FULL));
        }
        final CompletableFuture<DirectBuffer> result = new CompletableFuture<>();
        final CompletableFuture<DirectBuffer> released = result.whenComplete((frame, error) -> permits.release());
        unsent.add(new UnsentQuery(message, result));
        wake.run();
        return released;
    }

    /** Reads one page of the records of a table. The future fails as that of {@link #send}. */
    public CompletableFuture<FoundRecords> find(final RecordSearch search)
    {
        return send(search::encode).thenApply(FoundRecords::of);
    }

    /** Sends what waits. Only the agent calls this method. @return work done. */
    public int flush(final WorldBackend backend, final int nodeId, final long nowNs)
    {
        int work = 0;
        for (; work < QUERIES_MAX && !unsent.isEmpty(); work++)
        {
            final UnsentQuery query = unsent.remove();
            final long queryId = ++lastQueryId;
            final int length = query.message.encode(buffer, header, new QueryHead(queryId, backend.position(), nodeId));
            sent.put(queryId, query.result);
            if (!backend.sendQuery(buffer, length, queryId, nowNs))
            {
                fail(queryId, RefusalCode.QUERIES_FULL);
            }
        }
        return work;
    }

    @Override
    public void onQueryResult(final int templateId, final DirectBuffer frame, final int offset, final int length)
    {
        final long queryId = frame.getLong(offset + MessageHeaderDecoder.ENCODED_LENGTH, ByteOrder.LITTLE_ENDIAN);
        if (templateId == QueryRefusedDecoder.TEMPLATE_ID)
        {
            final QueryRefusedDecoder refusal = new QueryRefusedDecoder();
            fail(queryId, refusal.wrapAndApplyHeader(frame, offset, new MessageHeaderDecoder()).code());
            return;
        }
        final byte[] copy = new byte[length];
        frame.getBytes(offset, copy);
        sent.remove(queryId).complete(new UnsafeBuffer(copy));
    }

    @Override
    public void onQueryTimeout(final long queryId)
    {
        fail(queryId, RefusalCode.MASTER_UNAVAILABLE);
    }

    private void fail(final long queryId, final RefusalCode code)
    {
        sent.remove(queryId).completeExceptionally(new ReadRefusal(code));
    }
}
