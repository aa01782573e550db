package io.muster.game.worker;

import io.muster.codecs.Capability;
import io.muster.game.DocumentCollection;
import io.muster.game.Game;
import io.muster.game.GameType;
import org.junit.jupiter.api.Test;

import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A jar of a game node passes no release check, so the node itself guards the formats of the previous level. */
class ReadOnlyLevelTest
{
    private record Town(String name, int seatsMax, List<DocumentCollection> collections,
        List<String> readOnlyCollections) implements GameType
    {
        @Override
        public Game newGame()
        {
            return (stage) -> {};
        }
    }

    @Test
    void shouldStartAGameWithReadOnlyCollectionsOnlyFromTheirLevel()
    {
        final WorkerFixture fixture = new WorkerFixture(WorkerFixture.LIMITS,
            new Town("town", 2, List.of(DocumentCollection.of("bag", 64)), List.of("bag")));

        fixture.startAtLevel(Capability.READ_ONLY_COLLECTIONS.level() - 1, 1, "town");
        fixture.startAtLevel(Capability.READ_ONLY_COLLECTIONS.level(), 2, "town");
        fixture.work();

        assertEquals(List.of("not started INSTANCE_NOT_STARTED", "started 2"), fixture.commands());
        assertTrue(fixture.failures.get(0).getMessage().contains("need feature level 7"));
    }
}
