package io.muster.master.engine.operation;

import io.muster.codecs.BeginOperationEncoder;
import io.muster.codecs.Capability;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.OperationKind;
import io.muster.codecs.TargetKind;
import io.muster.master.engine.TestLog;
import io.muster.master.engine.command.ApplyResult;
import io.muster.master.engine.findrecords.FindRecordsBuilder;
import io.muster.master.engine.findrecords.QueryResult;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

class OperationTest
{
    private static final int TIMEOUT_MS = 5_000;

    private TestLog log = TestLog.atLevel(Capability.REPEATED_HANDOVERS.level());

    @Test
    void shouldEndWhenTheChosenReplicaLeads()
    {
        begin(1, OperationKind.PROMOTE, 2, TIMEOUT_MS);
        assertEquals(List.of("1 kind=promote target=master-2 state=running code= leader= by=ada"), operations());
        assertEquals(2, log.engine().leaderChange().memberId());

        log.changeLeader(2);

        assertEquals(List.of("1 kind=promote target=master-2 state=done code= leader=master-2 by=ada"), operations());
        assertEquals(0, log.engine().leaderChange().operationId());
    }

    @Test
    void shouldContinueAfterALostElection()
    {
        begin(1, OperationKind.PROMOTE, 2, TIMEOUT_MS);
        log.changeLeader(1);
        log.addRestoredReplica();
        log.changeLeader(2);

        assertEquals(List.of("1 kind=promote target=master-2 state=done code= leader=master-2 by=ada"), operations());
    }

    @Test
    void shouldNameTheOtherLeaderAtItsDeadlineOrAfterTooManyElections()
    {
        begin(1, OperationKind.PROMOTE, 2, TIMEOUT_MS);
        log.changeLeader(1);
        log.advance(TIMEOUT_MS);
        begin(2, OperationKind.DEMOTE, 1, TIMEOUT_MS);
        for (int i = 0; i < 5; i++)
        {
            log.changeLeader(1);
        }

        assertEquals(List.of(
            "1 kind=promote target=master-2 state=failed code=OTHER_LEADER leader=master-1 by=ada",
            "2 kind=demote target=master-1 state=failed code=OTHER_LEADER leader=master-1 by=ada"), operations());
    }

    @Test
    void shouldFailAtAnEarlierLevelWhenAnotherReplicaLeads()
    {
        log = TestLog.atLevel(Capability.REPEATED_HANDOVERS.level() - 1);
        begin(1, OperationKind.PROMOTE, 2, TIMEOUT_MS);
        log.changeLeader(1);
        begin(2, OperationKind.DEMOTE, 1, TIMEOUT_MS);
        log.changeLeader(1);
        begin(3, OperationKind.DEMOTE, 1, TIMEOUT_MS);
        log.changeLeader(0);

        assertEquals(List.of(
            "1 kind=promote target=master-2 state=failed code=OTHER_LEADER leader=master-1 by=ada",
            "2 kind=demote target=master-1 state=failed code=OTHER_LEADER leader=master-1 by=ada",
            "3 kind=demote target=master-1 state=done code= leader=master-0 by=ada"), operations());
    }

    @Test
    void shouldFailAtItsDeadline()
    {
        begin(1, OperationKind.PROMOTE, 2, TIMEOUT_MS);
        log.advance(TIMEOUT_MS - 100);
        assertEquals(1, log.engine().leaderChange().operationId());

        log.advance(100);

        assertEquals(List.of(
            "1 kind=promote target=master-2 state=failed code=OPERATION_TIMED_OUT leader= by=ada"), operations());
    }

    @Test
    void shouldApplyARepeatedRequestOnce()
    {
        begin(1, OperationKind.PROMOTE, 2, TIMEOUT_MS);
        begin(1, OperationKind.PROMOTE, 2, TIMEOUT_MS);

        assertEquals(1, operations().size());
    }

    @Test
    void shouldRefuseASecondOneWhileOneIsRunning()
    {
        begin(1, OperationKind.PROMOTE, 2, TIMEOUT_MS);
        begin(2, OperationKind.PROMOTE, 1, TIMEOUT_MS);

        assertEquals(
            "2 kind=promote target=master-1 state=refused code=OPERATION_RUNNING leader= by=ada", operations().get(1));
        assertEquals(2, log.engine().leaderChange().memberId());
    }

