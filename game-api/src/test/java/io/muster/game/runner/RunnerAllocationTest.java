package io.muster.game.runner;

import com.sun.management.ThreadMXBean;
import io.muster.game.AttributeSchema;
import io.muster.game.Game;
import io.muster.game.GameParameters;
import io.muster.game.GameType;
import io.muster.game.Player;
import io.muster.game.Stage;
import io.muster.game.typed.RaceType;
import io.muster.game.typed.wire.RunWriter;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.lang.management.ManagementFactory;
import java.util.function.IntSupplier;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Tests that a full instance of 200 seats allocates nothing for inputs, timers, ticks, events and states. */
class RunnerAllocationTest
{
    private static final int TICKS = 200;

    private final UnsafeBuffer input = new UnsafeBuffer(new byte[16]);
    private long outputs;
    private long tick;

    @Test
    void shouldAllocateNothingPerInputTimerAndTick()
    {
        assertNoAllocation(new BusyGame(), 2L * GameType.SEATS_MAX + 1, input::capacity);
    }

    /** Each player moves in each tick, and acknowledges the tick before. */
    @Test
    void shouldAllocateNothingInATypedGame()
    {
        final RunWriter writer = new RunWriter();
        final int[] move = { 1, -1 };

        assertNoAllocation(new RaceType(), 1, () ->
            writer.wrap(input, 0).putByte(1).putVarint((int)tick - 1).putVarint(0).putRuns(move, move.length).end());
    }

    /** @param nextInput writes the input, and returns its length. */
    private void assertNoAllocation(final GameType type, final long outputsPerTick, final IntSupplier nextInput)
    {
        final GameSetup setup = new GameSetup(type, new AttributeSchema(type), type.seatsMax(), 1, GameParameters.NONE);
        final GameRunner runner = new GameRunner(setup, type.newGame(), new OutputCounter());
        runner.init();
        for (int seat = 0; seat < setup.seatsMax(); seat++)
        {
            runner.join(seat, new Player(seat + 1, "player"));
        }

        // The best round counts, because the JIT compiler and the class loader allocate in some rounds.
        final ThreadMXBean threads = (ThreadMXBean)ManagementFactory.getThreadMXBean();
        play(runner, type.seatsMax(), nextInput);
        long bytes = Long.MAX_VALUE;
        for (int round = 0; round < 20; round++)
        {
            final long outputsBefore = outputs;
            final long before = threads.getCurrentThreadAllocatedBytes();
            play(runner, type.seatsMax(), nextInput);
            bytes = Math.min(bytes, threads.getCurrentThreadAllocatedBytes() - before);
            assertEquals(TICKS * outputsPerTick, outputs - outputsBefore);
        }

        assertTrue(bytes < 1_000, bytes + " bytes");
    }

    private void play(final GameRunner runner, final int seats, final IntSupplier nextInput)
    {
        for (int i = 0; i < TICKS; i++)
        {
            runner.advance(++tick);
            for (int seat = 0; seat < seats; seat++)
            {
                runner.input(seat, input, 0, nextInput.getAsInt());
            }
            runner.runTick();
            runner.applyEffects();
        }
    }

    /** Replies to each input with an event, and sends a state to each seat at every tick, by a timer. */
    private static final class BusyGame implements Game, GameType
    {
        private Stage stage;

        @Override
        public void init(final Stage newStage)
        {
            stage = newStage;
            for (int seat = 0; seat < stage.seatsMax(); seat++)
            {
                stage.repeatTimer(seat, 1);
            }
        }

        @Override
        public void input(final int seat, final DirectBuffer payload, final int offset, final int length)
        {
            stage.send(seat, payload, offset, length);
        }

        @Override
        public void timer(final int timer)
        {
            stage.sendState(timer, 1, stage.parameters().bytes(), 0, 0);
        }

        @Override
        public void tick(final long tick)
        {
            stage.broadcastState(0, stage.parameters().bytes(), 0, 0);
        }

        @Override
        public String name()
        {
            return "busy";
        }

        @Override
        public int seatsMax()
        {
            return SEATS_MAX;
        }

        @Override
        public Game newGame()
        {
            return this;
        }
    }

    private final class OutputCounter implements GameListener
    {
        @Override
        public void onEventSent(final int seat, final DirectBuffer payload, final int offset, final int length)
        {
            outputs++;
        }

        @Override
        public void onStateSent(
            final int seat, final int key, final DirectBuffer payload, final int offset, final int length)
        {
            outputs++;
        }

        @Override
        public void onSeatReleased(final int seat)
        {
            throw new AssertionError("no seat is released");
        }

        @Override
        public void onEnded()
        {
            throw new AssertionError("the game does not end");
        }

        @Override
        public void onSeatVacated(final int seat)
        {
            throw new AssertionError("no player leaves");
        }

        @Override
        public void onFailed(final Throwable thrown)
        {
            throw new AssertionError(thrown);
        }
    }
}
