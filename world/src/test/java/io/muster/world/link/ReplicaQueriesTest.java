package io.muster.world.link;

import io.aeron.logbuffer.FragmentHandler;
import io.muster.codecs.FindRecordsDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.QueryRefusedEncoder;
import io.muster.codecs.RefusalCode;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

class ReplicaQueriesTest implements WorldBackend
{
    private final ReplicaQueries queries = new Outbox(Thread::yield).queries();
    private final List<String> sent = new ArrayList<>();

    @Test
    void shouldFailEachQueryWithItsOwnCause()
    {
        final CompletableFuture<FoundRecords> silent = queries.find(new RecordSearch("nodes"));
        final CompletableFuture<FoundRecords> refused = queries.find(new RecordSearch("none"));
        queries.flush(this, 41, 0);
        assertEquals(List.of("query 1 of 41 at 500", "query 2 of 41 at 500"), sent);

        final ExpandableArrayBuffer result = new ExpandableArrayBuffer();
        final int length = new QueryRefusedEncoder().wrapAndApplyHeader(result, 0, new MessageHeaderEncoder())
            .queryId(2).code(RefusalCode.TABLE_UNKNOWN).known("").limit();
        queries.onQueryResult(QueryRefusedEncoder.TEMPLATE_ID, result, 0, length);
        queries.onQueryTimeout(1);

        assertEquals(RefusalCode.TABLE_UNKNOWN, codeOf(refused));
        assertEquals(RefusalCode.MASTER_UNAVAILABLE, codeOf(silent));
    }

    @Test
    void shouldRefuseAQueryBeyondTheLimitUntilAnotherEnds()
    {
        IntStream.range(0, ReplicaQueries.QUERIES_MAX).forEach((i) -> queries.find(new RecordSearch("nodes")));
        assertEquals(RefusalCode.QUERIES_FULL, codeOf(queries.find(new RecordSearch("nodes"))));

        queries.flush(this, 41, 0);
        queries.onQueryTimeout(1);

        assertFalse(queries.find(new RecordSearch("nodes")).isDone());
    }

    private static RefusalCode codeOf(final CompletableFuture<FoundRecords> result)
    {
        return result.handle((page, error) -> ReadRefusal.codeOf(error, RefusalCode.NONE)).getNow(null);
    }

    @Override
    public long position()
    {
        return 500;
    }

    @Override
    public boolean sendQuery(final DirectBuffer buffer, final int length, final long queryId, final long nowNs)
    {
        final FindRecordsDecoder query =
            new FindRecordsDecoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderDecoder());
        return sent.add("query " + query.queryId() + " of " + query.nodeId() + " at " + query.position());
    }

    @Override
    public int poll(final long nowNs, final FragmentHandler packets)
    {
        return 0;
    }

    @Override
    public boolean sendCommand(final DirectBuffer buffer, final int offset, final int length)
    {
        return false;
    }

    @Override
    public void sendPacket(final int nodeId, final DirectBuffer buffer, final int length)
    {
    }

    @Override
    public void onPeerUp(final int nodeId, final String playEndpoint)
    {
    }

    @Override
    public void onPeerGone(final int nodeId)
    {
    }

    @Override
    public void close()
    {
    }
}
