package io.muster.master.engine.operation;

import io.muster.codecs.BeginOperationEncoder;
import io.muster.codecs.BooleanType;
import io.muster.codecs.CancelOperationEncoder;
import io.muster.codecs.ClusterSetting;
import io.muster.codecs.DeadlineAction;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.OperationKind;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.SeatReason;
import io.muster.codecs.TargetKind;
import io.muster.master.engine.TestLog;
import io.muster.master.engine.TestNode;
import io.muster.master.engine.command.ApplyResult;
import io.muster.master.engine.findrecords.FindRecordsBuilder;
import io.muster.master.engine.findrecords.QueryResult;
import io.muster.master.engine.settings.FeatureLevel;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class DrainTest
{
    private static final int TIMEOUT_MS = 1_000;

    private final TestLog log = new TestLog();
    private final TestNode first = TestNode.session(log, 1).up();
    private final TestNode second = TestNode.session(log, 2).up();
    private final TestNode game = TestNode.game(log, 3, 3, "arena").up();
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[512]);
    private DeadlineAction atDeadline = DeadlineAction.KEEP;
    private boolean allowsJoins;
    private boolean isForced;
    private long key;

    @BeforeEach
    void login()
    {
        first.exchange((it) -> it.enter(11, 901, "ann").enter(12, 902, "bob"));
        second.receive();
        game.receive();
    }

    @Test
    void shouldEndWhenTheNodeIsEmptyAndItsPlayersAreElsewhere()
    {
        assertEquals(RefusalCode.NONE, drain(1));
        assertEquals(List.of("NodeDraining 1 TRUE spread 500 2:1000"), first.receive());
        assertEquals(List.of("NodeDraining 1 TRUE spread 500"), second.receive());

        first.send((it) -> it.detach(1, 11).detach(2, 12));
        log.advance(200);
        second.send((it) -> it.resume(21, 1, 0));
        first.send((it) -> it.reportDrain(0));
        log.advance(100);
        assertEquals("running 2 of 2 moved 1 away 1 lost 0 longest 200", drains());

        second.send((it) -> it.resume(22, 2, 0));
        log.advance(100);
        assertEquals("done 2 of 2 moved 2 away 0 lost 0 longest 300", drains());
    }

    @Test
    void shouldNotEndBeforeTheNodeItselfIsEmpty()
    {
        drain(1);
        first.send((it) -> it.detach(1, 11).detach(2, 12).reportDrain(1));
        second.send((it) -> it.resume(21, 1, 0).resume(22, 2, 0));
        log.advance(500);

        assertEquals("running 1 of 2 moved 2 away 0 lost 0 longest 0", drains());
    }

    /** The login at the other node may overtake the loss of the connection. */
    @Test
    void shouldCountAPlayerThatIsAttachedElsewhereBeforeItIsDetached()
    {
        drain(1);
        second.send((it) -> it.resume(21, 1, 0));
        first.send((it) -> it.detach(1, 11));
        log.advance(100);

        assertEquals("running 1 of 2 moved 1 away 0 lost 0 longest 0", drains());
    }

    @Test
    void shouldCountAPlayerThatDoesNotComeBack()
    {
        drain(1, 100_000);
        first.send((it) -> it.detach(1, 11).detach(2, 12).reportDrain(0));
        second.send((it) -> it.resume(21, 1, 0));
        for (int i = 0; i < 200; i++)
        {
            log.advance(100);
            first.heartbeat();
            second.heartbeat();
        }

        assertEquals("done 2 of 2 moved 1 away 0 lost 1 longest 0", drains());
    }

    @Test
    void shouldMovePlayersOnlyToNodesThatARollHasRestarted()
    {
        TestNode.session(log, 4).up();
        beginRoll();
        second.restart();
        first.receive();

        drain(1);

        assertEquals(List.of("NodeDraining 1 TRUE spread 500 2:1000"), first.receive());
    }

    @Test
    void shouldPlaceInstancesOnNodesThatARollHasRestartedWhileTheyHaveRoom()
    {
        final TestNode restarted = TestNode.game(log, 4, 1, "arena").up();
        beginRoll();
        restarted.restart();

        first.send((it) -> it.create(1, 1, "arena", 0));
        assertTrue(restarted.receive().get(0).startsWith("StartInstance"));
        first.send((it) -> it.create(2, 1, "arena", 0));
        assertTrue(game.receive().get(0).startsWith("StartInstance"));
    }

    private void beginRoll()
    {
        final int length = new BeginOperationEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .operationKey(++key).kind(OperationKind.ROLL).targetKind(TargetKind.CLUSTER).timeoutMs(TIMEOUT_MS)
            .leaseMs(TIMEOUT_MS).executor(1).requestedBy("anna").reason("").parameters("").encodedLength();
        assertEquals(ApplyResult.APPLIED, log.apply(buffer, MessageHeaderEncoder.ENCODED_LENGTH + length));
    }

    @Test
    void shouldRefuseToDrainTheLastNodeUnlessForced()
    {
        drain(1);
        assertEquals(RefusalCode.LAST_NODE, drain(2));
        assertEquals(RefusalCode.LAST_NODE, drain(3));
        assertEquals(RefusalCode.NODE_UNKNOWN, drain(4));
        assertEquals(RefusalCode.OPERATION_RUNNING, drain(1));

        isForced = true;
        key--;
        assertEquals(RefusalCode.OPERATION_KEY_REUSED, drain(1), "it is not a repetition of the last request");
        assertEquals(RefusalCode.NONE, drain(3, 60_000));
        key--;
        assertEquals(RefusalCode.NONE, drain(3, 60_000));
        key--;
        assertEquals(RefusalCode.OPERATION_KEY_REUSED, drain(3, 1_000), "the deadline differs");
    }

    @Test
    void shouldRefuseWithBothNumbersWhenTheOthersAreTooFull()
    {
        final TestLog small = new TestLog(TestLog.SETTINGS
            .with(ClusterSetting.USERS_MAX, 2_000));
        TestNode.session(small, 2).up();
        final TestNode large = TestNode.session(small, 1).up();
        for (int i = 1; i <= 1_001; i++)
        {
            final int user = i;
            large.exchange((it) -> it.enter(user, user, "user" + user));
        }

        assertEquals(RefusalCode.NODES_TOO_FULL, drain(small, 1, TIMEOUT_MS));
        assertEquals(List.of("refused 1000 of 1001 moved 0 away 0 lost 0 longest 0"), drains(small));
    }

    @Test
    void shouldPlaceNoInstanceAndNoPlayerOnADrainingGameNode()
    {
        TestNode.game(log, 4, 3, "arena").up();
        first.exchange((it) -> it.create(1, 1, "arena", 0));
        assertFalse(game.receive().isEmpty(), "the lowest slot gets the first instance");
        game.send((it) -> it.started(1).accepted(1, 1));
        first.receive();
        assertEquals(RefusalCode.NONE, drain(3));

        assertEquals(List.of("Refused 2 request 1 event 1 NODE_DRAINING"), first.exchange((it) -> it.join(2, 1, 1)));
        first.send((it) -> it.create(2, 2, "arena", 0));
        assertEquals(List.of("CommandsApplied 3", "NodeDraining 3 TRUE spread 500"), game.receive());
        game.send((it) -> it.ended(1).reportDrain(0));
        log.advance(100);
        assertEquals("done 1 of 1 moved 0 away 0 lost 0 longest 0", drains());
    }

    @Test
    void shouldLetPlayersJoinRunningInstancesIfAllowed()
    {
        isForced = true;
        allowsJoins = true;
        first.exchange((it) -> it.create(1, 1, "arena", 0));
        game.receive();
        game.send((it) -> it.started(1).accepted(1, 1));
        drain(3);
        game.receive();

        first.send((it) -> it.join(2, 1, 1));

        assertEquals(1, game.receive().size());
    }

    @Test
    void shouldDoAtTheDeadlineWhatWasRequested()
    {
        drain(1);
        log.advance(TIMEOUT_MS);
        assertEquals("failed 0 of 2 moved 0 away 0 lost 0 longest 0", drains());
        assertEquals(List.of("yes"), draining(1));

        first.heartbeat();
        second.heartbeat();
        game.heartbeat();
        atDeadline = DeadlineAction.CANCEL;
        drain(1);
        log.advance(TIMEOUT_MS);
        assertEquals(List.of("no"), draining(1));

        first.heartbeat();
        second.heartbeat();
        game.heartbeat();
        atDeadline = DeadlineAction.STOP;
        drain(1);
        first.receive();
        log.advance(TIMEOUT_MS);
        assertEquals(List.of("NodeDraining 1 TRUE spread 0 2:1000"), first.receive());
    }

    @Test
    void shouldAskTheGamesOfADrainedNodeToEndAtTheDeadline()
    {
        log.raiseFeatureLevel(FeatureLevel.ROOMS);
        first.send((it) -> it.create(1, 1, "arena", 0));
        game.send((it) -> it.started(1).accepted(1, 1));
        isForced = true;
        atDeadline = DeadlineAction.STOP;
        drain(3);
        game.receive();
        first.receive();

        log.advance(TIMEOUT_MS);
        assertEquals(List.of("EndInstance 1 NODE_DRAINED"), game.receive());
        assertEquals(List.of(), first.receive());

        game.send((it) -> it.ended(1, SeatReason.NODE_DRAINED));
        assertEquals(List.of("UserUnseated 1 in 1", "SeatClosed 1 request 0 event 2 in 1 NODE_DRAINED"),
            first.receive());
    }

    @Test
    void shouldTakePlayersAgainAfterACancel()
    {
        drain(1);
        first.receive();
        assertEquals(RefusalCode.NONE, cancel(1));

        assertEquals(List.of("NodeDraining 1 FALSE spread 0"), first.receive());
        assertEquals("cancelled 0 of 2 moved 0 away 0 lost 0 longest 0", drains());
        assertEquals(List.of("no"), draining(1));
        assertEquals(RefusalCode.NONE, drain(2));
    }

    @Test
    void shouldReopenADrainedNodeWhenItsProcessRestartsOrByACancel()
    {
        drain(1);
        first.send((it) -> it.detach(1, 11).detach(2, 12).reportDrain(0));
        second.send((it) -> it.resume(21, 1, 0).resume(22, 2, 0));
        log.advance(100);
        assertEquals(List.of("yes"), draining(1));

        assertEquals(RefusalCode.NONE, cancel(1));
        assertEquals(List.of("no"), draining(1));
        assertEquals(RefusalCode.OPERATION_ENDED, cancel(1));
        assertFalse(drains().startsWith("cancelled"));
    }

    /** The others have listed it for players again, because it was down in between. */
    @Test
    void shouldAnnounceTheDrainOfANodeThatRegistersAgain()
    {
        drain(1);
        log.advance(200);
        first.receive();
        second.receive();

        first.register();
        log.addRestoredReplica();

        assertTrue(first.receive().contains("NodeDraining 1 TRUE spread 300 2:1000"));
        final List<String> events = second.receive();
        assertEquals("NodeDraining 1 TRUE spread 300", events.get(events.size() - 1));
        first.send((it) -> it.resume(31, 1, 0).resume(32, 2, 0));
        log.advance(100);
        assertEquals("running 0 of 2 moved 0 away 0 lost 0 longest 0", drains());
        assertEquals(List.of("yes"), draining(1));
    }

    private RefusalCode drain(final int nodeId)
    {
        return drain(nodeId, TIMEOUT_MS);
    }

    private RefusalCode drain(final int nodeId, final int timeoutMs)
    {
        return drain(log, nodeId, timeoutMs);
    }

    private RefusalCode drain(final TestLog to, final int nodeId, final int timeoutMs)
    {
        final int length = new BeginOperationEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .operationKey(++key)
            .target(nodeId)
            .targetKind(TargetKind.NODE)
            .timeoutMs(timeoutMs)
            .kind(OperationKind.DRAIN)
            .leaseMs(0)
            .executor(0)
            .partOf(0)
            .spreadMs(500)
            .atDeadline(atDeadline)
            .allowsJoins(allowsJoins ? BooleanType.TRUE : BooleanType.FALSE)
            .isKept(BooleanType.FALSE)
            .isForced(isForced ? BooleanType.TRUE : BooleanType.FALSE)
            .requestedBy("anna")
            .reason("")
            .parameters("").encodedLength();
        assertEquals(ApplyResult.APPLIED, to.apply(buffer, MessageHeaderEncoder.ENCODED_LENGTH + length));
        return to.engine().operationReply().code();
    }

    private RefusalCode cancel(final long id)
    {
        final int length = new CancelOperationEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .operationId(id)
            .requestedBy("eve").encodedLength();
        log.apply(buffer, MessageHeaderEncoder.ENCODED_LENGTH + length);
        return log.engine().operationReply().code();
    }

    /** Returns the last drain. */
    private String drains()
    {
        final List<String> all = drains(log);
        return all.get(all.size() - 1);
    }

    private static List<String> drains(final TestLog log)
    {
        return QueryResult.of(log.engine(), new FindRecordsBuilder("operations").orderBy("id")
            .columns("state", "done", "total", "moved", "away", "lost", "away-max-ms"), log.position()).rows.stream()
            .map((row) -> row.replaceAll("[a-z-]+=", "").replaceFirst("^([a-z]+) (\\d+) (\\d+) (\\d+) (\\d+) (\\d+) ",
                "$1 $2 of $3 moved $4 away $5 lost $6 longest ")).toList();
    }

    private List<String> draining(final int nodeId)
    {
        return QueryResult.of(log.engine(), new FindRecordsBuilder("nodes").orderBy("id")
            .columns("id", "draining"), log.position()).rows.stream()
            .filter((row) -> row.startsWith(nodeId + " ")).map((row) -> row.endsWith("=1") ? "yes" : "no").toList();
    }
}
