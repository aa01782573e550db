package io.muster.failover.simulation.match;

import io.muster.client.ticket.TicketRequest;
import io.muster.codecs.BeginOperationEncoder;
import io.muster.codecs.Keyword;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.OperationKind;
import io.muster.codecs.OperationState;
import io.muster.codecs.QueueState;
import io.muster.codecs.RangeAction;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.TargetKind;
import io.muster.codecs.TicketState;
import io.muster.codecs.match.PlayerAttributes;
import io.muster.codecs.match.QueueRoute;
import io.muster.codecs.match.TicketPoints;
import io.muster.failover.simulation.fault.UpgradeScenario;
import io.muster.failover.simulation.model.ModelOperations;
import io.muster.failover.simulation.node.SimulatedNode;
import io.muster.failover.simulation.world.SimulatedWorld;
import io.muster.master.engine.settings.FeatureLevel;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * Scenarios in the simulated cluster. A number names the complaint of docs/games/matchmaking.md that a test answers.
 */
class MatchScenarioTest
{
    private final MatchFeature match = new MatchFeature();
    private final SimulatedWorld world = SimulatedWorld.scriptedRelease(1, match);

    @BeforeEach
    void putQueues()
    {
        match.game.ticks = 1_000;
        match.put("duel", 1, "");
        match.put("asked", 1, "'acceptanceSeconds':2,");
        match.put("teams", 2, "'backfill':true,");
    }

    private void awaitTogether(final long ms, final TicketFacet... players)
    {
        world.await("test", ms, () -> Stream.of(players).allMatch((it) ->
            it.instanceId() != 0 && it.instanceId() == players[0].instanceId()), "the players are not in one instance");
    }

    private TicketFacet waiting(final int skill, final String queue)
    {
        final TicketFacet player = match.login(skill).submit(queue);
        world.run(100);
        return player;
    }

    private QueueRoute duel()
    {
        return match.agent().queues.get(Keyword.of("duel")).route;
    }

    @Test
    void should01MatchTwoThatFitInEveryRound()
    {
        for (int round = 0; round < 5; round++)
        {
            awaitTogether(100, waiting(0, "duel"), match.login(0).submit("duel"));
        }
    }

    @Test
    void should02ReturnTheTicketsOfAFailedStartWithTheirAge()
    {
        match.game.failingPercent = 100;
        final TicketFacet first = waiting(0, "duel");
        final TicketFacet second = waiting(200, "duel");
        world.await("test", 3_000, () -> first.matchId != 0, "no match");
        world.run(20);
        assertEquals(0, first.instanceId());
        match.game.failingPercent = 0;
        awaitTogether(800, first, second);
    }

    @Test
    void should03GiveOneOutcomeToAnAnswerAtTheDeadline()
    {
        final Set<Boolean> outcomes = new HashSet<>();
        for (int delayMs = 1_900; delayMs < 2_100; delayMs += 20)
        {
            final TicketFacet first = waiting(100 * delayMs, "asked");
            final TicketFacet last = match.login(first.skill);
            last.answer = () -> null;
            last.submit("asked");
            world.await("test", 2_000, () -> last.state == TicketState.PROPOSED, "no proposal");
            world.run(delayMs);
            last.reply(true);
            world.run(1_000);
            assertEquals(first.instanceId(), last.instanceId());
            assertEquals(last.seats == 0 ? RefusalCode.MATCH_NOT_ACCEPTED : null, last.outcome);
            assertNull(first.outcome);
            outcomes.add(last.seats == 0);
        }
        assertEquals(2, outcomes.size());
    }

    @Test
    void should04NeverMatchACancelledTicketWhoseWithdrawalWasLost()
    {
        final TicketFacet cancelled = waiting(0, "duel");
        match.nodes.forEach((node) -> node.packetFaults(1_000));
        cancelled.ticket.cancel();
        world.run(100);
        match.nodes.forEach((node) -> node.packetFaults(0));
        assertEquals(1, match.waiting("duel"));
        awaitTogether(500, waiting(0, "duel"), waiting(0, "duel"));
        assertEquals(RefusalCode.TICKET_CANCELLED, cancelled.outcome);
    }

    @Test
    void should05KeepTheOthersInFrontWhenOneDeclines()
    {
        final TicketFacet first = waiting(0, "asked");
        final TicketFacet decliner = match.login(0);
        decliner.answer = () -> null;
        decliner.submit("asked");
        world.run(100);
        final TicketFacet newer = waiting(50, "asked");
        final TicketFacet newest = waiting(-50, "asked");
        decliner.reply(false);
        awaitTogether(1_000, first, newer);
        assertEquals(RefusalCode.MATCH_DECLINED, decliner.outcome);
        assertTrue(newest.ticket.isOpen());
    }

    @Test
    void should06NeitherCountNorMatchAPlayerThatVanished()
    {
        final TicketFacet gone = waiting(0, "duel");
        gone.player.quit();
        gone.player.disconnect();
        world.run(300);
        assertEquals(0, match.waiting("duel"));
        assertEquals(TicketState.WAITING, waiting(0, "duel").state);
    }

