package io.muster.world.store;

import io.muster.node.Await;
import io.muster.node.status.Counters;
import io.muster.world.couchbase.MockBucket;
import io.muster.world.sql.DatabaseUrl;
import io.muster.world.sql.LocalPostgres;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** The queues of events in each kind of database. */
@Tag("databases")
@Tag("clusterless")
class EventQueueIT
{
    private static final int OWNERS = 20;
    private static final EventOutlets OUTLETS =
        new EventOutlets(List.of("first", "second"), (owner, entry) -> owner + "/" + entry.entry());

    @Test
    void shouldMoveWaitingEventsWithTheirSlotsInSqlite(@TempDir final Path folder)
    {
        try (DatabaseStore store = open(DatabaseUrl.ofFile(folder.resolve("store.db")), ""))
        {
            check(store, () -> addShard(store, "sqlite:store-1.db"));
        }
    }

    @Test
    void shouldMoveWaitingEventsWithTheirSlotsInPostgres()
    {
        try (LocalPostgres server = new LocalPostgres();
            DatabaseStore store = open(server.createDatabase("first"), server.password()))
        {
            check(store, () -> addShard(store, server.createDatabase("second").toString()));
        }
    }

    @Test
    void shouldQueueEventsInCouchbase() throws Exception
    {
        try (MockBucket bucket = new MockBucket(); DatabaseStore store = open(bucket.url(), MockBucket.PASSWORD))
        {
            check(store, () -> {});
        }
    }

    private static DatabaseStore open(final DatabaseUrl url, final String password)
    {
        return new DatabaseStore(new StoreSettings(url, password, 1, Long.MAX_VALUE), OUTLETS,
            System::currentTimeMillis, new Counters(), (line) -> {}, (thrownByAwait) -> {}).awaitOpen();
    }

    private static void addShard(final DatabaseStore store, final String url)
    {
        store.addShard(url);
        Await.until("the move", () -> store.moveSlots().slotsLeft() == 0 && store.eventQueues().size() == 2, () -> {});
    }

    private static void check(final DatabaseStore store, final Runnable betweenGrants)
    {
        grantToAll(store, 1);
        grantToAll(store, 1);
        store.appendEvents(List.of("0/1", "0/2"));
        betweenGrants.run();
        grantToAll(store, 2);

        for (final String sink : OUTLETS.sinks())
        {
            assertEquals(2 * OWNERS + 2, waitingFor(store, sink));
            final Map<String, List<String>> byOwner = drain(store, sink).stream()
                .collect(Collectors.groupingBy((event) -> event.split("/")[0]));
            assertEquals(OWNERS + 1, byOwner.size());
            byOwner.forEach((owner, events) -> assertEquals(List.of(owner + "/1", owner + "/2"), events));
            assertEquals(0, waitingFor(store, sink));
        }
    }

    private static void grantToAll(final DatabaseStore store, final long number)
    {
        LongStream.rangeClosed(1, OWNERS).mapToObj((owner) ->
            store.write(new Write(owner, 1, number, 0, 0, false, List.of(Change.add("coins", 1, "test")))))
            .toList().forEach(CompletableFuture::join);
    }

    private static long waitingFor(final DatabaseStore store, final String sink)
    {
        return store.eventQueues().stream().mapToLong((queue) -> queue.backlog(sink).events()).sum();
    }

    /** Reads the last shard first, which would overtake events that had stayed in the first shard. */
    private static List<String> drain(final DatabaseStore store, final String sink)
    {
        final List<String> events = new ArrayList<>();
        for (int shard = store.eventQueues().size() - 1; shard >= 0; shard--)
        {
            final EventQueue queue = store.eventQueues().get(shard);
            for (List<EventQueue.EventRow> rows = queue.peek(sink, 20); !rows.isEmpty(); rows = queue.peek(sink, 20))
            {
                rows.forEach((row) -> events.addAll(row.events()));
                queue.remove(sink, rows);
            }
        }
        return events;
    }
}
