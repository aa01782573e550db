package io.muster.master.engine.area;

import io.muster.codecs.BooleanType;
import io.muster.codecs.Keyword;
import io.muster.codecs.OperationKind;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.SeatHandedOverEncoder;
import io.muster.codecs.SeatReason;
import io.muster.master.engine.BatchBuilder;
import io.muster.master.engine.Engine;
import io.muster.master.engine.TestLog;
import io.muster.master.engine.TestNode;
import io.muster.master.engine.directory.AllocationMeter;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The town, instance 1, sends its players 1, 2 and 3 to a dungeon, instance 2. */
class JourneysTest
{
    private static final String IN_TOWN = "1 in 1, 2 in 1, 3 in 1";

    private final TravelFixture it = new TravelFixture();

    JourneysTest()
    {
        it.enter(1, 2, 3);
    }

    @Test
    void shouldTakeAllToANewInstanceOnceItRunsAndHasAcceptedEachOfThem()
    {
        it.sendToNew("arena", 1, 2, 3);
        it.log.addRestoredReplica();
        assertEquals(List.of("start 2 private arena with 3 seats"), it.toGame.take());

        it.start(2);
        it.handOver(1, 2);
        it.log.addRestoredReplica();
        it.log.changeLeader(1);
        assertEquals(List.of("hand over [1, 2, 3] to 2"), it.toGame.take());

        it.handOver(3);
        it.accept(2, 1, 2);
        it.log.addRestoredReplica();
        assertEquals(List.of("offer 1 in 2 TRANSFERRED 's1' of 3", "offer 2 in 2 TRANSFERRED 's2' of 3",
            "offer 3 in 2 TRANSFERRED 's3' of 3"), it.toGame.take());
        assertEquals(List.of("1 closed TRANSFERRED", "2 closed TRANSFERRED", "3 closed TRANSFERRED"),
            it.toPlayers.take());

        it.accept(2, 3);
        assertEquals(List.of("1 seated in 2", "2 seated in 2", "3 seated in 2"), it.toPlayers.take());
        it.expectSettled("1 in 2, 2 in 2, 3 in 2");
    }

    @Test
    void shouldReturnAllIfTheTargetDeclinesOne()
    {
        arrive();
        it.accept(2, 1);
        it.game((batch) -> batch.declined(2, 2, RefusalCode.NONE));
        it.log.addRestoredReplica();

        assertEquals(List.of("vacate 1", "offer 1 in 1 RETURNED 's1' SEAT_DECLINED by 2",
            "vacate 2", "offer 2 in 1 RETURNED 's2' SEAT_DECLINED by 2",
            "vacate 3", "offer 3 in 1 RETURNED 's3' SEAT_DECLINED by 2"), it.toGame.take());
        assertEquals(List.of("1 failed SEAT_DECLINED cause 2", "2 failed SEAT_DECLINED cause 2",
            "3 failed SEAT_DECLINED cause 2"), it.toPlayers.take());
        it.accept(1, 1, 2, 3);
        it.expectSettled(IN_TOWN);
        assertEquals(List.of("stop 2"), it.toGame.take());
    }

    @Test
    void shouldKeepAllWhereTheyAreIfTheTargetDoesNotStart()
    {
        it.sendToNew("arena", 1, 2, 3);
        it.forget();
        it.game((batch) -> batch.notStarted(2, RefusalCode.INSTANCE_NOT_STARTED));

        assertEquals(List.of("hand over [1, 2, 3] INSTANCE_NOT_STARTED cause 0"), it.toGame.take());
        assertEquals(3, it.toPlayers.take().size());
        it.expectSettled(IN_TOWN);
    }

    @Test
    void shouldGiveUpOnATargetThatNeverStarts()
    {
        it.sendToNew("arena", 1, 2, 3);
        it.forget();
        it.advance(TravelFixture.SETTINGS.startTimeoutMs());

        assertEquals(List.of("stop 2", "hand over [1, 2, 3] INSTANCE_NOT_STARTED cause 0"), it.toGame.take());
        it.expectSettled(IN_TOWN);
    }

    @Test
    void shouldReturnAllIfTheTargetIsLost()
    {
        arrive();
        it.game((batch) -> batch.ended(2, SeatReason.GAME_FAILED));

        assertEquals("offer 3 in 1 RETURNED 's3' GAME_FAILED by 2", it.toGame.take().get(2));
        it.accept(1, 1, 2, 3);
        it.expectSettled(IN_TOWN);
    }

