package io.muster.master.engine.operation;

import io.muster.codecs.BeginOperationEncoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.OperationKind;
import io.muster.codecs.OperationState;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.TargetKind;
import io.muster.codecs.UpdateOperationEncoder;
import io.muster.master.engine.TestLog;
import io.muster.master.engine.findrecords.FindRecordsBuilder;
import io.muster.master.engine.findrecords.QueryResult;
import io.muster.master.engine.settings.FeatureLevel;
import io.muster.master.engine.slab.Slab;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A backup is made during a roll, and is restored 5 ms later. */
class RestoredAuditTest
{
    private static final long EXECUTOR = 11;

    private final TestLog lost = TestLog.atLevel(FeatureLevel.NEWEST);
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[512]);
    private TestLog restored;
    private RestoredAudit audit;

    @BeforeEach
    void backUp()
    {
        begin(lost, 1, OperationKind.ROLL);
        begin(lost, 2, OperationKind.BACKUP);
        restored = copyOf(lost);
        audit = new RestoredAudit(restored.engine().operations());
    }

    @Test
    void shouldEndTheBackupAndSkipTheIdsOfALostAudit()
    {
        finish();

        assertEquals(List.of("1 kind=roll state=cancelled by=anna", "2 kind=backup state=done by=anna",
            "1000008 kind=restore state=done by=ben"), rows());
        assertEquals(1_000_009, begin(restored, 3, OperationKind.ROLL));
        assertEquals(RefusalCode.NONE, restored.engine().operationReply().code());
    }

    @Test
    void shouldKeepTheLaterOperationsWithoutTheirKeys()
    {
        end(1, OperationState.FAILED);
        end(begin(lost, 3, OperationKind.CHANGE_SETTING), OperationState.DONE);
        begin(lost, 4, OperationKind.DEPLOY);

        audit.addLater(lost.engine().operations());
        audit.addLater(lost.engine().operations());
        finish();

        assertEquals(List.of("1 kind=roll state=failed by=anna", "2 kind=backup state=done by=anna",
            "3 kind=setting state=done by=anna", "4 kind=deploy state=cancelled by=anna",
            "1000010 kind=restore state=done by=ben"), rows());
        assertNotEquals(3, begin(restored, 3, OperationKind.CHANGE_SETTING));
    }

    @Test
    void shouldKeepTheNewestOperationsOfAFullAudit()
    {
        for (int key = 3; key < OperationDirectory.OPERATIONS_MAX + 100; key++)
        {
            end(begin(lost, key, OperationKind.CHANGE_SETTING), OperationState.DONE);
        }

        audit.addLater(lost.engine().operations());
        finish();

        final OperationDirectory operations = restored.engine().operations();
        assertEquals(OperationDirectory.OPERATIONS_MAX, operations.slab().count());
        assertEquals(List.of(false, true, true), Stream.of(50, 200, OperationDirectory.OPERATIONS_MAX + 99)
            .map((id) -> operations.find(id) != Slab.NONE).toList());
    }

    @Test
    void shouldTellTheAuditOfAnotherCluster()
    {
        final TestLog other = TestLog.atLevel(FeatureLevel.NEWEST);
        other.advance(1_000);
        begin(other, 1, OperationKind.ROLL);

        assertFalse(audit.overlaps(other.engine().operations()));
        assertTrue(audit.overlaps(lost.engine().operations()));
    }

    /** The new cluster starts from a snapshot. */
    private void finish()
    {
        audit.finish(RestoredAudit.runningBackupOf(restored.engine().operations()), 0, "ben", "", 5);
        restored = copyOf(restored);
    }

    private static TestLog copyOf(final TestLog log)
    {
        return new TestLog(TestLog.restore(TestLog.SETTINGS, TestLog.snapshotOf(log.engine())));
    }

    private long begin(final TestLog log, final long key, final OperationKind kind)
    {
        log.apply(buffer, new BeginOperationEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .operationKey(key).kind(kind).targetKind(TargetKind.CLUSTER).target(0).partOf(0).timeoutMs(600_000)
            .leaseMs(600_000).executor(EXECUTOR).requestedBy("anna").reason("").parameters("").limit());
        return log.engine().operationReply().operationId();
    }

    private void end(final long id, final OperationState state)
    {
        final UnsafeBuffer report = new UnsafeBuffer(new byte[512]);
        lost.apply(report, new UpdateOperationEncoder().wrapAndApplyHeader(report, 0, new MessageHeaderEncoder())
            .operationId(id).executor(EXECUTOR).code(RefusalCode.NONE).state(state).phase("").limit());
    }

    private List<String> rows()
    {
        return QueryResult.of(restored.engine(), new FindRecordsBuilder("operations").orderBy("id")
            .columns("id", "kind", "state", "by"), restored.position()).rows;
    }
}
