package io.muster.master.engine.operation;

import io.muster.codecs.BeginOperationEncoder;
import io.muster.codecs.CancelOperationEncoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.OperationKind;
import io.muster.codecs.OperationState;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.TargetKind;
import io.muster.codecs.UpdateOperationEncoder;
import io.muster.master.engine.TestLog;
import io.muster.master.engine.command.ApplyResult;
import io.muster.master.engine.findrecords.FindRecordsBuilder;
import io.muster.master.engine.findrecords.QueryResult;
import io.muster.master.engine.settings.FeatureLevel;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Operations that a process of the console carries out. */
class ExecutedOperationTest
{
    private static final int TIMEOUT_MS = 60_000;
    private static final int LEASE_MS = 5_000;
    private static final long ANNA = 11;
    private static final long BEN = 22;

    private final TestLog log = new TestLog();
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[512]);

    @Test
    void shouldShowTheProgressUntilTheEnd()
    {
        begin(1, OperationKind.ROLL, TargetKind.CLUSTER, 0);
        assertEquals(RefusalCode.NONE, update(1, ANNA, OperationState.RUNNING, "master-1"));
        assertEquals(List.of("1 state=running done=1 total=7 phase=master-1 cancelled-by="), operations());

        assertEquals(RefusalCode.NONE, update(1, ANNA, OperationState.DONE, "all restarted"));

        assertEquals(List.of("1 state=done done=1 total=7 phase=all restarted cancelled-by="), operations());
    }

    @ParameterizedTest
    @CsvSource({
        "CHANGE_QUEUE,   queue=arena,                                         queue target=arena",
        "CHANGE_QUEUE,   via=api role=admin state=paused target=connect-four, queue target=connect-four",
        "CHANGE_SETTING, queue=arena,                                         setting target=arena",
        "CHANGE_SETTING, master.grace=20s,                                    setting target=master.grace",
        "CHANGE_SETTING, via=api role=admin target=master.grace value=20s,    setting target=master.grace",
        "FINALIZE,       0.2.0,                                               finalize target=0.2.0",
        "CHANGE_TOKEN,   create viewer anna,                                  token target=" })
    void shouldShowATargetThatHasOnlyAName(final OperationKind kind, final String parameters, final String row)
    {
        log.raiseFeatureLevel(FeatureLevel.WORLD);
        apply(new BeginOperationEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .operationKey(1).kind(kind).targetKind(TargetKind.CLUSTER).timeoutMs(TIMEOUT_MS).leaseMs(LEASE_MS)
            .executor(ANNA).requestedBy("anna").reason("").parameters(parameters).encodedLength());

        assertEquals(List.of("1 kind=" + row), QueryResult.of(
            log.engine(), new FindRecordsBuilder("operations").columns("id", "kind", "target"), log.position()).rows);
    }

    @Test
    void shouldPauseWithoutUpdatesAndContinueWithAnotherExecutor()
    {
        begin(1, OperationKind.ROLL, TargetKind.CLUSTER, 0);
        assertEquals(RefusalCode.OTHER_EXECUTOR, update(1, BEN, OperationState.RUNNING, ""));
        log.advance(LEASE_MS);
        assertEquals("1 state=paused done=0 total=0 phase= cancelled-by=", operations().get(0));
        assertEquals(RefusalCode.OPERATION_RUNNING, begin(2, OperationKind.FINALIZE, TargetKind.CLUSTER, 0));

        assertEquals(RefusalCode.NONE, update(1, BEN, OperationState.RUNNING, "master-2"));

        assertEquals("1 state=running done=1 total=7 phase=master-2 cancelled-by=", operations().get(0));
        assertEquals(RefusalCode.OTHER_EXECUTOR, update(1, ANNA, OperationState.DONE, ""));
    }

    @Test
    void shouldEndOnceAndAcceptARepeatedEnd()
    {
        begin(1, OperationKind.BACKUP, TargetKind.CLUSTER, 0);
        assertEquals(RefusalCode.NONE, update(1, ANNA, OperationState.FAILED, "disk is full"));

        assertEquals(RefusalCode.NONE, update(1, ANNA, OperationState.FAILED, "disk is full"));
        assertEquals(RefusalCode.OPERATION_ENDED, update(1, ANNA, OperationState.DONE, "copied"));
        assertEquals(RefusalCode.OPERATION_ENDED, cancel(1));
        assertEquals(RefusalCode.OPERATION_UNKNOWN, update(2, ANNA, OperationState.DONE, ""));
        assertEquals("1 state=failed done=1 total=7 phase=disk is full cancelled-by=", operations().get(0));
    }

    @Test
    void shouldEndACancelledOperationEvenWithoutItsExecutor()
    {
        begin(1, OperationKind.ROLL, TargetKind.CLUSTER, 0);
        assertEquals(RefusalCode.NONE, cancel(1));
        assertEquals("1 state=running done=0 total=0 phase= cancelled-by=eve", operations().get(0));

        log.advance(LEASE_MS);

        assertEquals("1 state=cancelled done=0 total=0 phase= cancelled-by=eve", operations().get(0));
        assertEquals(RefusalCode.NONE, begin(2, OperationKind.ROLL, TargetKind.CLUSTER, 0));
    }

    @Test
    void shouldLockTheClusterAndEachNodeOnce()
    {
        assertEquals(RefusalCode.NONE, begin(1, OperationKind.RESTART, TargetKind.NODE, 11));
        assertEquals(RefusalCode.NONE, begin(2, OperationKind.RESTART, TargetKind.NODE, 12));
        assertEquals(RefusalCode.OPERATION_RUNNING, begin(3, OperationKind.STOP, TargetKind.NODE, 11));
        assertEquals(RefusalCode.NONE, begin(4, OperationKind.RESTART, TargetKind.MASTER, 0));
        assertEquals(RefusalCode.OPERATION_RUNNING, begin(5, OperationKind.ROLL, TargetKind.CLUSTER, 0));
        assertEquals(RefusalCode.NONE, begin(6, OperationKind.SNAPSHOT, TargetKind.CLUSTER, 0));
    }

    @Test
    void shouldLetAStepUseTheLockOfItsOperation()
    {
        begin(1, OperationKind.ROLL, TargetKind.CLUSTER, 0);

        assertEquals(RefusalCode.NONE, begin(2, OperationKind.RESTART, TargetKind.MASTER, 1, 1));
        assertEquals(RefusalCode.OPERATION_RUNNING, begin(3, OperationKind.RESTART, TargetKind.MASTER, 2, 1));
    }

    @Test
    void shouldRefuseAKeyWithOtherContents()
    {
        begin(1, OperationKind.RESTART, TargetKind.NODE, 11);

        assertEquals(RefusalCode.NONE, begin(1, OperationKind.RESTART, TargetKind.NODE, 11));
        assertEquals(RefusalCode.OPERATION_KEY_REUSED, begin(1, OperationKind.RESTART, TargetKind.NODE, 12));
        assertEquals(1, operations().size());
    }

    @Test
    void shouldRefuseMoreActiveOperationsThanTheLimit()
    {
        for (int i = 1; i <= OperationBeginning.ACTIVE_MAX; i++)
        {
            assertEquals(RefusalCode.NONE, begin(i, OperationKind.SNAPSHOT, TargetKind.CLUSTER, 0));
        }

        assertEquals(RefusalCode.OPERATIONS_FULL,
            begin(OperationBeginning.ACTIVE_MAX + 1, OperationKind.SNAPSHOT, TargetKind.CLUSTER, 0));
    }

    private RefusalCode begin(final long key, final OperationKind kind, final TargetKind targetKind, final long target)
    {
        return begin(key, kind, targetKind, target, 0);
    }

    private RefusalCode begin(
        final long key, final OperationKind kind, final TargetKind targetKind, final long target, final long partOf)
    {
        return apply(new BeginOperationEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .operationKey(key)
            .target(target)
            .targetKind(targetKind)
            .timeoutMs(TIMEOUT_MS)
            .kind(kind)
            .leaseMs(LEASE_MS)
            .executor(ANNA)
            .partOf(partOf)
            .requestedBy("anna")
            .reason("")
            .parameters("").encodedLength());
    }

    private RefusalCode update(final long id, final long executor, final OperationState state, final String phase)
    {
        return apply(new UpdateOperationEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .operationId(id)
            .executor(executor)
            .done(1)
            .total(7)
            .code(RefusalCode.NONE)
            .state(state)
            .phase(phase).encodedLength());
    }

    private RefusalCode cancel(final long id)
    {
        return apply(new CancelOperationEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .operationId(id)
            .requestedBy("eve").encodedLength());
    }

    private RefusalCode apply(final int length)
    {
        assertEquals(ApplyResult.APPLIED, log.apply(buffer, MessageHeaderEncoder.ENCODED_LENGTH + length));
        return log.engine().operationReply().code();
    }

    private List<String> operations()
    {
        return QueryResult.of(log.engine(), new FindRecordsBuilder("operations").orderBy("id")
            .columns("id", "state", "done", "total", "phase", "cancelled-by"), log.position()).rows;
    }
}