    @Test
    void shouldContinueOnARestoredReplica()
    {
        begin(1, OperationKind.PROMOTE, 2, TIMEOUT_MS);
        assertEquals(2, log.addRestoredReplica().leaderChange().memberId());
        log.changeLeader(2);
        begin(1, OperationKind.PROMOTE, 2, TIMEOUT_MS);

        assertEquals(1, operations().size());
    }

    @Test
    void shouldReplaceTheOldestRecordWhenTheTableIsFull()
    {
        for (int i = 1; i <= OperationDirectory.OPERATIONS_MAX + 2; i++)
        {
            begin(i, OperationKind.PROMOTE, 2, 1);
            log.advanceByOneTick(1);
        }

        assertEquals("3 ", operations().get(0).substring(0, 2));
    }

    @ParameterizedTest
    @ValueSource(strings = { "grant coins=5", "call shop.buy" })
    void shouldKeepOtherOperationsInAFloodOfGrantsOrCalls(final String parameters)
    {
        log = TestLog.atLevel(Capability.ONE_BEHAVIOUR.level());
        begin(1, OperationKind.PROMOTE, 2, 1);
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[192]);
        for (int key = 2; key <= 3 * OperationDirectory.OPERATIONS_MAX; key++)
        {
            final BeginOperationEncoder grant = new BeginOperationEncoder()
                .wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder()).operationKey(key).target(7).timeoutMs(1)
                .kind(OperationKind.CHANGE_ACCOUNT).targetKind(TargetKind.ACCOUNT).leaseMs(1_000).executor(1)
                .requestedBy("shop").reason("").parameters(parameters);
            log.apply(buffer, MessageHeaderEncoder.ENCODED_LENGTH + grant.encodedLength());
            log.advanceByOneTick(1);
        }

        assertEquals("1 kind=promote", operations().get(0).substring(0, 14));
    }

    /** The state of a log without operations must not depend on the build. */
    @Test
    void shouldChangeNothingAtANewTermWithoutOperation()
    {
        final long digest = log.engine().digest();

        assertFalse(log.engine().onLeader(log.timestampMs() + 5, log.position(), 2));

        assertEquals(digest, log.engine().digest());
    }

    @Test
    void shouldRefuseValuesOutOfRange()
    {
        assertEquals(ApplyResult.MALFORMED, apply(0, OperationKind.PROMOTE, 2, TIMEOUT_MS));
        assertEquals(ApplyResult.MALFORMED, apply(1, OperationKind.PROMOTE, -1, TIMEOUT_MS));
        assertEquals(ApplyResult.MALFORMED, apply(1, OperationKind.PROMOTE, 2, 0));
        assertEquals(ApplyResult.MALFORMED, apply(1, OperationKind.PROMOTE, 2, OperationCommands.TIMEOUT_MS_MAX + 1));
        assertEquals(ApplyResult.MALFORMED, apply(1, OperationKind.ROLL, 0, TIMEOUT_MS));
        assertEquals(ApplyResult.MALFORMED, apply(1, OperationKind.NULL_VAL, 2, TIMEOUT_MS));
        assertEquals(List.of(), operations());
    }

    private void begin(final long key, final OperationKind kind, final long target, final int timeoutMs)
    {
        assertEquals(ApplyResult.APPLIED, apply(key, kind, target, timeoutMs));
    }

    private ApplyResult apply(final long key, final OperationKind kind, final long target, final int timeoutMs)
    {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[192]);
        final BeginOperationEncoder command = new BeginOperationEncoder()
            .wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .operationKey(key)
            .target(target)
            .timeoutMs(timeoutMs)
            .kind(kind)
            .targetKind(TargetKind.MASTER)
            .requestedBy("ada")
            .reason("disk is slow")
            .parameters("");
        return log.apply(buffer, MessageHeaderEncoder.ENCODED_LENGTH + command.encodedLength());
    }

    private List<String> operations()
    {
        return QueryResult.of(log.engine(), new FindRecordsBuilder("operations").orderBy("id")
            .columns("id", "kind", "target", "state", "code", "leader", "by"), log.position()).rows;
    }
}
