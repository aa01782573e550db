package io.muster.master.engine;

import io.muster.codecs.RefusalCode;
import io.muster.master.engine.command.ApplyResult;
import io.muster.master.engine.outbox.OutboxReader;
import org.junit.jupiter.api.Test;

import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class LinkTest
{
    private final TestLog log = new TestLog();
    private final BatchBuilder batch = new BatchBuilder();

    @Test
    void shouldAnnounceNodesToEachOther()
    {
        final TestNode session = TestNode.session(log, 1);
        final TestNode game = TestNode.game(log, 2, 3, "arena");

        assertEquals(ApplyResult.APPLIED, session.register());
        assertEquals(List.of("NodeRegistered"), session.receive());
        assertEquals(ApplyResult.APPLIED, game.register());
        assertEquals(List.of("NodeRegistered", "NodeUp 1 40001 SESSION localhost:30001 localhost"), game.receive());
        assertEquals(List.of("NodeUp 2 0 GAME localhost:30002 "), session.receive());
    }

    @Test
    void shouldApplyABatchOnce()
    {
        final TestNode session = TestNode.session(log, 1).up();
        session.send((it) -> it.enter(11, 901, "ann"));
        session.receive();

        assertEquals(ApplyResult.DUPLICATE, session.resend());
        assertEquals(List.of(), session.receive());
        assertEquals(1, log.engine().users());
    }

    @Test
    void shouldApplyOnlyTheNewCommandsOfABatch()
    {
        final TestNode session = TestNode.session(log, 1).up();
        session.send((it) -> it.enter(11, 901, "ann"));
        session.receive();
        batch.start(1, 1, 2, 0).enter(11, 901, "ann").enter(12, 902, "bob");

        assertEquals(ApplyResult.APPLIED, log.apply(batch));
        assertEquals(List.of("UserEntered 12 user 2 request 0 event 0 in 0 on 0 attachment 1  seat 0/0 resumed FALSE"),
            session.receive());
    }

    @Test
    void shouldRequestMissingCommandsOnceUntilThereIsProgress()
    {
        final TestNode session = TestNode.session(log, 1).up();
        batch.start(1, 1, 3, 0).enter(12, 902, "bob");

        assertEquals(ApplyResult.GAP, log.apply(batch));
        assertEquals(ApplyResult.GAP, log.apply(batch));
        assertEquals(List.of("CommandsWanted 2"), session.receive());
        assertEquals(0, log.engine().users());

        session.exchange((it) -> it.enter(11, 901, "ann"));
        batch.start(1, 1, 9, 0);
        assertEquals(ApplyResult.GAP, log.apply(batch));
        assertEquals(List.of("CommandsWanted 3"), session.receive());
    }

    @Test
    void shouldConfirmCommandsWithoutOtherEvents()
    {
        final TestNode session = TestNode.session(log, 1).up();

        assertEquals(List.of("CommandsApplied 3"), session.exchange((it) -> it.detach(77, 1).detach(78, 1)));
        assertEquals(ApplyResult.APPLIED, session.heartbeat());
        assertEquals(List.of(), session.receive());
    }

    @Test
    void shouldAcknowledgeTheWholeBatchWithEachEvent()
    {
        final TestNode session = TestNode.session(log, 1).up();
        session.send((it) -> it.enter(11, 901, "ann").detach(77, 1));
        final OutboxReader reader = new OutboxReader(session.outbox());
        reader.seek(2);

        assertTrue(reader.hasEvent());
        assertEquals(3, reader.appliedCommandSeq());
        assertEquals(log.position(), reader.position());
    }

    @Test
    void shouldRemoveAcknowledgedEvents()
    {
        final TestNode session = TestNode.session(log, 1).up();
        session.send((it) -> it.enter(11, 901, "ann"));
        assertEquals(2, session.outbox().firstSeq());

        session.receive();
        session.heartbeat();
        assertTrue(session.outbox().isEmpty());
    }

    @Test
    void shouldRefuseANodeThatHasNotRegistered()
    {
        batch.start(1, 1, 1, 0).enter(11, 901, "ann");
        assertEquals(ApplyResult.MALFORMED, log.apply(batch));
        assertEquals(ApplyResult.NODE_UNKNOWN, log.apply(batch.start(1, 1, 2, 0).enter(11, 901, "ann")));
        assertEquals(ApplyResult.NODE_UNKNOWN, log.apply(batch.start(1, 1, 1, 0)));
        assertEquals(2, log.engine().refusals(RefusalCode.NODE_UNKNOWN));
    }

    @Test
    void shouldCleanUpAfterAnEarlierIncarnation()
    {
        final TestNode session = TestNode.session(log, 1).up();
        final TestNode game = TestNode.game(log, 2, 3, "arena").up();
        session.exchange((it) -> it.enter(11, 901, "ann"));
        game.receive();

        assertEquals(ApplyResult.APPLIED, session.register());

        assertEquals(1, log.engine().usersDetached());
        assertEquals(List.of("NodeGone 1", "NodeUp 1 40001 SESSION localhost:30001 localhost"), game.receive());
        assertEquals(List.of("NodeRegistered", "NodeUp 2 0 GAME localhost:30002 "), session.receive());
        assertEquals(ApplyResult.INCARNATION_STALE, log.apply(batch.start(1, 1, 3, 0).enter(12, 902, "bob")));
    }

    @Test
    void shouldTakeDownANodeThatDeregisters()
    {
        final TestNode session = TestNode.session(log, 1).up();
        final TestNode game = TestNode.game(log, 2, 3, "arena").up();

        assertEquals(List.of("NodeDown NODE_STOPPED"),
            session.exchange((it) -> it.enter(11, 901, "ann").deregister().enter(12, 902, "bob")));
        assertFalse(session.isUp());
        assertEquals(List.of("NodeGone 1"), game.receive());
        assertEquals(1, log.engine().users());
        assertEquals(ApplyResult.NODE_UNKNOWN, session.heartbeat());
    }

    @Test
    void shouldRefuseCommandsOfAnotherKindOfNode()
    {
        TestNode.session(log, 1).up();

        assertEquals(ApplyResult.MALFORMED, log.apply(batch.start(1, 1, 2, 0).started(1)));
        assertEquals(ApplyResult.MALFORMED, log.apply(batch.start(1, 1, 2, 99)));
    }

    @Test
    void shouldRefuseAnInvalidRegistration()
    {
        assertEquals(ApplyResult.REGISTRATION_MALFORMED, log.apply(batch.start(1, 1, 1, 0).registerGame(1, 1)));
        assertEquals(ApplyResult.REGISTRATION_MALFORMED, log.apply(batch.start(1, 1, 1, 0).registerGame(1, 0,
            "arena")));
        assertEquals(ApplyResult.REGISTRATION_MALFORMED,
            log.apply(batch.start(1, 1, 1, 0).registerGame(1, 1, "arena", "arena")));
    }

    @Test
    void shouldReplaceTheNodeThatHasBeenDownForLongest()
    {
        for (int nodeId = 1; nodeId <= TestLog.SETTINGS.nodesMax(); nodeId++)
        {
            TestNode.session(log, nodeId).up();
        }
        assertEquals(ApplyResult.NODES_FULL, TestNode.session(log, 9).register());

        log.apply(batch.start(4, 1, 2, 0).deregister());
        log.advance(100);
        log.apply(batch.start(2, 1, 2, 0).deregister());
        final TestNode ninth = TestNode.session(log, 9).up();

        assertEquals(3, ninth.slot());
        assertEquals(ApplyResult.NODE_UNKNOWN, log.apply(batch.start(4, 1, 3, 0)));
        assertEquals(ApplyResult.APPLIED, ninth.heartbeat());
    }

    @Test
    void shouldDeclareDownANodeWithAFullOutbox()
    {
        final TestNode session = TestNode.session(log, 1).up();
        final TestNode game = TestNode.game(log, 2, 3, "arena").up();
        game.receive();
        while (session.isUp())
        {
            session.send((it) -> it.resume(5, 99, 0));
        }

        assertEquals(List.of("NodeDown OUTBOX_FULL"), session.receive());
        assertEquals(List.of("NodeGone 1"), game.receive());
        assertEquals(session.outbox().firstSeq(), session.outbox().lastSeq());
        session.up();
        assertEquals(List.of("UserRefused 5 USER_UNKNOWN"), session.exchange((it) -> it.resume(5, 99, 0)));
    }
}
