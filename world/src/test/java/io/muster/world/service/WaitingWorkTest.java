package io.muster.world.service;

import com.fasterxml.jackson.databind.JsonNode;
import io.muster.codecs.Trigger;
import io.muster.world.link.Outbox;
import io.muster.world.store.Commit;
import io.muster.world.store.MemoryStore;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Work without a method, over times that are too long for the simulation. */
class WaitingWorkTest
{
    private static final long ADA = 1;
    private static final long DAY_MS = TimeUnit.DAYS.toMillis(1);

    private final AtomicLong nowMs = new AtomicLong(DAY_MS);
    private final MemoryStore store = new MemoryStore(nowMs::get);
    private final ServiceParts parts = new ServiceParts(store, new Outbox(() -> {}), null, null, null, null,
        new ServiceEnvironment(1, nowMs::get, new Random(1)));
    private final WorkOperations work = new WorkOperations(parts);

    /** The catalog loads its empty list of methods in two cycles. */
    WaitingWorkTest()
    {
        parts.catalog.poll(1);
        parts.catalog.poll(2);
    }

    @Test
    void shouldNeverDropAHook()
    {
        add(ADA, 5, Trigger.MATCH_ENDED);
        for (int day = 0; day < 120; day++)
        {
            store.dueOwners(nowMs.addAndGet(DAY_MS), 9).join().forEach(parts.due::visit);
        }

        assertEquals(List.of("121"), work.failed(0, 9).join().findValuesAsText("attempts"));
    }

    @Test
    void shouldLetAnErasureWaitSevenDaysForItsHook()
    {
        final List<String> warnings = new ArrayList<>();
        final Closings closings = new Closings(parts, warnings::add);
        add(ADA, Inboxes.DELETION_ID, Trigger.ACCOUNT_DELETED);
        nowMs.addAndGet(7 * DAY_MS - 1);
        assertTrue(closings.settle(ADA).isCompletedExceptionally());

        nowMs.incrementAndGet();
        closings.settle(ADA).join();
        assertEquals(1, warnings.size());
    }

    @Test
    void shouldDropARemovedJobOnlyIfNoRunIsOwed()
    {
        store.commit(Commit.of(Books.CLUSTER, Task.run(5, 0, Trigger.JOB, "a.removed", "").put(0, "j1"),
            Task.run(6, 0, Trigger.JOB, "a.owed", "").after(null).put(0, "j2")));
        parts.due.visit(Books.CLUSTER);

        assertEquals(List.of("a.owed"), work.of(0, 0, 9).join().findValuesAsText("name"));
    }

    @Test
    void shouldCountAndPageFailedWorkBehindClosedEntries()
    {
        LongStream.rangeClosed(1, 300).forEach((owner) -> add(owner, 5, Trigger.LOGGED_IN));
        LongStream.rangeClosed(1, 298).filter((it) -> it != 9).forEach((owner) -> work.cancel(owner, "5"));
        parts.failed.poll(0);
        parts.failed.poll(TimeUnit.MINUTES.toNanos(1));
        assertEquals(3, parts.failed.poll(TimeUnit.MINUTES.toNanos(1)));

        final JsonNode page = work.failed(0, 2).join();
        assertEquals(List.of("9", "299"), page.findValuesAsText("accountId"));
        assertEquals(List.of("300"), work.failed(page.get("next").asLong(), 2).join().findValuesAsText("accountId"));
    }

    private void add(final long owner, final long id, final Trigger hook)
    {
        parts.inboxes.add(owner, Task.run(id, nowMs.get(), hook, "", "null"));
    }
}
