package io.muster.game.worker;

import io.muster.codecs.AssignStandbyEncoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.StandbyFailedDecoder;
import io.muster.game.Game;
import io.muster.game.GameType;
import io.muster.game.Rehearsal;
import io.muster.game.Stage;
import io.muster.game.instance.RestoreChecks;
import io.muster.game.runner.StateCheck;
import io.muster.game.saved.SaveAgent;
import io.muster.game.saved.SavedJars;
import io.muster.game.spool.FaultyDisk;
import io.muster.node.status.Counters;
import org.agrona.MutableDirectBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.file.Path;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Games whose snapshots are missing, too long or incomplete. */
class UnsavedStatesTest
{
    private static final int GAME = 7;
    private static final int ANN = 11;
    private static final String LOSS = "Room.rule has a lambda";

    private final Type type = new Type();
    private final WorkerFixture node = new WorkerFixture(WorkerFixture.LIMITS, type);
    private final SaveAgent disk;
    private boolean isDurable;
    private int snapshotBytes = 1;
    private String loss;
    private String cut;
    private boolean isTerminated;

    private final class Type implements GameType, StateCheck.Losses
    {
        @Override
        public String name()
        {
            return "fragile";
        }

        @Override
        public int seatsMax()
        {
            return 2;
        }

        @Override
        public boolean isDurable()
        {
            return isDurable;
        }

        @Override
        public String lossOf(final Game game)
        {
            return loss;
        }

        @Override
        public String takeCut(final Game game)
        {
            return cut;
        }

        @Override
        public Game newGame()
        {
            return new Fragile();
        }
    }

    private final class Fragile implements Game
    {
        @Override
        public void init(final Stage stage)
        {
        }

        @Override
        public int snapshot(final MutableDirectBuffer buffer, final int offset)
        {
            buffer.putByte(offset + Math.max(0, snapshotBytes), (byte)0);
            return snapshotBytes;
        }

        @Override
        public void terminate()
        {
            isTerminated = true;
        }
    }

    UnsavedStatesTest(@TempDir final Path folder)
    {
        disk = new SaveAgent(node.saves, new FaultyDisk(folder), new SavedJars(folder.resolve("jars")),
            1 << 20, () -> 0, new Counters());
    }

    @ParameterizedTest
    @CsvSource({ "-1, , it has no snapshot", "5242880, , its snapshot has more than 4 MiB",
        "1, " + LOSS + ", " + LOSS })
    void shouldNotStartADurableGameThatCannotBeSaved(final int bytes, final String lost, final String cause)
    {
        isDurable = true;
        snapshotBytes = bytes;
        loss = lost;

        start();

        assertEquals(List.of("not started INSTANCE_NOT_STARTED"), node.commands().subList(0, 1));
        assertEquals("the durable game fragile cannot be saved: " + cause, failure());
        assertEquals(failure(), assertThrows(AssertionError.class, new Rehearsal(type, 1)::tick).getMessage());
    }

    @Test
    void shouldEndADurableGameThatGetsNoFirstSeed()
    {
        isDurable = true;
        node.start(GAME, "fragile", 2);
        node.work();
        loss = LOSS;

        run(500);

        assertTrue(isTerminated);
        assertTrue(node.commands().contains("ended " + GAME));
        assertTrue(node.savesLog.getFirst().startsWith("M1250 instance 7 of fragile is durable and ends"));
    }

    @Test
    void shouldSaveTheStepsOfADurableGameThatLosesItsSnapshotLater()
    {
        isDurable = true;
        start();
        loss = LOSS;

        run(70_000);
        stop();

        assertFalse(isTerminated);
        assertEquals(1, node.saves.games());
    }

    @ParameterizedTest
    @ValueSource(booleans = { false, true })
    void shouldPlayOnAndEndAtAStopInsteadOfSavingAChangedState(final boolean isLost)
    {
        loss = isLost ? LOSS : null;
        cut = "Room.chat is beyond its @Max";
        start();
        run(2_000);
        assertEquals(List.of(), node.failures);

        stop();

        assertEquals(isLost, isTerminated);
        assertEquals(isLost ? 0 : 1, node.saves.games());
    }

    @Test
    void shouldSeedNoStandbyWithAChangedState()
    {
        start();
        node.commands();
        loss = LOSS;

        node.event(new AssignStandbyEncoder().wrapAndApplyHeader(node.messages.buffer, 0, new MessageHeaderEncoder())
            .instanceId(GAME).epoch(1).nodeId(2).limit());
        run(500);

        assertTrue(node.commands().contains("template " + StandbyFailedDecoder.TEMPLATE_ID));
    }

    @ParameterizedTest
    @ValueSource(booleans = { false, true })
    void shouldFailUnderDev(final boolean isCut)
    {
        node.host.checkRestores(new RestoreChecks(() -> 0, Runnable::run, node.failures::add));
        start();
        cut = isCut ? "Room.chat is beyond its @Max" : null;
        loss = isCut ? null : LOSS;

        run(1_100);

        assertEquals(isCut ? cut : LOSS, failure());
    }

    private String failure()
    {
        return node.failures.getFirst().getCause().getMessage();
    }

    private void start()
    {
        node.start(GAME, "fragile", 2);
        node.offer(GAME, ANN, 0, "ann");
        node.attach(1, GAME, ANN, 1, 0);
        run(200);
    }

    private void stop()
    {
        node.channel.saves().isStopDue = true;
        run(2_000);
        assertTrue(node.channel.saves().isStopped);
    }

    private void run(final int ms)
    {
        for (int i = 0; i < ms; i += 10)
        {
            node.advance(10);
            disk.doWork();
        }
    }
}
