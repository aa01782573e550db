package io.muster.world.service;

import io.muster.codecs.world.StoreLimits;
import io.muster.world.store.Change;
import io.muster.world.store.Commit;
import io.muster.world.store.Document;
import io.muster.world.store.ListKey;
import io.muster.world.store.ListRange;
import io.muster.world.store.MemoryStore;
import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The notices of successive calls keep their order, whichever node delivers them. */
class DeliveriesTest
{
    private static final long SENDER = 1;
    private static final long RECEIVER = 2;
    private static final long NOW_MS = 1_000;

    private final Queue<Runnable> database = new ArrayDeque<>();
    private final MemoryStore store = new MemoryStore(() -> NOW_MS, database::add, 60_000);
    private final List<ScriptedNode> nodes = new ArrayList<>();
    private final Deliveries first = node();
    private final Deliveries second = node();
    private final List<Change> earlier = commit(1, 2, 3);

    @Test
    void shouldFinishTheWorkOfAnotherNodeFirst()
    {
        final List<Change> unfinished = second.unfinished(books());
        final List<Change> later = commit(4, 5);
        first.deliverAll(SENDER, earlier);
        second.deliverAll(SENDER, Stream.concat(unfinished.stream(), later.stream()).toList());

        assertEquals(List.of("1", "2", "3", "4", "5"), notices());
        assertEquals(List.of(), books().waiting());
    }

    @Test
    void shouldNotSearchBehindWorkThatIsUnderWay()
    {
        commit(4);
        final Books books = books();
        assertEquals(4, first.idle(books).size());
        first.deliverAll(SENDER, earlier);

        assertEquals(List.of(), first.idle(books));
        assertEquals(1, first.unfinished(books).size());
    }

    @Test
    void shouldLeaveWorkToTheSearchIfEarlierWorkHasFailed()
    {
        final List<Change> later = commit(4);
        store.loseNextReply();
        first.deliverAll(SENDER, earlier);
        final CompletableFuture<Void> turn = first.deliverAll(SENDER, later);

        assertEquals(List.of("1"), notices());
        assertTrue(turn.isCompletedExceptionally());
        assertEquals(books().waiting().stream().map(Document::name).toList(),
            first.idle(books()).stream().map(StoredTask::document).map(Document::name).toList());
    }

    private Deliveries node()
    {
        nodes.add(new ScriptedNode(store, () -> NOW_MS, 1));
        return nodes.getLast().parts.deliveries;
    }

    private List<Change> commit(final Integer... numbers)
    {
        final List<Change> work = Stream.of(numbers).map((it) ->
            new Task(Task.Sort.NOTICE, it, 0, 0, RECEIVER, "Count", it.toString(), null, null, 0).put(it)).toList();
        resultOf(store.commit(Commit.of(SENDER, work.toArray(Change[]::new))));

        return work;
    }

    private Books books()
    {
        return resultOf(Books.read(store, SENDER));
    }

    private List<String> notices()
    {
        resultOf(Futures.DONE);

        return resultOf(store.page(new ListKey(RECEIVER, StoreLimits.NOTICES), ListRange.after(0, 10))).entries()
            .stream().map((it) -> new String(it.contents(), StandardCharsets.UTF_8).split(" ")[2]).toList();
    }

    private <T> T resultOf(final CompletableFuture<T> future)
    {
        while (!database.isEmpty())
        {
            database.remove().run();
            nodes.forEach(ScriptedNode::settle);
        }

        return future.join();
    }
}