    @Test
    void shouldLeaveNothingBehindIfTheNodeOfSourceAndTargetIsLost()
    {
        leave();
        it.handOver(2);
        it.game(BatchBuilder::deregister);

        assertEquals(3, it.toPlayers.take().stream().filter((line) -> line.endsWith("closed GAME_NODE_LOST")).count());
        assertEquals(List.of(), it.rows("travellers"));
        assertEquals(List.of(), it.rows("transfers"));
        assertEquals(List.of(), it.rows("instances"));
    }

    @Test
    void shouldEndTheJourneyIfTheSourceKeepsItsPlayers()
    {
        leave();
        it.reply(2, null);
        it.reply(1, null);
        it.reply(3, null);

        assertEquals(List.of("hand over [1, 2, 3] TRANSFER_DECLINED cause 2"), it.toGame.take());
        it.expectSettled(IN_TOWN);
    }

    @Test
    void shouldRefuseAGroupWithAnAbsentMemberAndStartNothing()
    {
        it.send(it.session, (batch) -> batch.detach(2, 12));
        it.sendToNew("arena", 1, 2, 3);

        assertEquals(List.of("hand over [1, 2, 3] USER_DETACHED cause 2"), it.toGame.take());
        assertEquals(List.of("1 failed USER_DETACHED cause 2", "3 failed USER_DETACHED cause 2"), it.toPlayers.take());
        it.expectSettled(IN_TOWN);
    }

    @Test
    void shouldLetNobodyLeaveIfAMemberIsAbsentWhenTheTargetHasStarted()
    {
        it.sendToNew("arena", 1, 2, 3);
        it.send(it.session, (batch) -> batch.detach(3, 13));
        it.forget();
        it.start(2);

        assertEquals(List.of("hand over [1, 2, 3] USER_DETACHED cause 3"), it.toGame.take());
        it.expectSettled(IN_TOWN);
    }

    @ParameterizedTest
    @ValueSource(booleans = { true, false })
    void shouldNotWaitForAMemberThatIsNotHandedOverAndReturnItLater(final boolean isDetached)
    {
        leave();
        it.handOver(1, 2);
        if (isDetached)
        {
            it.send(it.session, (batch) -> batch.detach(3, 13));
        }
        else
        {
            it.silent(3);
            it.advance(Journeys.LEAVING_MAX_MS);
        }
        it.accept(1, 1, 2);
        assertEquals(List.of("hand over [3] USER_DETACHED cause 3", "offer 1 in 1 RETURNED 's1' USER_DETACHED by 2",
            "offer 2 in 1 RETURNED 's2' USER_DETACHED by 2"), it.toGame.take());

        it.handOver(3);
        assertEquals(List.of("offer 3 in 1 RETURNED 's3' USER_DETACHED by 2"), it.toGame.take());
        it.accept(1, 3);
        it.expectSettled(IN_TOWN);
    }

    @Test
    void shouldReturnTheOthersIfAMemberLeavesItsSource()
    {
        leave();
        it.handOver(1);
        it.leave(2);
        it.handOver(3);
        it.accept(1, 1, 3);

        assertTrue(it.toPlayers.take().contains("1 failed PARTY_CHANGED cause 2"));
        it.expectSettled("1 in 1, 3 in 1");
    }

    @Test
    void shouldReturnTheOthersIfAMemberIsKickedInTheTarget()
    {
        arrive();
        it.log.remove(OperationKind.KICK, 2, "cheats");
        it.accept(1, 1, 3);

        assertTrue(it.toPlayers.take().contains("3 failed PARTY_CHANGED cause 2"));
        it.expectSettled("1 in 1, 3 in 1");
    }

    @Test
    void shouldEndAnEmptySourceOnlyAfterAllHaveArrived()
    {
        arrive();
        it.accept(2, 1, 2, 3);
        it.sendGroup((request) -> request.toArea(Keyword.of("town")), 1, 2, 3);
        it.handOver(1, 2, 3);
        it.accept(1, 1, 2);
        it.advance(100);
        assertEquals("offer 3 in 1 TRANSFERRED 's3' of 3", it.toGame.take().stream().reduce((a, b) -> b).orElseThrow());

        it.accept(1, 3);
        assertEquals(List.of("end 2"), it.toGame.take());
        it.expectSettled(IN_TOWN);
    }

    @Test
    void shouldAskAStandbyThatTakesOverForThoseThatAreStillThere()
    {
        final TestNode standby = it.addStandby(1);
        final TravelEvents toStandby = new TravelEvents(standby);
        it.sendToNew("arena", 1, 2, 3);
        it.start(2);
        it.send(standby, (batch) -> batch.started(2));
        it.handOver(1);
        toStandby.take();

        it.takeOver(standby, 1);

        assertEquals("hand over [2, 3] to 2", toStandby.take().get(0));
    }

