package io.muster.operations.cluster;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;

class VersionPartsTest
{
    @Test
    void shouldNameTheDefinitionsOfCommandsThatAFirstVersionReplaces()
    {
        final VersionParts first = partsOf(List.of(), "queues/a.json", "queues/b.json", "areas/c.json", "areas/d.json");

        assertEquals(List.of("the queue b", "the area c"), first.overridden(
            List.of(Cluster.arguments().put("queue", "a").put("version", 1),
            Cluster.arguments().put("queue", "b").put("version", 2)),
            List.of(Cluster.arguments().put("name", "c"), Cluster.arguments().put("name", "e"))));
    }

    @Test
    void shouldNameAllThatTheNextVersionLacks()
    {
        final VersionParts old = partsOf(
            List.of("duel", "race"), "queues/ranked.json", "areas/town.json", "config/loot.json", "page/a", "page/b");

        assertEquals(List.of("the game race", "the queue ranked", "the area town", "the balance data loot", "the page"),
            old.lackingIn(partsOf(List.of("duel"), "areas/ranked.json")));
        assertEquals(List.of("from the page: b"), partsOf(List.of(), "page/a", "page/b")
            .lackingIn(partsOf(List.of(), "page/a")));
        assertEquals(List.of(), old.lackingIn(old));
    }

    private static VersionParts partsOf(final List<String> games, final String... files)
    {
        return new VersionParts(games, Stream.of(files).collect(Collectors.toMap("muster/"::concat, (file) -> 0L)));
    }
}
