package io.muster.game.runner;

import io.muster.game.AttributeSchema;
import io.muster.game.Game;
import io.muster.game.GameParameters;
import io.muster.game.GameType;
import io.muster.game.LeaveReason;
import io.muster.game.LoadingGame;
import io.muster.game.Player;
import io.muster.game.Stage;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Tests the order of calls, the time at which actions of a game take effect, and the handling of exceptions. */
class GameRunnerTest
{
    private static final Player ANN = new Player(7, "ann");
    private static final Player BOB = new Player(8, "bob");

    /** The calls that the host and the game received, in order. */
    private final List<String> calls = new ArrayList<>();
    private Consumer<Stage> onTick = (stage) -> {};
    private final GameRunner runner = runnerOf(new CallbackGame());

    @Test
    void shouldFreeAReleasedSeatAfterTheMethodHasReturned()
    {
        seat(0, ANN);
        onTick = (stage) ->
        {
            stage.releaseSeat(0);
            calls.add("still " + stage.player(0).name());
        };
        tick(1);

        assertEquals(List.of("released 0", "still ann", "vacated 0", "leave 0 ann RELEASED"), calls);
        assertEquals(null, runner.stage().player(0));
        assertFalse(runner.input(0, new UnsafeBuffer(new byte[1]), 0, 1));
    }

    /** When the host can no longer serve a player, it frees the seat first and notifies the game then. */
    @Test
    void shouldNotifyTheGameOfAPlayerThatTheHostRemoves()
    {
        seat(1, BOB);
        onTick = (stage) -> runner.evict(1);
        tick(1);

        assertEquals(List.of("vacated 1", "leave 1 bob USER_GONE"), calls);
    }

    @Test
    void shouldPassNoInputsAndTicksToAGameThatHasEnded()
    {
        seat(0, ANN);
        runner.stage().setTimer(3, 1);
        runner.advance(1);
        runner.stage().end();

        assertFalse(runner.input(0, new UnsafeBuffer(new byte[1]), 0, 1));
        runner.runTick();
        runner.applyEffects();
        runner.applyEffects();
        assertEquals(List.of("ended", "terminate"), calls);
        assertTrue(runner.isOver());
    }

    @Test
    void shouldReportALostConnectionOnceAndOnlyForSeatedPlayers()
    {
        seat(0, ANN);
        runner.reconnect(0);
        runner.disconnect(0);
        runner.disconnect(0);
        runner.disconnect(1);
        assertTrue(runner.stage().isDisconnected(0));
        runner.reconnect(0);

        assertEquals(List.of("away 0", "back 0"), calls);
        assertFalse(runner.stage().isDisconnected(0));
    }

    /** A StackOverflowError comes from an infinite recursion of the game; the stack is unwound when it is caught. */
    @ParameterizedTest
    @ValueSource(classes = { IllegalStateException.class, AssertionError.class, NoClassDefFoundError.class,
        StackOverflowError.class, Error.class })
    void shouldEndOnlyTheInstanceOfAGameThatThrows(final Class<? extends Throwable> type) throws Exception
    {
        final Throwable thrown = type.getDeclaredConstructor().newInstance();
        onTick = (stage) -> throwUnchecked(thrown);
        tick(1);
        tick(2);

        assertSame(thrown, runner.failure());
        assertEquals(List.of("failed " + type.getSimpleName()), calls);
        assertFalse(runner.isRunning());
    }

    @Test
    void shouldSurviveARealInfiniteRecursion()
    {
        onTick = this::recur;
        tick(1);

        assertInstanceOf(StackOverflowError.class, runner.failure());
    }

    @Test
    void shouldRethrowErrorsOfTheJvm()
    {
        onTick = (stage) -> throwUnchecked(new OutOfMemoryError("Metaspace"));

        assertThrows(OutOfMemoryError.class, () -> tick(1));
    }

    @Test
    void shouldReturnTheExceptionThrownWhileAGameLoads()
    {
        final LoadingGame broken = new LoadingGame()
        {
            @Override
            public long load(final GameParameters parameters) throws Exception
            {
                throw new Exception("no map");
            }

            @Override
            public void init(final Stage stage)
            {
                calls.add("init");
            }
        };
        final PreparedGame prepared = new PreparedGame(setupOf(broken));

        assertTrue(prepared.needsLoading());
        prepared.load();
        assertEquals("no map", prepared.failure().getMessage());
        assertEquals(List.of(), calls);
    }

    @Test
    void shouldReturnTheExceptionThrownWhileAGameIsCreated()
    {
        assertInstanceOf(NullPointerException.class, new PreparedGame(setupOf(null)).failure());
    }

    private void recur(final Stage stage)
    {
        recur(stage);
    }

    private void seat(final int seat, final Player player)
    {
        runner.join(seat, player);
        calls.clear();
    }

    private void tick(final long tick)
    {
        runner.advance(tick);
        runner.runTick();
        runner.applyEffects();
    }

    private GameRunner runnerOf(final Game game)
    {
        final GameRunner created = new GameRunner(setupOf(game), game, new RecordingGameListener());
        created.init();
        return created;
    }

    private static GameSetup setupOf(final Game game)
    {
        final GameType type = new GameType()
        {
            @Override
            public String name()
            {
                return "scribe";
            }

            @Override
            public int seatsMax()
            {
                return 2;
            }

            @Override
            public Game newGame()
            {
                return game;
            }
        };
        return new GameSetup(type, new AttributeSchema(type), 2, 1, GameParameters.NONE);
    }

    @SuppressWarnings("unchecked")
    private static <T extends Throwable> void throwUnchecked(final Throwable thrown) throws T
    {
        throw (T)thrown;
    }

    private final class CallbackGame implements Game
    {
        private Stage stage;

        @Override
        public void init(final Stage newStage)
        {
            stage = newStage;
        }

        @Override
        public void leave(final int seat, final Player player, final LeaveReason reason)
        {
            calls.add("leave " + seat + " " + player.name() + " " + reason);
        }

        @Override
        public void disconnect(final int seat)
        {
            calls.add("away " + seat);
        }

        @Override
        public void reconnect(final int seat)
        {
            calls.add("back " + seat);
        }

        @Override
        public void timer(final int timer)
        {
            calls.add("timer " + timer);
        }

        @Override
        public void tick(final long tick)
        {
            onTick.accept(stage);
        }

        @Override
        public void terminate()
        {
            calls.add("terminate");
        }
    }

    private final class RecordingGameListener implements GameListener
    {
        @Override
        public void onEventSent(final int seat, final DirectBuffer payload, final int offset, final int length)
        {
            calls.add("sent " + seat);
        }

        @Override
        public void onStateSent(
            final int seat, final int key, final DirectBuffer payload, final int offset, final int length)
        {
            calls.add("state " + key + " sent " + seat);
        }

        @Override
        public void onSeatReleased(final int seat)
        {
            calls.add("released " + seat);
        }

        @Override
        public void onEnded()
        {
            calls.add("ended");
        }

        @Override
        public void onSeatVacated(final int seat)
        {
            calls.add("vacated " + seat);
        }

        @Override
        public void onFailed(final Throwable thrown)
        {
            calls.add("failed " + thrown.getClass().getSimpleName());
        }
    }
}
