package io.muster.game;

import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class RehearsalTest
{
    private final RecordingGame game = new RecordingGame();
    private final Rehearsal rehearsal = new Rehearsal(game, 1);

    @Test
    void shouldCallTheGameInTheSameOrderAsAHost()
    {
        rehearsal.join(0, "ann");
        rehearsal.input(0, bytes(1));
        rehearsal.input(0, bytes(2));
        rehearsal.tick();
        rehearsal.leave(0);

        assertEquals(
            List.of("init", "attempt 0 ann", "join 0 ann", "input 0 1", "input 0 2", "tick 1", "leave 0 LEFT"),
            game.calls);
    }

    @Test
    void shouldNotSeatAPlayerThatTheGameDeclines()
    {
        assertFalse(rehearsal.join(1, "nobody"));
        assertFalse(rehearsal.isTaken(1));
    }

    @Test
    void shouldTerminateAGameThatEndsAndCallNoMethodAfterwards()
    {
        rehearsal.join(0, "ann");
        game.stage.end();
        rehearsal.ticks(3);

        assertTrue(rehearsal.isOver());
        assertEquals("terminate", game.calls.get(game.calls.size() - 1));
    }

    @Test
    void shouldDropInputsOfAReleasedSeat()
    {
        rehearsal.join(0, "ann");
        rehearsal.input(0, bytes(1));
        game.stage.releaseSeat(0);
        rehearsal.tick();

        assertFalse(rehearsal.isTaken(0));
        assertFalse(game.calls.contains("input 0 1"));
    }

    @Test
    void shouldEnforceTheLimitsOfAHost()
    {
        rehearsal.join(0, "ann");

        assertThrows(IllegalArgumentException.class, () -> rehearsal.input(0, bytes(new byte[1025])));
        assertThrows(IllegalArgumentException.class, () -> game.stage.send(0, bytes(new byte[4097]), 0, 4097));
        assertThrows(IllegalArgumentException.class, () -> game.stage.send(2, bytes(1), 0, 1));
        assertThrows(IllegalArgumentException.class, () -> rehearsal.join(0, "bob"));
        assertThrows(IllegalArgumentException.class, () -> new Rehearsal(game, 1, 3));
    }

    @Test
    void shouldGenerateTheSameUniformNumbersForTheSameSeed()
    {
        final int[] counts = new int[6];
        final GameRandom random = new GameRandom(99);
        final GameRandom same = new GameRandom(99);
        for (int i = 0; i < 60_000; i++)
        {
            final int number = random.nextInt(6);
            assertEquals(number, same.nextInt(6));
            counts[number]++;
        }
        for (final int count : counts)
        {
            assertEquals(10_000, count, 500);
        }
        assertThrows(IllegalArgumentException.class, () -> random.nextInt(0));
    }

    private static DirectBuffer bytes(final int value)
    {
        return bytes(new byte[]{ (byte)value });
    }

    private static DirectBuffer bytes(final byte[] values)
    {
        return new UnsafeBuffer(values);
    }

    /** A game, and its own type, that records its calls. */
    private static final class RecordingGame implements Game, GameType
    {
        private final List<String> calls = new ArrayList<>();
        private Stage stage;

        @Override
        public void init(final Stage stage)
        {
            this.stage = stage;
            calls.add("init");
        }

        @Override
        public boolean joinAttempt(final int seat, final Player player)
        {
            calls.add("attempt " + seat + " " + player.name());
            return !player.name().equals("nobody");
        }

        @Override
        public void join(final int seat, final Player player)
        {
            calls.add("join " + seat + " " + player.name());
        }

        @Override
        public void leave(final int seat, final Player player, final LeaveReason reason)
        {
            calls.add("leave " + seat + " " + reason);
        }

        @Override
        public void input(final int seat, final DirectBuffer payload, final int offset, final int length)
        {
            calls.add("input " + seat + " " + payload.getByte(offset));
        }

        @Override
        public void tick(final long tick)
        {
            calls.add("tick " + tick);
        }

        @Override
        public void terminate()
        {
            calls.add("terminate");
        }

        @Override
        public int snapshot(final MutableDirectBuffer buffer, final int offset)
        {
            return 0;
        }

        @Override
        public void restore(final DirectBuffer buffer, final int offset, final int length)
        {
            calls.add("restore");
        }

        @Override
        public String name()
        {
            return "scribe";
        }

        @Override
        public int ticksPerSecond()
        {
            return 10;
        }

        @Override
        public int seatsMin()
        {
            return 1;
        }

        @Override
        public int seatsMax()
        {
            return 2;
        }

        @Override
        public Game newGame()
        {
            return this;
        }
    }
}