    @Test
    void shouldGiveTheCodeToAStandbyThatReportsAMemberAfterTheFailure()
    {
        final TestNode standby = it.addStandby(1);
        final TravelEvents toStandby = new TravelEvents(standby);
        it.sendToNew("arena", 1, 3);
        it.start(2);
        it.send(standby, (batch) -> batch.started(2));
        it.send(it.session, (batch) -> batch.detach(1, 11));
        toStandby.take();

        it.takeOver(standby, 1);
        it.command(standby, (into, at) -> new SeatHandedOverEncoder().wrapAndApplyHeader(into, at, it.header)
            .instanceId(1).userId(1).eventSeq(-1).transferId(it.toGame.transferId).putState(new byte[0], 0, 0)
            .encodedLength());

        assertEquals(List.of("hand over [1, 3] to 2", "offer 1 in 1 RETURNED '' USER_DETACHED by 2"),
            toStandby.take());
    }

    @Test
    void shouldRepeatTheOfferOfAPlayerWhoseGameHasEndedBehindIt()
    {
        goHomeFromAGameThatEnds();
        it.game((batch) -> batch.declined(1, 1, RefusalCode.STORE_AWAY));
        it.advance(1_000);
        assertEquals(List.of("offer 1 in 1 TRANSFERRED 's1'"), it.toGame.take());

        final TestNode standby = it.addStandby(1);
        it.takeOver(standby, 1);
        assertEquals(List.of("vacate 1", "offer 1 in 1 TRANSFERRED 's1'"), new TravelEvents(standby).take());
        it.send(standby, (batch) -> batch.accepted(1, 1));
        it.expectSettled("1 in 1");
    }

    @Test
    void shouldKeepTheEndOfTheOldSeatForAnAbsentPlayerWhoseTransferEndsNowhere()
    {
        goHomeFromAGameThatEnds();
        it.send(it.session, (batch) -> batch.detach(1, 11));
        it.game((batch) -> batch.declined(1, 1, RefusalCode.NONE));
        it.send(it.session, (batch) -> batch.resume(21, 1, it.eventSeq(1) - 2));

        assertEquals(List.of("1 closed TRANSFERRED", "1 closed REMOVED_BY_GAME"), it.toPlayers.take());
    }

    private void goHomeFromAGameThatEnds()
    {
        arrive();
        it.accept(2, 1, 2, 3);
        it.sendHome(1);
        it.handOver(1);
        it.game((batch) -> batch.ended(2));
        it.forget();
    }

    @ParameterizedTest
    @ValueSource(booleans = { true, false })
    void shouldReturnAllIfTheNodeOfTheTargetStopsOrIsSuspended(final boolean isStopped)
    {
        final TestNode other = TestNode.game(it.log, 5, 5, "arena").up();
        it.sendToNew("arena", 1, 2, 3);
        it.send(other, (batch) -> batch.started(2));
        it.handOver(1, 2, 3);
        it.send(other, (batch) -> batch.accepted(2, 1));
        it.forget();

        if (isStopped)
        {
            it.send(other, BatchBuilder::deregister);
        }
        it.advance(TravelFixture.SETTINGS.leaseMs());

        assertEquals("offer 1 in 1 RETURNED 's1' " + (isStopped ? "GAME_NODE_LOST" : "INSTANCE_UNAVAILABLE") + " by 2",
            it.toGame.take().get(0));
        it.accept(1, 1, 2, 3);
        it.expectSettled(IN_TOWN);
    }

    @Test
    void shouldIgnoreARepeatedRequestAndRefuseAnotherOne()
    {
        it.sendToNew("arena", 1, 2, 3);
        it.forget();

        it.sendGroup((request) -> request.toGame("arena"), 1, 2, 3);
        assertEquals(List.of(), it.toGame.take());
        it.sendToNew("arena", 3);
        it.travel(1, "", 2);
        assertEquals(List.of("hand over [3] REQUEST_PENDING cause 3"), it.toGame.take());
        assertEquals(List.of("1 refused REQUEST_PENDING"), it.toPlayers.take());
    }

    @Test
    void shouldRefuseWhatNoNodeCanStart()
    {
        it.enter(4);
        it.sendToNew("chess", 1);
        it.sendToNew("arena", 1, 2, 3, 4);
        it.sendToNew("arena", 1, 8);
        it.game((batch) -> batch.changeCapacity(1));
        it.sendToNew("arena", 1);

        assertEquals(List.of("hand over [1] GAME_TYPE_UNKNOWN cause 0",
            "hand over [1, 2, 3, 4] PARTY_TOO_LARGE cause 0", "hand over [1, 8] PARTY_CHANGED cause 8",
            "hand over [1] GAME_NODES_FULL cause 0"), it.toGame.take());
        it.expectSettled(IN_TOWN + ", 4 in 1");
    }

