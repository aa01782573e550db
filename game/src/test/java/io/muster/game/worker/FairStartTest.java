package io.muster.game.worker;

import io.muster.game.Game;
import io.muster.game.GameRandom;
import io.muster.game.GameType;
import io.muster.game.Origin;
import io.muster.game.Stage;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The random numbers and the origin with which an instance starts. The master's seed is the id of the instance. */
class FairStartTest
{
    /** A game that draws and broadcasts a number in each tick. */
    private record Dealer(String name, int seatsMax, boolean playersMayCreate, List<Long> drawn) implements GameType
    {
        @Override
        public Game newGame()
        {
            return new Game()
            {
                private final UnsafeBuffer card = new UnsafeBuffer(new byte[Long.BYTES]);
                private Stage stage;

                @Override
                public void init(final Stage newStage)
                {
                    stage = newStage;
                    tick(0);
                }

                @Override
                public void input(final int seat, final DirectBuffer payload, final int offset, final int length)
                {
                }

                @Override
                public void tick(final long tick)
                {
                    card.putLong(0, stage.random().nextLong());
                    drawn.add(card.getLong(0));
                    stage.broadcast(card, 0, Long.BYTES);
                }

                @Override
                public int snapshot(final MutableDirectBuffer buffer, final int offset)
                {
                    return 0;
                }

                @Override
                public void restore(final DirectBuffer buffer, final int offset, final int length)
                {
                }
            };
        }
    }

    private final List<Long> drawn = new ArrayList<>();
    private final Dealer cards = new Dealer("cards", 2, true, drawn);
    private final WorkerFixture fixture =
        new WorkerFixture(WorkerFixture.LIMITS, cards, new Dealer("ranked", 2, false, drawn));

    @Test
    void shouldDrawOtherNumbersForTheSameSeed()
    {
        fixture.start(1, "cards", 2);
        fixture.stop(1);
        fixture.start(1, "cards", 2);
        fixture.work();

        assertEquals(2, drawn.stream().distinct().count());
        assertFalse(drawn.contains(new GameRandom(1).nextLong()));
    }

    @ParameterizedTest
    @CsvSource({ "7, 1", "7, 10", "8, 1", "8, 10" })
    void shouldReplayFromTheStartAndFromAState(final int level, final long fromStep, @TempDir final Path dir)
    {
        final TestCapture capture = new TestCapture(dir);
        final WorkerFixture live = new WorkerFixture(WorkerFixture.LIMITS, capture.journal(), cards);
        live.startAtLevel(level, 1, "cards");
        live.advance(1_400);
        capture.flush();
        final Long last = drawn.get(drawn.size() - 1);
        drawn.clear();

        assertNull(capture.replay(1, List.of(cards), fromStep).difference());
        assertTrue(drawn.contains(last));
        capture.close();
    }

    @Test
    void shouldStartARestrictedGameOnlyForAQueueOrAnArea()
    {
        long id = 0;
        for (final Origin origin :
            List.of(Origin.NONE, Origin.room("abcdef", true), Origin.match(7, "duel"), Origin.layer("town")))
        {
            fixture.messages.origin = origin;
            fixture.start(++id, "ranked", 2);
        }
        fixture.work();

        assertEquals(List.of("not started CREATE_FORBIDDEN", "not started CREATE_FORBIDDEN", "started 3",
            "started 4"), fixture.commands());
        assertEquals(2, drawn.size());
    }
}
