package io.muster.operations.operate;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.operations.progress.WaitNotice;
import org.junit.jupiter.api.Test;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Waits for a drain that takes an hour. */
class OperationWaitTest
{
    private static final long HOUR_MS = TimeUnit.HOURS.toMillis(1);

    private final StringWriter err = new StringWriter();
    private long nowMs;

    /** A cluster whose log position is the time of its log. */
    private record DrainingCluster(LongSupplier logMs, WaitNotice notice) implements Operations
    {
        @Override
        public Operation find(final long id)
        {
            return new Operation(JsonNodeFactory.instance.objectNode().put("id", id).put("kind", "drain")
                .put("state", position() < HOUR_MS ? "running" : "done"));
        }

        @Override
        public List<Operation> find(final String where, final int rowsMax)
        {
            throw new UnsupportedOperationException();
        }

        @Override
        public Operation cancel(final long id, final String by)
        {
            throw new UnsupportedOperationException();
        }

        @Override
        public long position()
        {
            return logMs.getAsLong();
        }
    }

    private Operation await(final LongSupplier logMs)
    {
        final Operations cluster = new DrainingCluster(logMs, new WaitNotice(new PrintWriter(err)));
        return new OperationWait(cluster, () -> TimeUnit.MILLISECONDS.toNanos(nowMs), (ms) -> nowMs += ms)
            .awaitEnd(cluster.find(3), (running) -> {});
    }

    private long silentFromTo(final long fromMs, final long toMs)
    {
        if (nowMs >= fromMs && nowMs < toMs)
        {
            throw ErrorCode.REPLICAS_UNREACHABLE.exception("no master replies");
        }
        return nowMs;
    }

    @Test
    void shouldWaitThroughAnElectionAsLongAsTheLogAdvances()
    {
        assertTrue(await(() -> silentFromTo(10_000, 12_000)).isDone());
        assertEquals("", err.toString());
    }

    @Test
    void shouldReportAnOutageAndWaitForItsEnd()
    {
        assertTrue(await(() -> silentFromTo(10_000, 16_000)).isDone());
        assertEquals(List.of("drain op-3 waits: no master has replied for 5 s"), err.toString().lines().toList());
    }

    @Test
    void shouldGiveUpIfNoMasterReplies()
    {
        assertEquals("M0326 drain op-3 has no result: no master has replied for 120 s",
            assertThrows(CodedException.class, () -> await(() -> silentFromTo(1, HOUR_MS))).getMessage());
        assertEquals(OperationWait.STALL_MS_MAX, nowMs);
    }

    @Test
    void shouldGiveUpIfAMasterRepliesWithoutALeader()
    {
        assertEquals("M0326 drain op-3 has no result: no master has led for 120 s",
            assertThrows(CodedException.class, () -> await(() -> Math.min(nowMs, 10_000))).getMessage());
    }
}
