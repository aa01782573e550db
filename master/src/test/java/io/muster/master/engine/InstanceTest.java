package io.muster.master.engine;

import io.muster.codecs.RefusalCode;
import org.junit.jupiter.api.Test;

import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;

class InstanceTest
{
    private static final List<String> SEATED =
        List.of("UserSeated 1 in 1 on 2 seat 0", "SeatGranted 1 request 1 event 1 in 1 arena seat 0/4");

    private final TestLog log = new TestLog();
    private final TestNode session = TestNode.session(log, 1).up();
    private final TestNode game = TestNode.game(log, 2, 3, "arena").up();

    InstanceTest()
    {
        session.exchange((it) -> it.enter(11, 901, "ann").enter(12, 902, "bob").create(1, 1, "arena", 0));
        game.receive();
    }

    @Test
    void shouldRefuseTheRequestOfAPlayerThatTheGameDeclines()
    {
        game.send((it) -> it.started(1).accepted(1, 1));
        session.exchange((it) -> it.join(2, 1, 1));
        game.receive();

        assertEquals(List.of("CommandsApplied 4"), game.exchange((it) -> it.declined(1, 2)));
        assertEquals(List.of("Refused 2 request 1 event 1 SEAT_DECLINED"), session.receive());
    }

    @Test
    void shouldStopAnInstanceThatDeclinesItsCreator()
    {
        game.send((it) -> it.started(1));

        assertEquals(List.of("CommandsApplied 2", "StopInstance 1"), game.exchange((it) -> it.declined(1, 1)));
        assertEquals(List.of("Refused 1 request 1 event 1 SEAT_DECLINED"), session.receive());
        assertEquals(0, log.engine().instances());
    }

    @Test
    void shouldRefuseTheRequestsForAnInstanceThatDoesNotStart()
    {
        session.exchange((it) -> it.join(2, 1, 1));

        game.send((it) -> it.notStarted(1, RefusalCode.GAME_NODES_FULL));
        assertEquals(List.of(
            "Refused 1 request 1 event 1 GAME_NODES_FULL",
            "Refused 2 request 1 event 1 GAME_NODES_FULL"), session.receive());
        assertEquals(0, log.engine().instances());
    }

    @Test
    void shouldRefuseWithAGeneralCodeWhenTheGameNodeGivesNone()
    {
        game.send((it) -> it.notStarted(1, RefusalCode.NONE));

        assertEquals(List.of("Refused 1 request 1 event 1 INSTANCE_NOT_STARTED"), session.receive());
    }

    @Test
    void shouldNotifyEveryPlayerOfAnEndedInstance()
    {
        game.send((it) -> it.started(1).accepted(1, 1));
        session.exchange((it) -> it.join(2, 1, 1));

        game.send((it) -> it.ended(1));
        assertEquals(List.of(
            "UserUnseated 1 in 1",
            "SeatClosed 1 request 0 event 2 in 1 INSTANCE_ENDED",
            "Refused 2 request 1 event 1 INSTANCE_ENDED"), session.receive());
    }

    @Test
    void shouldNotifyAPlayerThatTheGameRemoves()
    {
        game.send((it) -> it.started(1).accepted(1, 1));
        session.receive();
        game.receive();

        assertEquals(List.of("StopInstance 1"), game.exchange((it) -> it.released(1, 1)));
        assertEquals(List.of(
            "UserUnseated 1 in 1",
            "SeatClosed 1 request 0 event 2 in 1 REMOVED_BY_GAME"), session.receive());
    }

    @Test
    void shouldIgnoreTheReleaseOfAnEarlierSeat()
    {
        game.send((it) -> it.started(1).accepted(1, 1));
        session.exchange((it) -> it.join(2, 1, 1));
        game.send((it) -> it.accepted(1, 2));
        session.exchange((it) -> it.quit(2, 2, 1).join(2, 3, 1));
        game.receive();

        assertEquals(List.of("CommandsApplied 5"), game.exchange((it) -> it.released(1, 2)));
        game.send((it) -> it.accepted(1, 2));
        assertEquals(List.of(
            "UserSeated 2 in 1 on 2 seat 1",
            "SeatGranted 2 request 3 event 3 in 1 arena seat 1/4"), session.receive());
    }

    @Test
    void shouldIgnoreRepeatedAndLateCommandsOfAGameNode()
    {
        game.send((it) -> it.started(1).accepted(1, 1));
        assertEquals(SEATED, session.receive());

        game.send((it) -> it.started(1).accepted(1, 1).declined(1, 1).notStarted(1, RefusalCode.NONE));
        game.send((it) -> it.accepted(1, 99).accepted(99, 1).started(99).ended(99).released(1, 2).declined(1, 2));
        assertEquals(List.of(), session.receive());
        assertEquals(1, log.engine().instances());
    }

    @Test
    void shouldIgnoreCommandsOfAnotherGameNode()
    {
        final TestNode other = TestNode.game(log, 3, 3, "arena").up();
        session.receive();

        other.send((it) -> it.started(1).accepted(1, 1).ended(1));
        assertEquals(List.of(), session.receive());
        assertEquals(1, log.engine().instances());
    }

    @Test
    void shouldNotifyEveryPlayerOfALostGameNode()
    {
        game.send((it) -> it.started(1).accepted(1, 1));
        session.exchange((it) -> it.join(2, 1, 1));

        game.send(BatchBuilder::deregister);
        assertEquals(List.of(
            "UserUnseated 1 in 1",
            "SeatClosed 1 request 0 event 2 in 1 GAME_NODE_LOST",
            "Refused 2 request 1 event 1 GAME_NODE_LOST",
            "NodeGone 2"), session.receive());
        assertEquals(0, log.engine().instances());
    }
}
