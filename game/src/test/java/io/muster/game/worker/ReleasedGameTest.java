package io.muster.game.worker;

import io.muster.game.GameType;
import io.muster.game.jar.GameJar;
import io.muster.game.journal.JournalReplay;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A worker runs the jar of a game that was compiled against a release. */
class ReleasedGameTest
{
    private static final long GAME = 7;
    private static final long ANN = 11;
    private static final long BOB = 12;
    private static final long EVE = 13;

    @ParameterizedTest
    @ValueSource(strings = {"85d26fa", "25af58f2", "93ca4c75", "92ab0af9"})
    void shouldPlayAndReplayTheGame(final String release, @TempDir final Path dir) throws URISyntaxException
    {
        final List<GameType> types =
            new GameJar(Path.of(getClass().getResource("/releases/" + release + "/roll.jar").toURI())).types();
        final TestCapture capture = new TestCapture(dir);
        final WorkerFixture fixture = new WorkerFixture(WorkerFixture.LIMITS, capture.journal(), types.get(0));
        fixture.start(GAME, "roll", 3);
        fixture.offer(GAME, ANN, 0, "ann");
        fixture.offer(GAME, BOB, 1, "bob");
        fixture.offer(GAME, EVE, 2, "eve");
        fixture.attach(1, GAME, ANN, 1, 0);
        fixture.work();
        fixture.vacate(GAME, BOB);
        for (int inputSeq = 1; inputSeq <= 3; inputSeq++)
        {
            fixture.input(GAME, ANN, inputSeq, "roll");
            fixture.advance(500);
        }
        capture.flush();

        assertEquals(List.of(), fixture.failures);
        assertEquals(List.of("ann joined", "bob joined", "1 LEFT", "sum", "sum", "sum"), fixture.packets().stream()
            .filter((packet) -> packet.contains(" output ")).map((packet) -> packet.replaceAll("/\\d+", "")).distinct()
            .map((packet) -> packet.replaceAll(".* output \\d+ | \\d+$", "")).toList());
        // A replay from a later step begins at a recorded state, which must include the state of the dice.
        for (final int step : new int[]{1, 8})
        {
            final JournalReplay replay = capture.replay(GAME, types, step);
            assertNull(replay.difference());
            assertTrue(replay.calls() > 0 && replay.states() > 0, replay.calls() + " calls");
        }
        capture.close();
    }
}
