package io.muster.master.engine.command;

import io.muster.codecs.ClusterSetting;
import io.muster.codecs.GameTypes;
import io.muster.master.engine.BatchBuilder;
import io.muster.master.engine.TestLog;
import io.muster.master.engine.TestNode;
import io.muster.master.engine.directory.GameTypeDirectory;
import io.muster.master.engine.directory.Registration;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class GameTypesTest
{
    private static final int FULL = GameTypeDirectory.TYPES_MAX / Registration.GAMES_MAX;

    private final BatchBuilder batch = new BatchBuilder();

    @Test
    void shouldReplaceGameTypesThatNothingUses()
    {
        final TestLog log = new TestLog();
        final TestNode session = TestNode.session(log, 1).up();
        final TestNode arena = TestNode.game(log, 2, 3, "arena").up();
        session.send((it) -> it.enter(11, 901, "ann").create(1, 1, 0, GameTypes.bytesOf("arena"), 0));
        arena.send((it) -> it.started(1).accepted(1, 1));
        session.receive();

        for (int i = 1; i <= 2 * FULL; i++)
        {
            assertEquals(ApplyResult.APPLIED, log.apply(batch.start(3, i, 1, 0).registerGame(3, 1, gamesOf(i))));
            session.receive();
            session.heartbeat();
        }
        log.addRestoredReplica();

        final List<String> resumed = session.exchange((it) -> it.resume(12, 1, 0));
        assertTrue(resumed.toString().contains("arena"), resumed::toString);
    }

    @Test
    void shouldRefuseNewGameTypesWhileAllOthersAreInUse()
    {
        final TestLog log = new TestLog(TestLog.SETTINGS
            .with(ClusterSetting.OUTBOX_BYTES_MAX, 256 * 1024)
            .with(ClusterSetting.NODES_MAX, 256));
        for (int id = 1; id <= FULL; id++)
        {
            assertEquals(ApplyResult.APPLIED, log.apply(batch.start(id, 1, 1, 0).registerGame(id, 1, gamesOf(id))));
        }

        assertEquals(ApplyResult.GAME_TYPES_FULL, log.apply(batch.start(200, 1, 1, 0).registerGame(200, 1, "chess")));
        assertEquals(ApplyResult.APPLIED, log.apply(batch.start(200, 1, 1, 0).registerGame(200, 1, gamesOf(1))));
        log.apply(batch.start(7, 1, 2, 0).deregister());
        assertEquals(ApplyResult.APPLIED, log.apply(batch.start(201, 1, 1, 0).registerGame(201, 1, "chess")));
    }

    private static String[] gamesOf(final int registration)
    {
        return IntStream.range(0, Registration.GAMES_MAX)
            .mapToObj((i) -> "game-" + registration + "-" + i + "x").toArray(String[]::new);
    }
}
