package io.muster.master.engine.operation;

import io.muster.codecs.BeginOperationEncoder;
import io.muster.codecs.BooleanType;
import io.muster.codecs.Capability;
import io.muster.codecs.DeadlineAction;
import io.muster.codecs.InstanceMissingEncoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.OperationKind;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.ResumeInstancesEncoder;
import io.muster.codecs.SeatReason;
import io.muster.codecs.SuspendNodeEncoder;
import io.muster.codecs.TargetKind;
import io.muster.master.engine.TestLog;
import io.muster.master.engine.TestNode;
import io.muster.master.engine.findrecords.FindRecordsBuilder;
import io.muster.master.engine.findrecords.QueryResult;
import io.muster.master.engine.settings.FeatureLevel;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** The instances 1, 2 and 3 run on the game node 2. Each row is: kind, games ended, games finished. */
class GameCountsTest
{
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[512]);
    private TestLog log;
    private TestNode game;
    private long key;

    private void start(final int level)
    {
        log = TestLog.atLevel(level);
        game = TestNode.game(log, 2, 3, "arena").up();
        TestNode.session(log, 1).up().send((it) -> it.enter(11, 901, "ann").enter(12, 902, "bob").enter(13, 903, "cy")
            .create(1, 1, "arena", 0).create(2, 1, "arena", 0).create(3, 1, "arena", 0));
        game.exchange((it) -> it.started(1).accepted(1, 1).started(2).accepted(2, 2).started(3).accepted(3, 3));
    }

    @Test
    void shouldCountForARollWhatItsStopEndsButNoGameThatResumes()
    {
        start(Capability.SAVED_GAMES.level());
        begin(OperationKind.ROLL, 0, DeadlineAction.KEEP);
        begin(OperationKind.DRAIN, 1, DeadlineAction.KEEP);
        game.send((it) -> it.ended(1));
        suspend();
        log.addRestoredReplica();
        game.registerWithGamesOf(1);
        game.send((it) -> it
            .add((into, at) ->
                new InstanceMissingEncoder().wrapAndApplyHeader(into, at, header).instanceId(2).encodedLength())
            .add((into, at) -> new ResumeInstancesEncoder().wrapAndApplyHeader(into, at, header).encodedLength()));

        assertEquals(List.of("roll 1 1", "drain 1 1"), counts());
        assertEquals(1, log.engine().instances());
    }

    @Test
    void shouldCountForARollWithoutADrainButNotACrashBesideIt()
    {
        start(Capability.SAVED_GAMES.level());
        begin(OperationKind.ROLL, 0, DeadlineAction.KEEP);
        game.send((it) -> it.over(1, SeatReason.INSTANCE_ENDED).deregister());
        assertEquals(List.of("roll 2 1"), counts());

        start(Capability.SAVED_GAMES.level());
        begin(OperationKind.ROLL, 0, DeadlineAction.KEEP);
        game.restart();
        assertEquals(List.of("roll 0 0"), counts());
    }

    @Test
    void shouldCountSavedGamesThatEndAfterTheirStopHasEnded()
    {
        start(Capability.SAVED_GAMES.level());
        begin(OperationKind.STOP, 0, DeadlineAction.KEEP);
        suspend();
        log.advance(2_000);
        assertEquals(List.of("stop 0 0"), counts());

        game.restart();
        assertEquals(List.of("stop 3 0"), counts());
    }

    @Test
    void shouldCountTheGamesThatTheDeadlineOfADrainEnds()
    {
        start(Capability.SAVED_GAMES.level());
        begin(OperationKind.DRAIN, 0, DeadlineAction.STOP);
        game.send((it) -> it.ended(1));
        log.advance(1_100);
        game.send((it) -> it.over(2, SeatReason.NODE_DRAINED).released(2, 2).ended(3, SeatReason.NODE_DRAINED));

        assertEquals(List.of("drain 2 1"), counts());
    }

    @Test
    void shouldShowThatAnEarlierLevelCountsNothing()
    {
        start(FeatureLevel.SURVIVAL);
        begin(OperationKind.STOP, 0, DeadlineAction.KEEP);
        game.send((it) -> it.deregister());

        assertEquals(List.of("stop -1 -1"), counts());
    }

    private void suspend()
    {
        game.send((it) ->
            it.add((into, at) -> new SuspendNodeEncoder().wrapAndApplyHeader(into, at, header).encodedLength()));
    }

    private void begin(final OperationKind kind, final long partOf, final DeadlineAction atDeadline)
    {
        final boolean isDrain = kind == OperationKind.DRAIN;
        final boolean isRoll = kind == OperationKind.ROLL;
        final int length = new BeginOperationEncoder().wrapAndApplyHeader(buffer, 0, header)
            .operationKey(++key).kind(kind).target(isRoll ? 0 : 2).partOf(partOf)
            .targetKind(isRoll ? TargetKind.CLUSTER : TargetKind.NODE)
            .timeoutMs(1_000).leaseMs(isDrain ? 0 : 60_000).executor(isDrain ? 0 : 7)
            .atDeadline(atDeadline).isForced(BooleanType.TRUE)
            .requestedBy("anna").reason("").parameters("").encodedLength();
        log.apply(buffer, MessageHeaderEncoder.ENCODED_LENGTH + length);
        assertEquals(RefusalCode.NONE, log.engine().operationReply().code());
    }

    private List<String> counts()
    {
        return QueryResult.of(log.engine(), new FindRecordsBuilder("operations").orderBy("id"), log.position()).rows
            .stream().map((row) ->
            row.replaceFirst(".* kind=(\\w+) .*games-ended=(\\S+) games-finished=(\\S+).*", "$1 $2 $3")).toList();
    }
}
