package io.muster.world.service;

import com.fasterxml.jackson.databind.JsonNode;
import io.muster.codecs.Trigger;
import io.muster.world.store.Commit;
import io.muster.world.store.MemoryStore;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

/** Work without a method, over times that are too long for the simulation. */
class WaitingWorkTest
{
    private static final long ADA = 1;
    private static final long DAY_MS = TimeUnit.DAYS.toMillis(1);

    private final AtomicLong nowMs = new AtomicLong(DAY_MS);
    private final MemoryStore store = new MemoryStore(nowMs::get);
    private final ScriptedNode node = new ScriptedNode(store, nowMs::get, 1);
    private final ServiceParts parts = node.parts;
    private final WorkOperations work = new WorkOperations(parts);

    /** The catalog loads its empty list of methods. */
    WaitingWorkTest()
    {
        parts.catalog.poll(1);
        node.settle();
    }

    @Test
    void shouldNeverDropAHook()
    {
        add(ADA, 5, Trigger.MATCH_ENDED);
        for (int day = 0; day < 120; day++)
        {
            store.dueOwners(nowMs.addAndGet(DAY_MS), 9).join().forEach(parts.due::visit);
            node.settle();
        }

        assertEquals(List.of("121"), node.resultOf(work.failed(0, 9)).findValuesAsText("attempts"));
    }

    @Test
    void shouldLetAnErasureWaitSevenDaysForItsHook()
    {
        final List<String> warnings = new ArrayList<>();
        final Closings closings = new Closings(parts, warnings::add);
        add(ADA, Inboxes.DELETION_ID, Trigger.ACCOUNT_DELETED);
        nowMs.addAndGet(7 * DAY_MS - 1);
        assertThrows(CompletionException.class, () -> node.resultOf(closings.settle(ADA)));

        nowMs.incrementAndGet();
        node.resultOf(closings.settle(ADA));
        assertEquals(1, warnings.size());
    }

    @Test
    void shouldDropARemovedJobOnlyIfNoRunIsOwed()
    {
        store.commit(Commit.of(Books.CLUSTER, Task.run(5, 0, Trigger.JOB, "a.removed", "").put(0, "j1"),
            Task.run(6, 0, Trigger.JOB, "a.owed", "").after(null).put(0, "j2")));
        node.resultOf(parts.due.visit(Books.CLUSTER));

        assertEquals(List.of("a.owed"), node.resultOf(work.of(0, 0, 9)).findValuesAsText("name"));
    }

    @Test
    void shouldCountAndPageFailedWorkBehindClosedEntries()
    {
        LongStream.rangeClosed(1, 300).forEach((owner) -> add(owner, 5, Trigger.LOGGED_IN));
        LongStream.rangeClosed(1, 298).filter((it) -> it != 9)
            .forEach((owner) -> node.resultOf(work.cancel(owner, "5")));
        parts.failed.poll(0);
        parts.failed.poll(TimeUnit.MINUTES.toNanos(1));
        node.settle();
        assertEquals(3, parts.failed.poll(TimeUnit.MINUTES.toNanos(1)));

        final JsonNode page = node.resultOf(work.failed(0, 2));
        assertEquals(List.of("9", "299"), page.findValuesAsText("accountId"));
        assertEquals(List.of("300"),
            node.resultOf(work.failed(page.get("next").asLong(), 2)).findValuesAsText("accountId"));
    }

    private void add(final long owner, final long id, final Trigger hook)
    {
        node.resultOf(parts.inboxes.add(owner, Task.run(id, nowMs.get(), hook, "", "null")));
    }
}
