package io.muster.game.guard;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

class LeakWatchTest
{
    private static final int HEAP_BYTES = 8 << 20;
    private static final int TICK_BYTES = 16 << 10;
    private static final int TICKS = 200;

    private final Hoarder game = new Hoarder();

    private record Note(byte[] bytes)
    {
    }

    private static final class Hoarder
    {
        static final List<Note> ARCHIVE = new ArrayList<>();

        final Map<Integer, Note> notes = new HashMap<>();
    }

    @Test
    void shouldStopAGameSoonAfterItHoldsAnEighthOfAFullHeap()
    {
        final int tick = stoppedTick(true, () -> game.notes.put(game.notes.size(), new Note(new byte[TICK_BYTES])));

        assertTrue(tick >= 60 && tick <= 72, "tick " + tick);
    }

    @Test
    void shouldCountTheStaticFieldsOfTheGame()
    {
        final int tick = stoppedTick(true, () -> Hoarder.ARCHIVE.add(new Note(new byte[TICK_BYTES])));
        Hoarder.ARCHIVE.clear();

        assertTrue(tick < TICKS);
    }

    @Test
    void shouldSpareAGameThatOnlyMakesGarbageAndALargeGameInAHeapWithRoom()
    {
        assertEquals(TICKS, stoppedTick(true, () -> game.notes.put(0, new Note(new byte[TICK_BYTES]))));
        assertEquals(TICKS,
            stoppedTick(false, () -> game.notes.put(game.notes.size(), new Note(new byte[TICK_BYTES]))));
    }

    @Test
    void shouldRepeatOnlyItsOwnError()
    {
        game.notes.put(0, new Note(new byte[HEAP_BYTES]));

        assertNotNull(LeakWatch.repeat(new LeakWatch(HEAP_BYTES, () -> true).afterTick(game, HEAP_BYTES).toString()));
        assertNull(LeakWatch.repeat(new StepStopped("the step has filled the heap").toString()));
    }

    private int stoppedTick(final boolean isHeapFull, final Runnable tick)
    {
        final LeakWatch watch = new LeakWatch(HEAP_BYTES, () -> isHeapFull);
        return IntStream.range(0, TICKS).filter((number) ->
        {
            tick.run();
            return watch.afterTick(game, TICK_BYTES) != null;
        }).findFirst().orElse(TICKS);
    }
}
