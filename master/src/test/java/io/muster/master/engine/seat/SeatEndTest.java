package io.muster.master.engine.seat;

import io.muster.codecs.OperationKind;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.SeatReason;
import io.muster.master.engine.TestLog;
import io.muster.master.engine.TestNode;
import io.muster.master.engine.findrecords.FindRecordsBuilder;
import io.muster.master.engine.findrecords.QueryResult;
import io.muster.master.engine.settings.FeatureLevel;
import org.junit.jupiter.api.Test;

import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Games, operators and players end seats, each with its own cause. Ann and Bob play in instance 1. */
class SeatEndTest
{
    private final TestLog log = TestLog.atLevel(FeatureLevel.ROOMS);
    private final TestNode session = TestNode.session(log, 1).up();
    private final TestNode game = TestNode.game(log, 2, 3, "arena").up();

    SeatEndTest()
    {
        session.send((it) -> it.enter(11, 901, "ann").enter(12, 902, "bob").enter(13, 903, "cid"));
        session.send((it) -> it.create(1, 1, "arena", 0).join(2, 1, 1));
        game.exchange((it) -> it.started(1).accepted(1, 1).accepted(1, 2));
        session.receive();
    }

    @Test
    void shouldUnlistAnEndedGameAndFreeItsSeatsOneByOne()
    {
        game.send((it) -> it.over(1, SeatReason.INSTANCE_ENDED).released(1, 1, SeatReason.INSTANCE_ENDED, ""));
        log.addRestoredReplica();

        assertEquals(List.of(), QueryResult.of(log.engine(), FindRecordsBuilder.open("arena"), 0).rows);
        assertEquals(List.of("SeatClosed 1 request 0 event 2 in 1 INSTANCE_ENDED"), told());
        session.send((it) -> it.join(3, 1, 1));
        assertEquals(List.of("Refused 3 request 1 event 1 INSTANCE_ENDED"), told());

        game.send((it) -> it.ended(1));
        assertEquals(List.of("SeatClosed 2 request 0 event 2 in 1 INSTANCE_ENDED"), told());
        assertEquals(0, log.engine().instances());
    }

    @Test
    void shouldNameAFailedGameToPlayersAndToThoseWhoWait()
    {
        session.send((it) -> it.join(3, 1, 1));
        game.send((it) -> it.over(1, SeatReason.GAME_FAILED).declined(1, 3).ended(1, SeatReason.GAME_FAILED));

        assertEquals(List.of(
            "Refused 3 request 1 event 1 GAME_FAILED",
            "SeatClosed 1 request 0 event 2 in 1 GAME_FAILED",
            "SeatClosed 2 request 0 event 2 in 1 GAME_FAILED"), told());
    }

    @Test
    void shouldKeepTheTextsOfTheGameForPlayersThatAreAway()
    {
        session.send((it) -> it.join(3, 1, 1).detach(2, 12).detach(3, 13));
        game.send((it) -> it.released(1, 2, SeatReason.REMOVED_BY_GAME, "idle").declined(1, 3, RefusalCode.NONE, "no"));
        log.addRestoredReplica();

        session.send((it) -> it.resume(14, 2, 1).resume(15, 3, 0));
        assertEquals(List.of(
            "SeatClosed 2 request 0 event 2 in 1 REMOVED_BY_GAME 'idle'",
            "Refused 3 request 1 event 1 SEAT_DECLINED 'no'"), told());
    }

    @Test
    void shouldIgnoreRepliesToAnEarlierOffer()
    {
        session.exchange((it) -> it.quit(2, 2, 1).join(2, 3, 1));

        game.send((it) -> it.ofOffer(0).declined(1, 2).accepted(1, 2));
        assertEquals(List.of(), told());
        game.send((it) -> it.ofOffer(2).accepted(1, 2).ofOffer(0).released(1, 2));
        assertEquals(List.of("SeatGranted 2 request 3 event 3 in 1 arena seat 1/4"), told());
    }

    @Test
    void shouldCloseSeatsOnlyAfterTheGameNodeHasEndedTheGame()
    {
        log.remove(OperationKind.CLOSE_INSTANCE, 1, "patch");
        log.remove(OperationKind.CLOSE_INSTANCE, 1, "again");
        assertEquals(List.of("EndInstance 1 CLOSED_BY_OPERATOR 'patch'"), game.receive());

        game.send((it) -> it.over(1, SeatReason.CLOSED_BY_OPERATOR));
        advance(2 * SeatAssigner.END_TIMEOUT_MS);
        assertEquals(List.of(), told());

        game.send((it) -> it.released(1, 1, SeatReason.CLOSED_BY_OPERATOR, "").ended(1, SeatReason.CLOSED_BY_OPERATOR));
        assertEquals(List.of(
            "SeatClosed 1 request 0 event 2 in 1 CLOSED_BY_OPERATOR 'patch'",
            "SeatClosed 2 request 0 event 2 in 1 CLOSED_BY_OPERATOR 'patch'"), told());
    }

    @Test
    void shouldCloseAStuckGameAtTheDeadline()
    {
        log.remove(OperationKind.CLOSE_INSTANCE, 1, "stuck");
        game.receive();
        log.addRestoredReplica();
        advance(SeatAssigner.END_TIMEOUT_MS - 100);
        assertEquals(List.of(), told());

        advance(100);
        assertEquals(List.of("StopInstance 1"), game.receive());
        assertEquals("SeatClosed 1 request 0 event 2 in 1 CLOSED_BY_OPERATOR 'stuck'", told().get(0));
        assertEquals(0, log.engine().instances());
    }

    @Test
    void shouldRefuseThoseWhoWaitForAClosedInstanceThatHasNotStarted()
    {
        session.send((it) -> it.create(3, 1, "arena", 0));
        log.remove(OperationKind.CLOSE_INSTANCE, 2, "");

        assertEquals(List.of("Refused 3 request 1 event 1 INSTANCE_CLOSED"), told());
    }

    @Test
    void shouldEndAGameThatHasOnlySpectators()
    {
        session.send((it) -> it.joinRoom(3, 1, 1, 0, true));
        game.exchange((it) -> it.accepted(1, 3));
        session.exchange((it) -> it.quit(1, 2, 1).quit(2, 2, 1));
        assertTrue(game.receive().contains("EndInstance 1 ABANDONED"));

        game.send((it) -> it.ended(1, SeatReason.ABANDONED));
        assertEquals(List.of("SeatClosed 3 request 0 event 2 in 1 ABANDONED"), told());
    }

    /** Every other cause promises that the last outputs have arrived. */
    @Test
    void shouldNameTheLostNodeIfAGameWasOver()
    {
        game.send((it) -> it.over(1, SeatReason.INSTANCE_ENDED).deregister());

        assertEquals("SeatClosed 1 request 0 event 2 in 1 GAME_NODE_LOST", told().get(0));
    }

    private void advance(final long milliseconds)
    {
        for (long leftMs = milliseconds; leftMs > 0; leftMs -= 100)
        {
            session.heartbeat();
            game.heartbeat();
            log.advance(100);
        }
    }

    /** Returns the new messages to players. */
    private List<String> told()
    {
        return session.receive().stream().filter((it) -> it.startsWith("Seat") || it.startsWith("Refused")).toList();
    }
}
