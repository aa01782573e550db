package io.muster.master.engine.command;

import io.muster.codecs.OperationKind;
import io.muster.codecs.RefusalCode;
import io.muster.master.engine.TestLog;
import io.muster.master.engine.TestNode;
import io.muster.master.engine.settings.FeatureLevel;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class KickTest
{
    private final TestLog log = TestLog.atLevel(FeatureLevel.ROOMS);
    private final TestNode session = TestNode.session(log, 1).up();

    KickTest()
    {
        session.exchange((it) -> it.enter(11, 901, "ann").enterAccount(12, 77, 0, "bob"));
    }

    @Test
    void shouldSendTheKickAgainToAConnectedPlayerThatMissedIt()
    {
        log.remove(OperationKind.KICK, 1, "spam");

        assertEquals(List.of("UserLeft 11 user 1 KICKED 'spam'"), session.receive());
        assertEquals(List.of("UserRefused 13 KICKED 'spam'"), session.exchange((it) -> it.resume(13, 1, 0)));
    }

    @Test
    void shouldLetAPlayerThatKnowsOfItsKickLogInAnew()
    {
        kickWhileAway(1, 11);

        assertEquals(List.of("UserRefused 13 KICKED 'spam'", "UserRefused 14 KICKED 'spam'"),
            session.exchange((it) -> it.resume(13, 1, 0).resume(14, 1, 0)));
        assertTrue(session.exchange((it) -> it.enter(15, 901, "ann")).get(0).startsWith("UserEntered 15 user 3"));
    }

    @Test
    void shouldRefuseTheFirstLoginOfAVisitorThatWasAway()
    {
        kickWhileAway(1, 11);

        assertEquals(List.of("UserRefused 13 KICKED 'spam'"), session.exchange((it) -> it.enter(13, 901, "ann")));
        assertTrue(session.exchange((it) -> it.enter(14, 901, "ann")).get(0).startsWith("UserEntered 14"));
    }

    @Test
    void shouldRefuseTheFirstLoginOfAnAccountThatWasAway()
    {
        kickWhileAway(2, 12);

        assertEquals(
            List.of("UserRefused 13 KICKED 'spam'"), session.exchange((it) -> it.enterAccount(13, 77, 0, "bob")));
        assertTrue(session.exchange((it) -> it.enterAccount(14, 77, 0, "bob")).get(0).startsWith("UserEntered 14"));
    }

    @Test
    void shouldNotRefuseAnotherClientWithTheSameName()
    {
        kickWhileAway(1, 11);

        assertTrue(session.exchange((it) -> it.enter(13, 999, "ann")).get(0).startsWith("UserEntered 13"));
    }

    @Test
    void shouldForgetAKickAfterADay()
    {
        kickWhileAway(1, 11);
        final long stepMs = TestLog.SETTINGS.silenceMaxMs();
        for (long leftMs = TimeUnit.DAYS.toMillis(1); leftMs > 0; leftMs -= stepMs)
        {
            log.advanceByOneTick(stepMs);
        }

        assertEquals(List.of("UserRefused 13 USER_UNKNOWN"), session.up().exchange((it) -> it.resume(13, 1, 0)));
    }

    private void kickWhileAway(final long userId, final long connectionId)
    {
        session.exchange((it) -> it.detach(userId, connectionId));
        assertEquals(RefusalCode.NONE, log.remove(OperationKind.KICK, userId, "spam"));
        log.addRestoredReplica();
    }
}
