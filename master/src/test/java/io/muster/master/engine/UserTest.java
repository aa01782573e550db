package io.muster.master.engine;

import io.muster.master.engine.command.ApplyResult;
import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class UserTest
{
    private static final String ENTERED_SEATED =
        "UserEntered 21 user 1 request 1 event 1 in 1 on 3 attachment 2 arena seat 0/4 resumed TRUE";

    private final TestLog log = new TestLog();
    private final TestNode session = TestNode.session(log, 1).up();
    private final TestNode other = TestNode.session(log, 2).up();
    private final TestNode game = TestNode.game(log, 3, 3, "arena").up();

    UserTest()
    {
        session.receive();
        other.receive();
    }

    @Test
    void shouldCreateAUserByName()
    {
        assertEquals(List.of(entered(11, 1, 0, 0, 1, "FALSE")), session.exchange((it) -> it.enter(11, 901, "ann")));
        assertEquals(List.of(entered(12, 2, 0, 0, 1, "FALSE")), session.exchange((it) -> it.enter(12, 901, "Ann")));
    }

    @Test
    void shouldFindTheUserOfTheSameClient()
    {
        session.exchange((it) -> it.enter(11, 901, "ann"));

        assertEquals(List.of(entered(21, 1, 0, 0, 2, "TRUE")), other.exchange((it) -> it.enter(21, 901, "ann")));
        assertEquals(List.of("UserMoved 11 user 1"), session.receive());
    }

    @Test
    void shouldNotifyTheOldConnectionOnTheSameNode()
    {
        session.exchange((it) -> it.enter(11, 901, "ann"));

        assertEquals(List.of("UserMoved 11 user 1", entered(12, 1, 0, 0, 2, "TRUE")),
            session.exchange((it) -> it.resume(12, 1, 0)));
    }

    /** After a restore of old data the masters give the ids of lost users to new ones. */
    @Test
    void shouldRefuseTheKeyOfAnEarlierUserWithTheSameId()
    {
        session.exchange((it) -> it.withKey(0, 700).enter(11, 901, "ann"));

        assertEquals(List.of("UserRefused 12 KEY_FORGED"),
            session.exchange((it) -> it.withKey(0, 701).resume(12, 1, 0)));
        assertEquals(List.of("UserMoved 11 user 1", entered(13, 1, 0, 0, 2, "TRUE")),
            session.exchange((it) -> it.withKey(0, 700).resume(13, 1, 0)));
    }

    @Test
    void shouldRefuseAKeyOfAnotherCluster()
    {
        session.exchange((it) -> it.enter(11, 901, "ann"));

        assertEquals(List.of("UserRefused 12 KEY_FORGED"), session.exchange((it) -> it.withKey(9, 0).resume(12, 1, 0)));
    }

    @Test
    void shouldNotReuseKeysAndIdsInANewHistory()
    {
        session.exchange((it) -> it.enter(11, 901, "ann"));
        log.engine().beginHistory(log.timestampMs(), log.position(), 31);

        assertEquals(31, log.engine().settings().clusterId());
        assertEquals(List.of("UserRefused 12 KEY_FORGED"), session.exchange((it) -> it.withKey(9, 0).resume(12, 1, 0)));
        assertEquals(List.of(entered(13, 1_000_002, 0, 0, 1, "FALSE")),
            session.exchange((it) -> it.enter(13, 902, "bob")));
    }

    @Test
    void shouldRevokeTheKeysOfOneUser()
    {
        session.exchange((it) -> it.withKey(0, 700).enter(11, 901, "ann").withKey(0, 800).enter(12, 902, "bob"));

        assertEquals(ApplyResult.APPLIED, log.revokeKeys(1));
        log.addRestoredReplica();
        assertEquals(List.of("UserRefused 11 KEY_EXPIRED"), session.receive());
        assertEquals(List.of("UserRefused 13 KEY_FORGED"),
            session.exchange((it) -> it.withKey(0, 700).resume(13, 1, 0)));
        assertEquals(List.of(entered(14, 1, 0, 0, 2, "TRUE")), session.exchange((it) -> it.enter(14, 901, "ann")));
        assertEquals(List.of("UserMoved 14 user 1", entered(15, 1, 0, 0, 3, "TRUE")),
            session.exchange((it) -> it.withKey(0, 701).resume(15, 1, 0)));
        assertEquals(List.of("UserMoved 12 user 2", entered(16, 2, 0, 0, 2, "TRUE")),
            session.exchange((it) -> it.withKey(0, 800).resume(16, 2, 0)));
    }

    @Test
    void shouldNotOpenAUserWithARevokedClientId()
    {
        session.exchange((it) -> it.withKey(0, 700).enter(11, 901, "ann"));

        assertEquals(ApplyResult.APPLIED, log.revokeKeys(1, true));
        log.addRestoredReplica();
        assertEquals(List.of("UserRefused 11 KEY_EXPIRED"), session.receive());
        assertEquals(List.of("UserRefused 12 NAME_TAKEN", "UserRefused 13 KEY_FORGED"),
            session.exchange((it) -> it.enter(12, 901, "ann").withKey(0, 700).resume(13, 1, 0)));
    }

    /** Otherwise all players would reconnect at once. */
    @Test
    void shouldRevokeAllKeysWithoutDisconnectingAnyone()
    {
        session.exchange((it) -> it.withKey(0, 700).enter(11, 901, "ann").withKey(0, 800).enter(12, 902, "bob"));

        assertEquals(ApplyResult.APPLIED, log.revokeKeys(0));
        assertEquals(List.of(), session.receive());
        assertEquals(List.of("UserRefused 13 KEY_FORGED", "UserRefused 14 KEY_FORGED"),
            session.exchange((it) -> it.withKey(0, 700).resume(13, 1, 0).withKey(0, 800).resume(14, 2, 0)));
    }

    @Test
    void shouldRefuseToRevokeTheKeysOfAnUnknownUser()
    {
        assertEquals(ApplyResult.USER_UNKNOWN, log.revokeKeys(7));
    }

    @Test
    void shouldReserveTheNameOfADetachedUser()
    {
        session.exchange((it) -> it.enter(11, 901, "ann"));
        assertEquals(List.of("UserRefused 12 NAME_TAKEN"), session.exchange((it) -> it.enter(12, 902, "ann")));

        session.exchange((it) -> it.detach(1, 11));
        assertEquals(List.of("UserRefused 13 NAME_TAKEN"), session.exchange((it) -> it.enter(13, 902, "ann")));

        session.exchange((it) -> it.resume(14, 1, 0).leave(1, 14));
        assertEquals(List.of(entered(15, 2, 0, 0, 1, "FALSE")), session.exchange((it) -> it.enter(15, 902, "ann")));
    }

    /** The session node computes the key: it is equal for names that differ in case or form only. */
    @Test
    void shouldTreatNamesWithTheSameKeyAsTheSameName()
    {
        session.exchange((it) -> it.enter(11, 901, "Ann", 77));
        assertEquals(List.of("UserRefused 12 NAME_TAKEN"), session.exchange((it) -> it.enter(12, 902, "ANN", 77)));
        assertEquals(List.of("UserMoved 11 user 1", entered(13, 1, 0, 0, 2, "TRUE")),
            session.exchange((it) -> it.enter(13, 901, "ann", 77)));
        session.exchange((it) -> it.enter(14, 902, "Anne", 78));

        log.addRestoredReplica();
        assertEquals(List.of("UserRefused 15 NAME_TAKEN"), session.exchange((it) -> it.enter(15, 903, "anne", 78)));
        session.exchange((it) -> it.leave(2, 14));
        assertEquals(List.of(entered(16, 3, 0, 0, 1, "FALSE")),
            session.exchange((it) -> it.enter(16, 903, "ANNE", 78)));
    }

    /** Users of earlier versions have no key until they log in again. */
    @Test
    void shouldFindAUserWithoutAKeyByItsName()
    {
        session.exchange((it) -> it.enter(11, 901, "Ann"));
        assertEquals(List.of("UserRefused 12 NAME_TAKEN"), session.exchange((it) -> it.enter(12, 902, "Ann", 77)));

        session.exchange((it) -> it.enter(13, 901, "Ann", 77));
        assertEquals(List.of("UserRefused 14 NAME_TAKEN"), session.exchange((it) -> it.enter(14, 902, "ann", 77)));
    }

    @Test
    void shouldRefuseInvalidNames()
    {
        assertEquals(List.of("UserRefused 1 NAME_EMPTY"), session.exchange((it) -> it.enter(1, 1, "")));
        assertEquals(List.of("UserRefused 2 NAME_TOO_LONG"), session.exchange((it) -> it.enter(2, 1, "x".repeat(33))));
        assertEquals(List.of("UserRefused 3 NAME_TOO_LONG"), session.exchange((it) -> it.enter(3, 1,
            "x".repeat(10_000))));
        assertEquals(List.of("UserRefused 4 NAME_MALFORMED"), session.exchange((it) -> it.enter(4, 1, "a\nb")));
        assertEquals(List.of("UserRefused 5 NAME_MALFORMED"),
            session.exchange((it) -> it.enter(5, 1, 0, 0, "é".getBytes(StandardCharsets.ISO_8859_1))));
        assertEquals(0, log.engine().users());
    }

    @Test
    void shouldRefuseAnUnknownUser()
    {
        assertEquals(List.of("UserRefused 11 USER_UNKNOWN"), session.exchange((it) -> it.resume(11, 1, 0)));
    }

    @Test
    void shouldRefuseMoreUsersThanTheLimit()
    {
        for (int i = 0; i < TestLog.SETTINGS.usersMax(); i++)
        {
            final int number = i;
            session.exchange((it) -> it.enter(number, number, "user" + number));
        }

        assertEquals(List.of("UserRefused 99 USERS_FULL"), session.exchange((it) -> it.enter(99, 99, "late")));
    }

    @Test
    void shouldIgnoreADetachOrALeaveOfAnOldConnection()
    {
        session.exchange((it) -> it.enter(11, 901, "ann"));
        other.exchange((it) -> it.resume(21, 1, 0));
        session.receive();

        assertEquals(List.of("CommandsApplied 4"), session.exchange((it) -> it.detach(1, 11).leave(1, 11)));
        assertEquals(List.of("CommandsApplied 4"), other.exchange((it) -> it.detach(1, 11).leave(1, 0)));
        assertEquals(0, log.engine().usersDetached());
        assertEquals(1, log.engine().users());
    }

    @Test
    void shouldForgetAUserThatLoggedOutBeforeItsSessionNodeWasLost()
    {
        session.exchange((it) -> it.enter(11, 901, "ann"));
        session.exchange((it) -> it.detach(1, 11));
        assertEquals(List.of("CommandsApplied 4"), session.exchange((it) -> it.leave(1, 0, 0)));

        assertEquals(List.of("UserLeft 0 user 1"), session.exchange((it) -> it.leave(1, 0, 1)));
        assertEquals(0, log.engine().users());
    }

    @Test
    void shouldKeepAUserThatHasComeBackSinceItLoggedOut()
    {
        session.exchange((it) -> it.enter(11, 901, "ann"));
        session.exchange((it) -> it.resume(12, 1, 0));
        session.exchange((it) -> it.detach(1, 12));
        session.exchange((it) -> it.leave(1, 0, 1));

        assertEquals(1, log.engine().users());
    }

    @Test
    void shouldTreatANegativeEventNumberAsNone()
    {
        seat();
        session.exchange((it) -> it.resume(12, 1, 0));
        final String seated = session.exchange((it) -> it.resume(12, 1, 0)).get(1);

        assertTrue(seated.startsWith("SeatGranted 1 "), seated);
        assertEquals(seated, session.exchange((it) -> it.resume(12, 1, -1)).get(1));
        assertEquals(seated, session.exchange((it) -> it.resume(12, 1, Long.MIN_VALUE)).get(1));
    }

    @Test
    void shouldRemoveAUserThatLogsOutAndFreeItsSeat()
    {
        seat();

        assertEquals(List.of("UserLeft 11 user 1"), session.exchange((it) -> it.leave(1, 11)));
        assertEquals(List.of("VacateSeat 1 user 1 USER_GONE", "StopInstance 1"), game.receive());
        assertEquals(0, log.engine().users());
    }

    @Test
    void shouldRestoreTheSeatAfterAResume()
    {
        seat();
        session.exchange((it) -> it.detach(1, 11));

        assertEquals(List.of(ENTERED_SEATED), other.exchange((it) -> it.resume(21, 1, 1)));
    }

    @Test
    void shouldResendAMissedReply()
    {
        session.exchange((it) -> it.enter(11, 901, "ann").create(1, 1, "arena", 0).detach(1, 11));
        game.send((it) -> it.started(1).accepted(1, 1));
        assertEquals(List.of(), session.receive());

        assertEquals(List.of(
            ENTERED_SEATED,
            "SeatGranted 1 request 1 event 1 in 1 arena seat 0/4"), other.exchange((it) -> it.resume(21, 1, 0)));
    }

    @Test
    void shouldResendMissedMessagesInOrder()
    {
        seat();
        session.exchange((it) -> it.detach(1, 11));
        game.send((it) -> it.ended(1));

        assertEquals(List.of(
            entered(21, 1, 1, 2, 2, "TRUE"),
            "SeatGranted 1 request 1 event 1 in 1 arena seat 0/4",
            "SeatClosed 1 request 0 event 2 in 1 INSTANCE_ENDED"), other.exchange((it) -> it.resume(21, 1, 0)));
        assertEquals(List.of(
            "UserMoved 21 user 1",
            entered(22, 1, 1, 2, 3, "TRUE"),
            "SeatClosed 1 request 0 event 2 in 1 INSTANCE_ENDED"), other.exchange((it) -> it.resume(22, 1, 1)));

        other.exchange((it) -> it.quit(1, 2, 1));
        assertEquals(List.of(
            "UserMoved 22 user 1",
            entered(23, 1, 2, 3, 4, "TRUE"),
            "SeatClosed 1 request 0 event 2 in 1 INSTANCE_ENDED",
            "Refused 1 request 2 event 3 NOT_SEATED"), other.exchange((it) -> it.resume(23, 1, 0)));
    }

    private void seat()
    {
        session.exchange((it) -> it.enter(11, 901, "ann").create(1, 1, "arena", 0));
        game.send((it) -> it.started(1).accepted(1, 1));
        session.receive();
        game.receive();
    }

    private static String entered(
        final long connectionId, final long userId, final long requestSeq, final long eventSeq, final int attachment,
        final String resumed)
    {
        return "UserEntered " + connectionId + " user " + userId + " request " + requestSeq + " event " + eventSeq +
            " in 0 on 0 attachment " + attachment + "  seat 0/0 resumed " + resumed;
    }
}
