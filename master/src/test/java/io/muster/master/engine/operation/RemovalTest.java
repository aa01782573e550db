package io.muster.master.engine.operation;

import io.muster.codecs.BeginOperationEncoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.OperationKind;
import io.muster.codecs.OperationState;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.TargetKind;
import io.muster.master.engine.TestLog;
import io.muster.master.engine.TestNode;
import io.muster.master.engine.command.ApplyResult;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Operators log users out and close instances. */
class RemovalTest
{
    private final TestLog log = new TestLog();
    private final TestNode session = TestNode.session(log, 1).up();
    private final TestNode game = TestNode.game(log, 2, 3, "arena").up();
    private long key;

    RemovalTest()
    {
        session.exchange((it) -> it.enter(11, 901, "ann").enter(12, 902, "bob").create(1, 1, "arena", 0));
        game.receive();
        game.send((it) -> it.started(1).accepted(1, 1));
        game.receive();
        session.receive();
    }

    @Test
    void shouldLogAUserOut()
    {
        remove(OperationKind.KICK, 1, RefusalCode.NONE);
        log.addRestoredReplica();

        assertEquals(List.of("UserRefused 11 LOGGED_OUT"), session.receive());
        assertEquals(List.of("VacateSeat 1 user 1 USER_GONE", "StopInstance 1"), game.receive());
        assertEquals(1, log.engine().users());
        assertEquals(0, log.engine().instances());
    }

    @Test
    void shouldCloseAnInstance()
    {
        remove(OperationKind.CLOSE_INSTANCE, 1, RefusalCode.NONE);
        log.addRestoredReplica();

        assertEquals(List.of("StopInstance 1"), game.receive());
        assertEquals(List.of("UserUnseated 1 in 1", "SeatClosed 1 request 0 event 2 in 1 INSTANCE_ENDED"),
            session.receive());
        assertEquals(2, log.engine().users());
        assertEquals(0, log.engine().instances());
    }

    @Test
    void shouldRefuseUnknownTargets()
    {
        remove(OperationKind.KICK, 7, RefusalCode.USER_UNKNOWN);
        remove(OperationKind.CLOSE_INSTANCE, Long.MAX_VALUE, RefusalCode.INSTANCE_UNKNOWN);

        assertEquals(2, log.engine().users());
        assertEquals(1, log.engine().instances());
    }

    private void remove(final OperationKind kind, final long target, final RefusalCode expected)
    {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[128]);
        final BeginOperationEncoder command = new BeginOperationEncoder()
            .wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .operationKey(++key)
            .target(target)
            .timeoutMs(1)
            .kind(kind)
            .targetKind(kind == OperationKind.KICK ? TargetKind.USER : TargetKind.INSTANCE)
            .requestedBy("ada")
            .reason("")
            .parameters("");
        assertEquals(ApplyResult.APPLIED,
            log.apply(buffer, MessageHeaderEncoder.ENCODED_LENGTH + command.encodedLength()));
        assertEquals(expected, log.engine().operationReply().code());
        assertEquals(expected == RefusalCode.NONE ? OperationState.DONE : OperationState.REFUSED,
            log.engine().operationReply().state());
    }
}
