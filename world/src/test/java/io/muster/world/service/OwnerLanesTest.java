package io.muster.world.service;

import org.junit.jupiter.api.Test;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

class OwnerLanesTest
{
    private final List<List<String>> served = new ArrayList<>();
    private final Queue<CompletableFuture<List<String>>> open = new ArrayDeque<>();
    private final OwnerLanes<String, String> lanes = new OwnerLanes<>(2, (owner, head) ->
    {
        final CompletableFuture<List<String>> results = new CompletableFuture<>();
        served.add(head);
        open.add(results);
        return results;
    });

    @Test
    void shouldServeOwnersSideBySideAndWhatHasQueuedUpTogether()
    {
        final List<CompletableFuture<String>> results = Stream.of("a", "b", "c", "d").map((it) -> lanes.add(1, it))
            .toList();
        lanes.add(2, "x");
        open.remove().complete(List.of("A"));
        open.remove().complete(List.of("X"));
        open.remove().complete(List.of("B"));

        assertEquals("[[a], [x], [b, c], [c, d]]", served.toString());
        assertEquals(List.of("A", "B", "", ""), results.stream().map((it) -> it.getNow("")).toList());
        assertEquals(List.of(2, 2, 1), List.of(lanes.size(), lanes.size(1), lanes.owners()));
        assertSame(results.get(3), lanes.resultOf(1, "d"::equals));
    }

    @Test
    void shouldFailAWholeLaneAndServeWhatACallbackAdds()
    {
        lanes.add(1, "a").exceptionally((error) -> lanes.add(1, "again").getNow(""));
        final CompletableFuture<String> behind = lanes.add(1, "b");

        open.remove().completeExceptionally(new IllegalStateException());

        assertTrue(behind.isCompletedExceptionally());
        assertEquals("[[a], [again]]", served.toString());
        assertEquals(1, lanes.size());
    }
}