    @Test
    void shouldLimitTheRateOfAGameThatCreatesInALoop()
    {
        for (int id = 2; id < 12; id++)
        {
            final long instanceId = id;
            it.sendToNew("arena", 1);
            it.game((batch) -> batch.notStarted(instanceId, RefusalCode.INSTANCE_NOT_STARTED));
        }
        it.forget();
        it.sendToNew("arena", 1);

        assertEquals(List.of("hand over [1] RATE_LIMITED cause 0"), it.toGame.take());
    }

    @Test
    void shouldSendAWholePartyFromWhereverItsMembersAre()
    {
        it.party(1, 1, 2, 5);
        it.sendGroup((request) -> request.toGame("arena").seatsMax((short)3).isParty(BooleanType.TRUE), 2);
        assertEquals(List.of("hand over [2] NOT_PARTY_LEADER cause 0"), it.toGame.take());

        it.sendGroup((request) -> request.toGame("arena").seatsMax((short)3).isParty(BooleanType.TRUE), 1);
        it.start(2);
        it.accept(2, 5);
        it.handOver(1, 2);
        assertEquals("offer 5 in 2 JOINED '' of 3", it.toGame.take().get(4));
        it.accept(2, 1, 2);
        assertEquals(3, it.rows("travellers").size());
        it.accept(2, 5);
        it.expectSettled("1 in 2, 2 in 2, 3 in 1, 5 in 2");
    }

    @Test
    void shouldAdmitOnlyThePartyToAPrivateInstanceWhileItIsNotLocked()
    {
        it.party(1, 1, 2, 5);
        it.sendToNew("arena", 1);
        it.start(2);
        it.handOver(1);
        it.accept(2, 1);
        it.forget();

        it.travel(3, "", 2);
        it.follow(5);
        it.accept(2, 5);
        it.game((batch) -> batch.describeRoom(2, true, true, ""));
        it.follow(2);
        it.follow(5);
        it.follow(6);

        assertEquals(List.of("3 refused INSTANCE_UNKNOWN", "5 seated in 2", "2 refused INSTANCE_LOCKED",
            "5 refused ALREADY_THERE", "6 refused NOT_IN_PARTY"), it.toPlayers.take());
    }

    @Test
    void shouldAllocateNothing()
    {
        final TravelFixture rounds = new TravelFixture();
        rounds.enter(1, 2, 3);
        rounds.party(1, 1, 2, 3);
        final Engine engine = TestLog.restore(TravelFixture.SETTINGS, TestLog.snapshotOf(rounds.log.engine()));
        rounds.entries.clear();
        for (int round = 0; round < 9; round++)
        {
            final long id = 2 + round;
            rounds.sendToNew("arena", 1, 2, 3);
            rounds.start(id);
            rounds.handOver(1, 2, 3);
            rounds.accept(id, 1, 2, 3);
            rounds.sendGroup((request) -> request.toArea(Keyword.of("town")), 1, 2, 3);
            rounds.handOver(1, 2, 3);
            rounds.game((batch) -> batch.declined(1, 2, RefusalCode.NONE));
            rounds.accept(id, 1, 2, 3);
            for (final int userId : new int[]{ 1, 2, 3 })
            {
                rounds.sendHome(userId);
                rounds.handOver(userId);
                rounds.accept(1, userId);
            }
            rounds.game((batch) -> batch.ended(id));
        }

        final DirectBuffer[] entries = rounds.entries.toArray(DirectBuffer[]::new);
        final int[] next = { 0 };
        AllocationMeter.expectNone(() ->
        {
            for (final int end = next[0] + entries.length / 3; next[0] < end; next[0]++)
            {
                engine.apply(rounds.log.timestampMs(), 0, entries[next[0]], 0, entries[next[0]].capacity());
            }
        });
        assertEquals(List.of(), engine.tables().differencesFrom(rounds.log.engine().tables(), 9).stream()
            .filter((difference) -> !difference.startsWith("nodes")).toList());
        rounds.expectSettled(IN_TOWN);
    }

    private void leave()
    {
        it.sendToNew("arena", 1, 2, 3);
        it.start(2);
        it.forget();
    }

    private void arrive()
    {
        leave();
        it.handOver(1, 2, 3);
        it.forget();
    }
}
