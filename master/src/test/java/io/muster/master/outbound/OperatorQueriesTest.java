package io.muster.master.outbound;

import io.muster.node.Await;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

class OperatorQueriesTest
{
    private final OperatorQueries queries = new OperatorQueries(TimeUnit.MINUTES.toMillis(10));

    @Test
    void shouldReturnTheResult() throws Exception
    {
        final CompletableFuture<byte[]> result = execute(queries, (byte)7);
        final OperatorQueries.OperatorQuery query = awaitQuery();

        assertEquals(7, query.query().getByte(0));
        final DirectBuffer message = new UnsafeBuffer(new byte[]{8, 9, 10});
        query.complete(message, 2);

        assertArrayEquals(new byte[]{8, 9}, result.get());
        assertNull(queries.next(), "served once");
    }

    @Test
    void shouldRejectAMalformedQuery() throws Exception
    {
        final CompletableFuture<byte[]> result = execute(queries, (byte)7);
        awaitQuery().rejectMalformed();

        assertEquals(0, result.get().length);
    }

    @Test
    void shouldLetASecondQueryWaitForItsTurn() throws Exception
    {
        final CompletableFuture<byte[]> first = execute(queries, (byte)1);
        final OperatorQueries.OperatorQuery query = awaitQuery();

        final CompletableFuture<byte[]> second = new CompletableFuture<>();
        final Thread caller = new Thread(() -> second.complete(queries.execute(new byte[]{2})));
        caller.start();
        Await.until("the wait", () -> caller.getState() == Thread.State.TIMED_WAITING, Thread::yield);
        assertNull(queries.next());

        query.complete(new UnsafeBuffer(new byte[]{3}), 1);
        assertArrayEquals(new byte[]{3}, first.get());
        awaitQuery().complete(new UnsafeBuffer(new byte[]{4}), 1);
        assertArrayEquals(new byte[]{4}, second.get());
    }

    @Test
    void shouldTimeOutWithoutAResult()
    {
        final OperatorQueries unserved = new OperatorQueries(1);

        assertNull(unserved.execute(new byte[]{1}));
        assertNull(unserved.next(), "the query has timed out");
        assertNull(unserved.execute(new byte[]{2}), "the next query is accepted");
    }

    private static CompletableFuture<byte[]> execute(final OperatorQueries queries, final byte query)
    {
        return CompletableFuture.supplyAsync(() -> queries.execute(new byte[]{query}));
    }

    private OperatorQueries.OperatorQuery awaitQuery()
    {
        final AtomicReference<OperatorQueries.OperatorQuery> query = new AtomicReference<>();
        Await.until("a query", () -> query.get() != null, () -> query.set(queries.next()));
        return query.get();
    }
}
