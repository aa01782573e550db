package io.muster.game.worker;

import io.muster.game.Game;
import io.muster.game.GameType;
import io.muster.game.LoadingGame;
import io.muster.game.GameParameters;
import io.muster.game.Stage;
import org.junit.jupiter.api.Test;

import java.util.List;

import static io.muster.game.worker.WorkerFixture.LIMITS;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** Tests games that load on another thread. The test itself runs the tasks of the loader. */
class LoadingTest
{
    private static final int GAME = 7;
    private static final int ANN = 11;
    private static final int BOB = 5;

    /** A game that has to load. Loading fails on request. */
    private static final class PreloadedGame implements LoadingGame
    {
        private static final class Type implements GameType
        {
            boolean fails;

            @Override
            public String name()
            {
                return "preparer";
            }

            @Override
            public int seatsMax()
            {
                return 2;
            }

            @Override
            public Game newGame()
            {
                return new PreloadedGame(fails);
            }
        }

        private final boolean fails;
        private boolean hasLoaded;

        private PreloadedGame(final boolean fails)
        {
            this.fails = fails;
        }

        @Override
        public long load(final GameParameters parameters)
        {
            if (fails)
            {
                throw new IllegalStateException("there is no such map");
            }
            hasLoaded = true;
            return 0;
        }

        @Override
        public void init(final Stage stage)
        {
            if (!hasLoaded)
            {
                throw new IllegalStateException("started before it has loaded");
            }
        }
    }

    private final PreloadedGame.Type gameType = new PreloadedGame.Type();
    private final WorkerFixture fixture = new WorkerFixture(LIMITS, gameType);

    @Test
    void shouldStartAfterLoadingAndThenHandleQueuedOffers()
    {
        fixture.start(GAME, "preparer", 2);
        fixture.offer(GAME, ANN, 0, "ann");
        fixture.start(8, "parrot", 2);
        fixture.work();
        assertEquals(List.of("started 8"), fixture.commands(), "other instances are not delayed");

        fixture.loading.get(0).run();
        fixture.work();
        assertEquals(List.of("started 7", "accepted 11"), fixture.commands());
    }

    /** Otherwise players that come and go while a game loads could fill the memory of its node. */
    @Test
    void shouldForgetPlayersThatLeaveBeforeTheStart()
    {
        fixture.start(GAME, "preparer", 2);
        fixture.work();
        for (int i = 0; i < 1_000; i++)
        {
            fixture.offer(GAME, ANN + i, 0, "ann");
            fixture.vacate(GAME, ANN + i);
            fixture.work();
        }
        fixture.offer(GAME, BOB, 0, "bob");
        fixture.offer(GAME, ANN, 1, "ann");
        fixture.work();
        fixture.loading.get(0).run();
        fixture.work();
        assertEquals(List.of("started 7", "accepted 5", "accepted 11"), fixture.commands());
    }

    @Test
    void shouldReportAGameThatFailsToLoad()
    {
        gameType.fails = true;
        fixture.start(GAME, "preparer", 2);
        fixture.offer(GAME, ANN, 0, "ann");
        fixture.work();
        fixture.loading.get(0).run();
        fixture.work();

        assertEquals(List.of("not started INSTANCE_NOT_STARTED"), fixture.commands());
        assertEquals("there is no such map", fixture.failures.get(0).getCause().getMessage());
    }

    @Test
    void shouldCancelAGameThatIsStoppedWhileItLoads()
    {
        fixture.start(GAME, "preparer", 2);
        fixture.work();
        fixture.stop(GAME);
        fixture.work();
        fixture.loading.get(0).run();
        fixture.work();

        assertEquals(List.of(), fixture.commands());
        assertEquals(0, fixture.counted.instances.get());
    }

    @Test
    void shouldCancelLoadingGamesInANewIncarnation()
    {
        fixture.start(GAME, "preparer", 2);
        fixture.newIncarnation(2);
        fixture.start(GAME, "preparer", 2);
        fixture.work();
        fixture.loading.forEach(Runnable::run);
        fixture.work();

        assertEquals(List.of("started 7"), fixture.commands());
    }
}
