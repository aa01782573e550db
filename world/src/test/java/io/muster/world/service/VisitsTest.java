package io.muster.world.service;

import io.muster.codecs.Trigger;
import io.muster.codecs.world.StoreLimits;
import io.muster.world.store.MemoryStore;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

import static io.muster.world.service.ScriptedNode.add;
import static io.muster.world.service.ScriptedNode.ran;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** A visit of three batches of accounts, in which each method takes a millisecond. */
class VisitsTest
{
    private static final long ACCOUNTS = 600;

    private final AtomicLong nowMs = new AtomicLong(1_000_000);
    private final MemoryStore store = new MemoryStore(nowMs::get);
    private final ScriptedNode node = new ScriptedNode(store, nowMs::get, 1, ACCOUNTS).offering(Trigger.TIMER);

    @ParameterizedTest
    @CsvSource({ "false, 1", "true, 257" })
    void shouldPauseAsLongAsABatchHasTakenOnlyWhileSomebodyPlays(final boolean isPlayed, final long expectedMs)
    {
        node.method = (input) ->
        {
            nowMs.incrementAndGet();
            return ran("", add("gift", 1));
        };
        node.parts.playedMs = isPlayed ? nowMs.get() : 0;
        final Task visit = new Task(Task.Sort.VISIT, 7, 0, 0, 0, "TIMER buy",
            Task.textOf(new Visits.Reach(0, 0, "{}")), null, null, 0);
        node.resultOf(node.parts.commit(Books.CLUSTER, visit.put(StoreLimits.SERVICES, nowMs.get(), visit.key())));
        node.resultOf(node.parts.due.visit(Books.CLUSTER));

        long pausedMs = 0;
        for (; node.runs.size() == 256 && pausedMs < 1_000; pausedMs++)
        {
            nowMs.incrementAndGet();
            node.nowNs += TimeUnit.MILLISECONDS.toNanos(1);
            node.settle();
        }

        assertEquals(List.of(expectedMs, 512), List.of(pausedMs, node.runs.size()));
    }
}
