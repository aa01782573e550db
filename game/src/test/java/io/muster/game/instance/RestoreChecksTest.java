package io.muster.game.instance;

import io.muster.game.AttributeSchema;
import io.muster.game.Game;
import io.muster.game.GameParameters;
import io.muster.game.GameType;
import io.muster.game.Stage;
import io.muster.game.guard.GameThread;
import io.muster.game.guard.GuardedCalls;
import io.muster.game.runner.GameListener;
import io.muster.game.runner.GameRunner;
import io.muster.game.runner.GameSetup;
import org.agrona.MutableDirectBuffer;
import org.junit.jupiter.api.Test;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

class RestoreChecksTest
{
    private final List<String> findings = new ArrayList<>();
    private final List<String> actions = new ArrayList<>();
    private final RestoreChecks checks =
        new RestoreChecks(() -> this.nowNs, Runnable::run, (it) -> findings.add(it.getMessage()));
    private final Type type = new Type();
    private long nowNs;
    private int games;

    /** Gets the number of ticks that a copy has missed. */
    private LongConsumer onMissed = (count) -> {};

    private final class Type implements GameType
    {
        @Override
        public String name()
        {
            return "counter";
        }

        @Override
        public int seatsMax()
        {
            return 1;
        }

        @Override
        public int ticksPerSecond()
        {
            return 2;
        }

        @Override
        public Game newGame()
        {
            games++;
            return new Counter();
        }
    }

    /** Its snapshot lacks its count. */
    private final class Counter implements Game
    {
        private Stage stage;
        private long count;

        @Override
        public void init(final Stage newStage)
        {
            stage = newStage;
        }

        @Override
        public void tick(final long tick)
        {
            stage.releaseSeat(0);
            if (++count < tick)
            {
                onMissed.accept(tick - count);
            }
        }

        @Override
        public int snapshot(final MutableDirectBuffer buffer, final int offset)
        {
            return 0;
        }
    }

    @Test
    void shouldCopyOneInstanceOfAGameAtATimeAndPassOnOnlyTheActionsOfOriginals()
    {
        play(List.of(start(), start(), start()), 20);

        assertEquals(3 + 3, games);
        assertEquals(3 * 20, actions.size());
        assertEquals(List.of(), findings);
    }

    @Test
    void shouldReportAStoppedCopyOnceAndLetTheGamePlayOn() throws Exception
    {
        onMissed = (count) -> GuardedCalls.exit(1);
        final List<GameRunner> runners = List.of(start(), start());
        final FutureTask<Throwable> stop = new FutureTask<>(() ->
        {
            play(runners, 20);
            return GameThread.stopOfStep();
        });

        new GameThread(stop, (entry, hasStandby, processorNs, elapsedNs) -> false).start();

        assertNull(stop.get());
        assertTrue(runners.stream().allMatch(GameRunner::isRunning));
        assertEquals(2 + 1, games);
        assertEquals(1, findings.size());
        assertTrue(findings.get(0).startsWith("M1111 the game counter would differ after a move. At tick 2, with a" +
            " copy that was restored at tick 1, the copy failed with "), findings.get(0));
    }

    private GameRunner start()
    {
        final GameListener listener = (GameListener)Proxy.newProxyInstance(getClass().getClassLoader(),
            new Class<?>[]{ GameListener.class },
            (proxy, method, arguments) -> method.getName().startsWith("on") && actions.add(method.getName()) ? null :
            InvocationHandler.invokeDefault(proxy, method, arguments));
        final GameRunner runner = new GameRunner(
            new GameSetup(type, new AttributeSchema(type), 1, 1, GameParameters.NONE), type.newGame(), listener);
        runner.init();
        checks.add(runner);
        return runner;
    }

    private void play(final List<GameRunner> runners, final int ticks)
    {
        for (int tick = 1; tick <= ticks; tick++)
        {
            for (final GameRunner runner : runners)
            {
                runner.advance(tick);
                runner.runTick();
                runner.applyEffects();
            }
            nowNs += TimeUnit.MILLISECONDS.toNanos(500);
        }
    }
}
