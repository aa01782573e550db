package io.muster.master.engine;

import io.muster.codecs.ClusterSetting;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class DeadlineTest
{
    private static final long LEASE_MS = TestLog.SETTINGS.leaseMs();
    private static final long GRACE_MS = TestLog.SETTINGS.graceMs();

    private final TestLog log = new TestLog();
    private final TestNode session = TestNode.session(log, 1).up();
    private final TestNode game = TestNode.game(log, 2, 3, "arena").up();

    DeadlineTest()
    {
        session.receive();
    }

    @Test
    void shouldDeclareASilentNodeDown()
    {
        log.advance(LEASE_MS / 2);
        game.heartbeat();
        log.advance(LEASE_MS / 2 - 100);
        assertTrue(session.isUp());

        log.advance(100);
        assertEquals(List.of("NodeDown LEASE_EXPIRED"), session.receive());
        assertEquals(List.of("NodeGone 1"), game.receive());
        assertTrue(game.isUp());
    }

    @Test
    void shouldDiscardTheLastEventOfADownNodeAfterAnotherLease()
    {
        log.advance(LEASE_MS);
        log.advance(LEASE_MS - 100);
        assertFalse(session.outbox().isEmpty());

        log.advance(100);
        assertTrue(session.outbox().isEmpty());
    }

    @Test
    void shouldNotExpireLeasesDuringAnOutageOfTheMaster()
    {
        session.exchange((it) -> it.enter(11, 901, "ann").detach(1, 11));

        log.advanceByOneTick(100 * GRACE_MS);
        assertTrue(session.isUp());
        assertEquals(1, log.engine().users());
    }

    @Test
    void shouldKeepADetachedUserAndItsSeatForTheGraceTime()
    {
        session.exchange((it) -> it.enter(11, 901, "ann").create(1, 1, "arena", 0));
        game.send((it) -> it.started(1).accepted(1, 1));
        session.exchange((it) -> it.detach(1, 11));
        passWithHeartbeats(GRACE_MS - 100);
        assertEquals(1, log.engine().users());
        game.receive();

        passWithHeartbeats(100);
        assertEquals(0, log.engine().users());
        assertEquals(List.of("VacateSeat 1 user 1 USER_GONE", "StopInstance 1"), game.receive());
        assertEquals(List.of("UserRefused 12 USER_UNKNOWN"), session.exchange((it) -> it.resume(12, 1, 0)));
    }

    @ParameterizedTest
    @CsvSource({ "5, 2000, false, 0", "6, 999, false, 0", "6, 2000, false, 10000", "6, 2000, true, 10000" })
    void shouldGiveACrowdMoreTimeToReturn(final int level, final int users, final boolean isAlone, final long moreMs)
    {
        final TestLog crowded = new TestLog(TestLog.SETTINGS.with(ClusterSetting.USERS_MAX, users)
            .with(ClusterSetting.LEASE_MS, 10 * GRACE_MS));
        crowded.raiseFeatureLevel(level);
        final TestNode lost = TestNode.session(crowded, 1).up();
        IntStream.rangeClosed(1, users).forEach((id) -> lost.exchange((it) -> it.enter(id, id, "user" + id)));
        if (isAlone)
        {
            lost.send((it) -> it.deregister());
            crowded.advance(3 * GRACE_MS);
            lost.register();
        }
        else
        {
            TestNode.session(crowded, 2).up();
            lost.send((it) -> it.deregister());
        }

        crowded.advance(GRACE_MS + moreMs - 100);
        assertEquals(users, crowded.engine().users());
        crowded.advance(100);
        assertEquals(0, crowded.engine().users());
    }

    @Test
    void shouldKeepNoDetachedUserInARestoredCluster()
    {
        session.exchange((it) -> it.enter(11, 901, "ann").detach(1, 11));

        log.engine().beginHistory(log.timestampMs(), log.position(), 7);

        assertEquals(0, log.engine().users());
    }

    @Test
    void shouldRemoveOnlyUsersWhoseGraceTimeHasPassed()
    {
        session.exchange((it) -> it.enter(11, 901, "ann").enter(12, 902, "bob").detach(2, 12));
        passWithHeartbeats(1_000);
        session.exchange((it) -> it.detach(1, 11));
        passWithHeartbeats(GRACE_MS - 1_000);
        assertEquals(List.of("UserRefused 13 USER_UNKNOWN"), session.exchange((it) -> it.resume(13, 2, 0)));

        session.exchange((it) -> it.resume(14, 1, 0));
        passWithHeartbeats(GRACE_MS);
        assertEquals(1, log.engine().users());
    }

    @Test
    void shouldDetachTheUsersOfASessionNodeThatIsDown()
    {
        session.exchange((it) -> it.enter(11, 901, "ann").enter(12, 902, "bob"));
        for (long leftMs = LEASE_MS; leftMs > 0; leftMs -= 500)
        {
            log.advance(500);
            game.heartbeat();
        }

        assertEquals(2, log.engine().usersDetached());
    }

    @Test
    void shouldStopAnInstanceThatDoesNotStartInTime()
    {
        session.exchange((it) -> it.enter(11, 901, "ann").create(1, 1, "arena", 0));
        game.exchange((it) -> it.accepted(1, 1));
        passWithHeartbeats(TestLog.SETTINGS.startTimeoutMs());

        assertEquals(List.of("StopInstance 1"), game.receive());
        assertEquals(List.of("Refused 1 request 1 event 1 INSTANCE_NOT_STARTED"), session.receive());
        assertEquals(0, log.engine().instances());
    }

    @Test
    void shouldApplyTheStartTimeoutOfTheGameType()
    {
        final TestNode slow = TestNode.game(log, 3, 3, "slow-go").up();
        session.exchange((it) -> it.enter(11, 901, "ann").create(1, 1, "slow-go", 0));
        slow.receive();
        for (int ms = 500; ms < BatchBuilder.SLOW_START_MS; ms += 500)
        {
            slow.heartbeat();
            passWithHeartbeats(500);
        }
        assertEquals(List.of(), slow.receive());

        passWithHeartbeats(500);
        assertEquals(List.of("StopInstance 1"), slow.receive());
    }

    private void passWithHeartbeats(final long milliseconds)
    {
        for (long leftMs = milliseconds; leftMs > 0; leftMs -= 500)
        {
            session.heartbeat();
            game.heartbeat();
            log.advance(Math.min(leftMs, 500));
        }
    }
}