    @Test
    void should07MakeOneTicketOfARepeatedSubmit()
    {
        final TicketFacet player = waiting(0, "duel");
        player.ticket.onResync();
        world.run(200);
        assertEquals(1, match.waiting("duel"));
        assertTrue(player.ticket.submit(player.request, player));
        assertFalse(player.ticket.submit(new TicketRequest(9, "duel", new PlayerAttributes()), player));
    }

    @Test
    void should08ReportTheAgeAfterAllServersOfATicketHaveDied()
    {
        final TicketFacet player = waiting(0, "duel");
        world.run(3_000);
        world.cluster().leader().kill();
        world.nodes().forEach(SimulatedNode::kill);
        world.run(100);
        player.state = null;
        world.nodes().forEach((node) -> node.start(0));
        world.await("test", 15_000, () -> player.state == TicketState.WAITING, "not queued");
        assertTrue(player.waitedMs >= 3_000);
    }

    @Test
    void should09SeatAPartyInOneTeamOnceAllAgree()
    {
        final TicketFacet one = match.login(0);
        final TicketFacet two = match.login(0);
        final TicketFacet solo = waiting(0, "teams");
        final TicketFacet other = waiting(0, "teams");
        one.submit(List.of("teams"), List.of(one.userId(), two.userId()), solo.request.attributes());
        world.run(500);
        assertEquals(TicketState.WAITING_FOR_PARTY, one.state);
        two.submit(List.of("teams"), List.of(two.userId(), one.userId()), solo.request.attributes());
        awaitTogether(500, one, two, solo, other);
        assertEquals(one.team, two.team);
    }

    @Test
    void should18KeepTicketsAndTheirAgeWhenTheRulesChange()
    {
        final TicketFacet first = waiting(0, "teams");
        final TicketFacet second = waiting(200, "teams");
        world.run(3_000);
        match.put("teams", 1, "");
        awaitTogether(1_000, first, second);
    }

    @Test
    void should20PlaceATicketOfSeveralQueuesOnce()
    {
        match.put("other", 1, "");
        final TicketFacet inDuel = waiting(0, "duel");
        final TicketFacet inOther = waiting(0, "other");
        final TicketFacet both = match.login(0).submit(List.of("duel", "other"), List.of(),
            inDuel.request.attributes());
        world.run(1_000);
        assertEquals(1, both.seats);
        assertEquals(1, inDuel.seats + inOther.seats);
        assertEquals(1, match.waiting("duel") + match.waiting("other"));
    }

    @Test
    void shouldMatchAcrossABorderOnceTheWindowReachesIt()
    {
        match.agent().host.commands.changeRanges(duel(), RangeAction.SPLIT, TicketPoints.lowestOf(100), (code) -> {});
        world.run(4_000);
        awaitTogether(MatchFeature.LAST_STEP_MS + 500, waiting(0, "duel"), waiting(200, "duel"));
        assertEquals(2, duel().ranges.current().count());
    }

    @Test
    void shouldSplitAFloodOfEqualKeysAndMergeAfterwards()
    {
        IntStream.range(0, 60).forEach((i) -> waiting(0, "duel"));
        assertTrue(match.tables.rangesMax > 1);
        world.run(60_000);
        assertEquals(1, duel().ranges.current().count());
        assertTrue(match.players.stream().allMatch((player) -> player.seats == 1));
    }

    @Test
    void shouldReplaceAPlayerThatLeftEvenAfterTheMatchNodesRestarted()
    {
        final List<TicketFacet> four = Stream.generate(() -> waiting(0, "teams")).limit(4).toList();
        world.run(500);
        four.get(1).player.leave();
        world.run(500);
        match.nodes.forEach(SimulatedNode::kill);
        match.nodes.forEach((node) -> node.start(0));
        final TicketFacet tooStrong = waiting(900, "teams");
        final TicketFacet next = waiting(0, "teams");
        awaitTogether(5_000, four.get(0), next);
        assertEquals(four.get(1).team, next.team);
        assertEquals(0, tooStrong.seats);
    }

    private List<TicketFacet> threeThatPlayAndALeaver()
    {
        final List<TicketFacet> four = Stream.generate(() -> waiting(0, "teams")).limit(4).toList();
        world.run(500);
        four.get(3).player.leave();
        world.run(500);
        return four;
    }

    @Test
    void shouldNotReturnALeaverToItsMatchAndRateEverybodyWhoPlayed()
    {
        match.game.ticks = 50;
        final List<TicketFacet> four = threeThatPlayAndALeaver();
        final TicketFacet leaver = four.get(3).submit("teams");
        world.run(1_000);
        assertEquals(TicketState.WAITING, leaver.state);

        awaitTogether(1_000, four.get(0), waiting(0, "teams"));
        world.await("test", 5_000, () -> match.agent().host.ratings.count() == 5, "not all five players are rated");
    }

