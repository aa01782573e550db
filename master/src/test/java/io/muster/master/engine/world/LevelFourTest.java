package io.muster.master.engine.world;

import io.muster.codecs.BeginOperationEncoder;
import io.muster.codecs.LeaveEncoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.OperationKind;
import io.muster.codecs.OperationState;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.TargetKind;
import io.muster.codecs.UpdateOperationEncoder;
import io.muster.master.engine.TestLog;
import io.muster.master.engine.TestNode;
import io.muster.master.engine.command.ApplyResult;
import io.muster.master.engine.settings.FeatureLevel;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** At feature level 4 the engine treats all that version 5 has added as a build of version 4 does. */
class LevelFourTest
{
    private final TestLog log = new TestLog();
    private final TestNode game = TestNode.game(log, 2, 3, "arena").up();
    private final TestNode session = TestNode.session(log, 1).up();

    @Test
    void shouldAdmitAWorldNodeOnlyAfterTheLevelWasRaised()
    {
        final TestNode world = TestNode.world(log, 3);
        assertEquals(ApplyResult.REGISTRATION_MALFORMED, world.register());
        assertEquals(ApplyResult.MALFORMED, game.send((it) -> it.collection("saves", 1)));

        log.raiseFeatureLevel(FeatureLevel.WORLD);

        assertEquals(ApplyResult.APPLIED, world.register());
    }

    @Test
    void shouldNotKnowTheNewCodesOfGameNodes()
    {
        session.exchange((it) -> it.enter(11, 901, "ann").create(1, 1, "arena", 0));
        game.send((it) -> it.notStarted(1, RefusalCode.STORE_BEHIND));
        assertEquals(List.of("Refused 1 request 1 event 1 INSTANCE_NOT_STARTED"), session.receive());

        session.exchange((it) -> it.create(1, 2, "arena", 0));
        game.send((it) -> it.declined(2, 1, RefusalCode.STORE_AWAY));
        assertEquals(List.of("Refused 1 request 2 event 2 SEAT_DECLINED"), session.receive());
    }

    @Test
    void shouldNotKnowTheNewValuesOfOperations()
    {
        assertEquals(ApplyResult.MALFORMED, begin(OperationKind.ADD_SHARD, TargetKind.CLUSTER));
        assertEquals(ApplyResult.MALFORMED, begin(OperationKind.CHANGE_QUEUE, TargetKind.CLUSTER));
        assertEquals(ApplyResult.MALFORMED, begin(OperationKind.BACKUP, TargetKind.ACCOUNT));
        assertEquals(ApplyResult.APPLIED, begin(OperationKind.BACKUP, TargetKind.CLUSTER));

        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[256]);
        final UpdateOperationEncoder report = new UpdateOperationEncoder()
            .wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .operationId(1).executor(1).state(OperationState.FAILED).phase("");
        assertEquals(ApplyResult.MALFORMED, log.apply(buffer, report.code(RefusalCode.STORE_AWAY).limit()));
        assertEquals(ApplyResult.APPLIED, log.apply(buffer, report.code(RefusalCode.NODE_STOPPED).limit()));
    }

    private ApplyResult begin(final OperationKind kind, final TargetKind targetKind)
    {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[256]);
        return log.apply(buffer, new BeginOperationEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .operationKey(1).kind(kind).targetKind(targetKind).timeoutMs(9_000).leaseMs(5_000).executor(1)
            .requestedBy("anna").reason("").parameters("").limit());
    }

    @Test
    void shouldIgnoreAnAccountAlsoBesideAMalformedRequest()
    {
        final UnsafeBuffer truncated = new UnsafeBuffer(new byte[64]);
        final MessageHeaderEncoder header = new MessageHeaderEncoder();
        new LeaveEncoder().wrapAndApplyHeader(truncated, 0, header);
        header.blockLength(LeaveEncoder.BLOCK_LENGTH + 8);

        final List<String> events =
            session.exchange((it) -> it.enterAccount(11, 77, 0, "ann").request(1, 1, truncated, 12));

        assertTrue(events.get(0).endsWith("resumed FALSE"), events::toString);
        assertEquals("Refused 1 request 1 event 1 FRAME_TRUNCATED", events.get(1));
        log.addRestoredReplica();
    }
}
