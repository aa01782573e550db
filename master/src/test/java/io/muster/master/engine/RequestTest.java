package io.muster.master.engine;

import io.muster.codecs.Capability;
import io.muster.codecs.RefusalCode;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class RequestTest
{
    private static final List<String> SEATED =
        List.of("UserSeated 1 in 1 on 2 seat 0", "SeatGranted 1 request 1 event 1 in 1 chess2 seat 0/2");

    private final TestLog log = new TestLog();
    private final TestNode session = TestNode.session(log, 1).up();
    private final TestNode game = TestNode.game(log, 2, 3, "chess2", "arena").up();

    RequestTest()
    {
        session.exchange((it) -> it.enter(11, 901, "ann").enter(12, 902, "bob").enter(13, 903, "cid"));
        game.receive();
    }

    @Test
    void shouldNotLetAnOldConnectionTakeAUserBackAfterALostLink()
    {
        final TestNode other = TestNode.session(log, 3).up();
        log.raiseFeatureLevel(Capability.SANCTIONS.level());
        session.send((it) -> it.resume(50, 1, 0));
        other.send((it) -> it.resume(51, 1, 0));
        Stream.of(session, other).forEach((node) -> node.receive(0, (buffer, offset) -> null));

        assertEquals(List.of("UserRefused 50 USER_MOVED"), session.exchange((it) -> it.reattach(50, 1)));
        assertTrue(other.exchange((it) -> it.reattach(51, 1)).get(0).startsWith("UserEntered"));
        other.exchange((it) -> it.detach(1, 51));
        assertTrue(session.exchange((it) -> it.reattach(50, 1)).get(0).startsWith("UserEntered"));
    }

    @Test
    void shouldSeatTheCreatorWhenTheGameAcceptsAfterTheStart()
    {
        assertEquals(List.of("CommandsApplied 5"), session.exchange((it) -> it.create(1, 1, "chess2", 0)));
        assertEquals(List.of("StartInstance 1 chess2 2", "OfferSeat 1 user 1 seat 0 ann"), game.receive());

        game.send((it) -> it.started(1));
        assertEquals(List.of(), session.receive());
        game.send((it) -> it.accepted(1, 1));
        assertEquals(SEATED, session.receive());
    }

    @Test
    void shouldSeatTheCreatorWhenTheGameAcceptsBeforeTheStart()
    {
        session.exchange((it) -> it.create(1, 1, "chess2", 0));

        game.send((it) -> it.accepted(1, 1));
        assertEquals(List.of(), session.receive());
        game.send((it) -> it.started(1));
        assertEquals(SEATED, session.receive());
    }

    @Test
    void shouldGiveEachPlayerTheLowestFreeSeat()
    {
        runArena();
        joinArena(2, 1);
        joinArena(3, 1);
        session.exchange((it) -> it.quit(2, 2, 1));

        assertEquals(List.of("OfferSeat 1 user 2 seat 1 bob"), eventsOfGame(() ->
            session.exchange((it) -> it.join(2, 3, 1))));
    }

    @Test
    void shouldResendTheReplyToARepeatedRequest()
    {
        runArena();
        final String reply = "SeatGranted 1 request 1 event 1 in 1 arena seat 0/4";

        assertEquals(List.of(reply), session.exchange((it) -> it.create(1, 1, "arena", 0)));
        assertEquals(List.of(reply), session.exchange((it) -> it.join(1, 1, 77)));
        assertEquals(1, log.engine().instances());
    }

    @Test
    void shouldIgnoreARepeatedRequestThatIsPending()
    {
        session.exchange((it) -> it.create(1, 1, "arena", 0));

        assertEquals(List.of("CommandsApplied 6"), session.exchange((it) -> it.create(1, 1, "arena", 0)));
        assertEquals(1, log.engine().instances());
    }

    @Test
    void shouldRefuseRequestsForSeatsWhileOneIsPending()
    {
        session.exchange((it) -> it.create(1, 1, "chess2", 0));

        assertEquals(refused(2, 1, RefusalCode.REQUEST_PENDING), session.exchange((it) -> it.quit(1, 2, 1)));
        assertEquals(refused(3, 2, RefusalCode.REQUEST_PENDING), session.exchange((it) -> it.join(1, 3, 1)));
        assertEquals(refused(4, 3, RefusalCode.REQUEST_PENDING), session.exchange((it) -> it.create(1, 4, "arena", 0)));
        game.send((it) -> it.started(1).accepted(1, 1));
        assertEquals(List.of("UserSeated 1 in 1 on 2 seat 0", "SeatGranted 1 request 1 event 4 in 1 chess2 seat 0/2"),
            session.receive(), "the reply to the first request");
    }

    @Test
    void shouldRefuseAnOldRequestWhoseReplyWasAcknowledged()
    {
        runArena();
        session.exchange((it) -> it.quit(1, 5, 1));

        assertEquals(refusedWithoutEvent(4, RefusalCode.REQUEST_STALE), session.exchange((it) -> it.join(1, 4, 1)));
        assertEquals(List.of("SeatClosed 1 request 5 event 2 in 1 LEFT"), session.exchange((it) -> it.join(1, 5, 1)));
        assertEquals(refusedWithoutEvent(5, RefusalCode.REQUEST_STALE), session.exchange((it) -> it.ack(1, 2).join(1,
            5, 1)));
        assertEquals(refusedWithoutEvent(0, RefusalCode.REQUEST_STALE), session.exchange((it) -> it.join(1, 0, 1)));
    }

    @Test
    void shouldRefuseAGameThatNoNodeRuns()
    {
        assertEquals(refused(1, 1, RefusalCode.GAME_TYPE_UNKNOWN), session.exchange((it) -> it.create(1, 1, "go", 0)));
        assertEquals(refused(2, 2, RefusalCode.SEATS_OUT_OF_RANGE), session.exchange((it) -> it.create(1, 2, "arena",
            5)));
        assertEquals(1, log.engine().refusals(RefusalCode.GAME_TYPE_UNKNOWN));
    }

    @Test
    void shouldRefuseAnInstanceWhenAllGameNodesAreFull()
    {
        session.exchange((it) -> it.enter(14, 904, "dan").create(2, 1, "arena", 0).create(3, 1, "arena", 0));
        session.exchange((it) -> it.create(4, 1, "arena", 0));

        assertEquals(refused(1, 1, RefusalCode.GAME_NODES_FULL), session.exchange((it) -> it.create(1, 1, "arena", 0)));
    }

    @Test
    void shouldPlaceNoInstanceOnANodeWithoutCapacity()
    {
        game.send((it) -> it.changeCapacity(0));
        assertEquals(refused(1, 1, RefusalCode.GAME_NODES_FULL), session.exchange((it) -> it.create(1, 1, "arena", 0)));

        game.send((it) -> it.changeCapacity(1));
        session.send((it) -> it.create(1, 2, "arena", 0));
        assertEquals(1, log.engine().instances());
    }

    @Test
    void shouldRefuseMoreInstancesThanTheLimit()
    {
        TestNode.game(log, 3, 100, "arena").up();
        for (int i = 0; i < TestLog.SETTINGS.instancesMax(); i++)
        {
            final int number = i;
            session.exchange((it) -> it.enter(20 + number, 800, "user" + number).create(4 + number, 1, "arena", 0));
        }

        assertEquals(refused(1, 1, RefusalCode.INSTANCES_FULL), session.exchange((it) -> it.create(1, 1, "arena", 0)));
    }

    @Test
    void shouldPlaceAnInstanceOnTheLeastLoadedNode()
    {
        final TestNode other = TestNode.game(log, 3, 10, "arena").up();
        session.exchange((it) -> it.create(1, 1, "arena", 0).create(2, 1, "arena", 3).create(3, 1, "chess2", 0));
        assertEquals(List.of("StartInstance 2 arena 3", "OfferSeat 2 user 2 seat 0 bob"), other.receive());

        session.exchange((it) -> it.enter(14, 904, "dan").create(4, 1, "arena", 1));
        assertEquals(List.of("StartInstance 4 arena 1", "OfferSeat 4 user 4 seat 0 dan"), other.receive());
    }

    @Test
    void shouldRefuseToJoinAnUnknownOrFullInstance()
    {
        session.exchange((it) -> it.create(2, 1, "chess2", 1));
        assertEquals(refused(1, 1, RefusalCode.INSTANCE_UNKNOWN), session.exchange((it) -> it.join(1, 1, 99)));
        assertEquals(refused(2, 2, RefusalCode.INSTANCE_FULL), session.exchange((it) -> it.join(1, 2, 1)));

        game.send((it) -> it.started(1).accepted(1, 2).ended(1));
        session.receive();
        assertEquals(refused(3, 3, RefusalCode.INSTANCE_ENDED), session.exchange((it) -> it.join(1, 3, 1)));
    }

    @Test
    void shouldRefuseASecondSeat()
    {
        runArena();

        assertEquals(refused(2, 2, RefusalCode.ALREADY_SEATED), session.exchange((it) -> it.join(1, 2, 1)));
        assertEquals(refused(3, 3, RefusalCode.ALREADY_SEATED), session.exchange((it) -> it.create(1, 3, "arena", 0)));
    }

    @Test
    void shouldFreeTheSeatOfAPlayerThatLeaves()
    {
        runArena();
        joinArena(2, 1);

        assertEquals(List.of("UserUnseated 1 in 1", "SeatClosed 1 request 2 event 2 in 1 LEFT"),
            session.exchange((it) -> it.quit(1, 2, 1)));
        assertEquals(List.of("VacateSeat 1 user 1 LEFT"), game.receive());
        assertEquals(refused(3, 3, RefusalCode.NOT_SEATED), session.exchange((it) -> it.quit(1, 3, 1)));
    }

    @Test
    void shouldStopAnInstanceWithoutPlayers()
    {
        runArena();

        assertEquals(List.of("VacateSeat 1 user 1 LEFT", "StopInstance 1"), eventsOfGame(() ->
            session.exchange((it) -> it.quit(1, 2, 1))));
        assertEquals(0, log.engine().instances());
    }

    @Test
    void shouldRefuseRequestsForUsersOfOtherSessionNodes()
    {
        final TestNode other = TestNode.session(log, 3).up();

        assertEquals(refusedWithoutEvent(1, RefusalCode.USER_MOVED), other.exchange((it) -> it.create(1, 1, "arena",
            0)));
        assertEquals(List.of("Refused 99 request 1 event 0 USER_UNKNOWN"),
            other.exchange((it) -> it.create(99, 1, "arena", 0)));
    }

    private void runArena()
    {
        session.exchange((it) -> it.create(1, 1, "arena", 0));
        game.send((it) -> it.started(1).accepted(1, 1));
        session.receive();
        game.receive();
    }

    private void joinArena(final long userId, final long requestSeq)
    {
        session.exchange((it) -> it.join(userId, requestSeq, 1));
        game.send((it) -> it.accepted(1, userId));
        session.receive();
        game.receive();
    }

    private List<String> eventsOfGame(final Runnable action)
    {
        game.receive();
        action.run();
        return game.receive();
    }

    private static List<String> refused(final long requestSeq, final long eventSeq, final RefusalCode code)
    {
        return List.of("Refused 1 request " + requestSeq + " event " + eventSeq + " " + code);
    }

    private static List<String> refusedWithoutEvent(final long requestSeq, final RefusalCode code)
    {
        return refused(requestSeq, 0, code);
    }
}