    @Test
    void shouldSkipOnlyThePlayerThatARunningGameDeclines()
    {
        final List<TicketFacet> four = threeThatPlayAndALeaver();
        final TicketFacet banned = match.login(0);
        match.game.bannedUserId = banned.userId();
        banned.submit("teams");
        world.await("test", 1_000, () -> banned.matchId != 0, "no backfill");
        final long declinedMatchId = banned.matchId;
        world.run(2_000);
        assertEquals(declinedMatchId, banned.matchId);

        awaitTogether(1_000, four.get(0), waiting(0, "teams"));
        assertEquals(TicketState.WAITING, banned.state);
    }

    @Test
    void shouldPlaceTwoHundredPlayersInOneCommand()
    {
        match.put("royale", 100, "'backfill':true,");
        awaitTogether(10_000,
            Stream.generate(() -> match.login(0).submit("royale")).limit(200).toArray(TicketFacet[]::new));
    }

    @Test
    void shouldEndTheTicketOfAPlayerThatANewGameDeclines()
    {
        final TicketFacet banned = waiting(0, "duel");
        match.game.bannedUserId = banned.userId();
        waiting(0, "duel");
        assertEquals(RefusalCode.SEAT_DECLINED, banned.outcome);
        assertEquals("banned", banned.detail);
    }

    @Test
    void shouldKeepTheTicketsOfAPausedQueueAndEndThoseOfADeletedOne()
    {
        match.agent().host.commands.changeQueue(duel().queue, QueueState.PAUSED, (code) -> {});
        final List<TicketFacet> two = List.of(waiting(0, "duel"), waiting(0, "duel"));
        assertEquals(2, match.waiting("duel"));
        match.agent().host.commands.changeQueue(duel().queue, QueueState.DELETED, (code) -> {});
        world.run(500);
        two.forEach((player) -> assertEquals(RefusalCode.QUEUE_UNKNOWN, player.outcome));
    }

    @Test
    void shouldRepeatWithdrawalsThatMetBackPressure()
    {
        final List<TicketFacet> players = IntStream.range(0, 20).mapToObj((i) -> waiting(1_000 * i, "duel")).toList();
        assertEquals(20, match.waiting("duel"));

        world.nodes().forEach((node) -> node.backPressure(500));
        players.forEach((player) -> player.ticket.cancel());
        world.run(2_000);

        assertEquals(0, match.waiting("duel"));
    }

    @Test
    void shouldKeepATicketThroughDrainsOfItsNodesAndAnUpgrade()
    {
        final TicketFacet player = waiting(0, "duel");
        final int sessionNodeId = player.player.nodeId();
        final int matchNodeId = duel().ranges.current().nodeId(0);

        drain(matchNodeId);
        drain(sessionNodeId);
        assertNotEquals(matchNodeId, duel().ranges.current().nodeId(0));
        assertNotEquals(sessionNodeId, player.player.nodeId());

        new UpgradeScenario(world.schedule(), world.cluster(), world.nodes()).start(8_000 * SimulatedWorld.MS);
        world.run(8_000);
        world.awaitConvergence();
        assertEquals(FeatureLevel.NEWEST, world.cluster().leader().replica().engine().settings().level().inForce());

        awaitTogether(5_000, player, waiting(0, "duel"));
    }

    private void drain(final int nodeId)
    {
        final ModelOperations operations = world.checker().model().operations();
        final long id = operations.count() + 1;
        final UnsafeBuffer message = new UnsafeBuffer(new byte[256]);
        final int length = new BeginOperationEncoder().wrapAndApplyHeader(message, 0, new MessageHeaderEncoder())
            .operationKey(id).kind(OperationKind.DRAIN).targetKind(TargetKind.NODE).target(nodeId).timeoutMs(20_000)
            .requestedBy("").reason("").parameters("").limit();

        world.cluster().leader().onIngress(new UnsafeBuffer(message, 0, length));
        world.await("test", 10_000, () -> operations.count() == id && operations.stateOf(id) == OperationState.DONE,
            "the drain of node " + nodeId + " does not end");
    }

    @Test
    void shouldEndInvalidTicketsWithTheReason()
    {
        final TicketFacet player = match.login(0);
        final List<Long> solo = List.of();
        expectInvalid(player.submit(List.of("duel"), solo, new PlayerAttributes()), "skill is missing");
        expectInvalid(player.submit(List.of("duel"), solo, new PlayerAttributes().string("skill", "high")),
            "type number");
        expectInvalid(player.submit(List.of("duel"), solo, new PlayerAttributes().number("skill", Double.NaN)),
            "out of range");
        expectInvalid(player.submit(List.of("teams"), List.of(player.userId(), player.userId()),
            new PlayerAttributes()), "once");
        awaitTogether(1_000, player.submit("duel"), waiting(0, "duel"));
    }

    private void expectInvalid(final TicketFacet player, final String detail)
    {
        world.run(1_000);
        assertEquals(RefusalCode.TICKET_INVALID, player.outcome);
        assertTrue(player.detail.contains(detail), player.detail);
    }
}
