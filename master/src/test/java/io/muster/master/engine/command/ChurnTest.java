package io.muster.master.engine.command;

import io.muster.codecs.ClusterSetting;
import io.muster.master.engine.TestLog;
import io.muster.master.engine.TestNode;
import io.muster.master.engine.directory.Node;
import io.muster.master.engine.settings.EngineSettings;
import org.junit.jupiter.api.Test;

import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Tests many players that create and leave instances while a game node is slow. */
class ChurnTest
{
    private static final EngineSettings SETTINGS = TestLog.SETTINGS
        .with(ClusterSetting.USERS_MAX, 2_000)
        .with(ClusterSetting.INSTANCES_MAX, 2_000);

    private final TestLog log = new TestLog(SETTINGS);
    private final TestNode session = TestNode.session(log, 1).up();
    private final TestNode game = TestNode.game(log, 2, 2_000, "arena").up();

    @Test
    void shouldKeepAGameNodeThatReceivesNothingForAWhile()
    {
        enter(1_000);
        for (int user = 1; user <= 500; user++)
        {
            final long id = user;
            assertFalse(isFull(create(user, 1)));
            game.receive();
            game.send((it) -> it.started(id).accepted(id, id));
        }

        int refused = 0;
        for (int user = 501; user <= 1_000; user++)
        {
            refused += isFull(create(user, 1)) ? 1 : 0;
        }
        assertTrue(refused > 200 && refused < 400, refused + " refused");
        for (int user = 1; user <= 1_000; user++)
        {
            final long id = user;
            session.exchange((it) -> it.leave(id, id, 1));
        }
        assertTrue(game.isUp());
        assertTrue(game.outbox().bytes() > SETTINGS.outboxBytesMax());
        assertEquals(0, log.engine().instances());

        log.addRestoredReplica();
        game.receive();
        game.heartbeat();
        session.exchange((it) -> it.enter(1, 1, "ann"));
        assertFalse(isFull(create(1_001, 1)));
    }

    @Test
    void shouldLimitTheInstancesThatANodeStartsAtTheSameTime()
    {
        enter(Node.STARTING_MAX + 2);
        for (int user = 1; user <= Node.STARTING_MAX; user++)
        {
            assertFalse(isFull(create(user, 1)));
            game.receive();
            game.heartbeat();
        }
        log.addRestoredReplica();
        assertTrue(isFull(create(Node.STARTING_MAX + 1, 1)));

        game.send((it) -> it.started(1));
        assertFalse(isFull(create(Node.STARTING_MAX + 1, 2)));
        assertTrue(isFull(create(Node.STARTING_MAX + 2, 1)));
    }

    @Test
    void shouldLimitTheInstancesThatAUserCreates()
    {
        enter(1);
        for (int i = 1; i <= 10; i++)
        {
            final long id = i;
            create(1, i);
            game.send((it) -> it.ended(id));
        }
        assertTrue(create(1, 11).toString().contains("RATE_LIMITED"));
        assertEquals(0, log.engine().instances());

        log.advance(1_000);
        create(1, 12);
        assertEquals(1, log.engine().instances());
    }

    private void enter(final int count)
    {
        for (int i = 1; i <= count; i++)
        {
            final long id = i;
            session.exchange((it) -> it.enter(id, id, "user" + id));
        }
    }

    private List<String> create(final long userId, final long requestSeq)
    {
        return session.exchange((it) -> it.create(userId, requestSeq, "arena", 0));
    }

    private static boolean isFull(final List<String> events)
    {
        return events.stream().anyMatch((it) -> it.endsWith(" GAME_NODES_FULL"));
    }
}
