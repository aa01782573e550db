package io.muster.failover.simulation.match;

import io.muster.client.ticket.TicketRequest;
import io.muster.codecs.Keyword;
import io.muster.codecs.QueueState;
import io.muster.codecs.RangeAction;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.TicketState;
import io.muster.codecs.match.PlayerAttributes;
import io.muster.codecs.match.QueueRoute;
import io.muster.codecs.match.TicketPoints;
import io.muster.failover.simulation.node.SimulatedNode;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Scenarios in the simulated cluster. A number names the complaint of docs/matchmaking.md that a test answers. */
class MatchScenarioTest
{
    private final MatchWorld world = new MatchWorld(1);

    @BeforeEach
    void putQueues()
    {
        world.game.ticks = 1_000;
        world.put("duel", 1, "");
        world.put("asked", 1, "'acceptanceSeconds':2,");
        world.put("teams", 2, "'backfill':true,");
    }

    private void awaitTogether(final long ms, final QueuedPlayer... players)
    {
        world.await("test", ms, () -> Stream.of(players).allMatch((it) ->
            it.instanceId != 0 && it.instanceId == players[0].instanceId), "the players are not in one instance");
    }

    private QueuedPlayer waiting(final int skill, final String queue)
    {
        final QueuedPlayer player = world.login(skill).submit(queue);
        world.run(100);
        return player;
    }

    private QueueRoute duel()
    {
        return world.agent().queues.get(Keyword.of("duel")).route;
    }

    @Test
    void should01MatchTwoThatFitInEveryRound()
    {
        for (int round = 0; round < 5; round++)
        {
            awaitTogether(100, waiting(0, "duel"), world.login(0).submit("duel"));
        }
    }

    @Test
    void should02ReturnTheTicketsOfAFailedStartWithTheirAge()
    {
        world.game.failingPercent = 100;
        final QueuedPlayer first = waiting(0, "duel");
        final QueuedPlayer second = waiting(200, "duel");
        world.await("test", 3_000, () -> first.matchId != 0, "no match");
        world.run(20);
        assertEquals(0, first.instanceId);
        world.game.failingPercent = 0;
        awaitTogether(800, first, second);
    }

    @Test
    void should03GiveOneOutcomeToAnAnswerAtTheDeadline()
    {
        final Set<Boolean> outcomes = new HashSet<>();
        for (int delayMs = 1_900; delayMs < 2_100; delayMs += 20)
        {
            final QueuedPlayer first = waiting(100 * delayMs, "asked");
            final QueuedPlayer last = world.login(first.skill);
            last.answer = () -> null;
            last.submit("asked");
            world.await("test", 2_000, () -> last.state == TicketState.PROPOSED, "no proposal");
            world.run(delayMs);
            last.reply(true);
            world.run(1_000);
            assertEquals(first.instanceId, last.instanceId);
            assertEquals(last.seats == 0 ? RefusalCode.MATCH_NOT_ACCEPTED : null, last.outcome);
            assertNull(first.outcome);
            outcomes.add(last.seats == 0);
        }
        assertEquals(2, outcomes.size());
    }

    @Test
    void should04NeverMatchACancelledTicketWhoseWithdrawalWasLost()
    {
        final QueuedPlayer cancelled = waiting(0, "duel");
        world.matchNodes.forEach((node) -> node.packetFaults(1_000));
        cancelled.ticket.cancel();
        world.run(100);
        world.matchNodes.forEach((node) -> node.packetFaults(0));
        assertEquals(1, world.waiting("duel"));
        awaitTogether(500, waiting(0, "duel"), waiting(0, "duel"));
        assertEquals(RefusalCode.TICKET_CANCELLED, cancelled.outcome);
    }

    @Test
    void should05KeepTheOthersInFrontWhenOneDeclines()
    {
        final QueuedPlayer first = waiting(0, "asked");
        final QueuedPlayer decliner = world.login(0);
        decliner.answer = () -> null;
        decliner.submit("asked");
        world.run(100);
        final QueuedPlayer newer = waiting(50, "asked");
        final QueuedPlayer newest = waiting(-50, "asked");
        decliner.reply(false);
        awaitTogether(1_000, first, newer);
        assertEquals(RefusalCode.MATCH_DECLINED, decliner.outcome);
        assertTrue(newest.ticket.isOpen());
    }

    @Test
    void should06NeitherCountNorMatchAPlayerThatVanished()
    {
        final QueuedPlayer gone = waiting(0, "duel");
        gone.isAway = true;
        gone.disconnect();
        world.run(300);
        assertEquals(0, world.waiting("duel"));
        assertEquals(TicketState.WAITING, waiting(0, "duel").state);
    }

    @Test
    void should07MakeOneTicketOfARepeatedSubmit()
    {
        final QueuedPlayer player = waiting(0, "duel");
        player.ticket.onResync();
        world.run(200);
        assertEquals(1, world.waiting("duel"));
        assertTrue(player.ticket.submit(player.request, player));
        assertFalse(player.ticket.submit(new TicketRequest(9, "duel", new PlayerAttributes()), player));
    }

    @Test
    void should08ReportTheAgeAfterAllServersOfATicketHaveDied()
    {
        final QueuedPlayer player = waiting(0, "duel");
        world.run(3_000);
        world.cluster.leader().kill();
        world.nodes.forEach(SimulatedNode::kill);
        world.run(100);
        player.state = null;
        world.nodes.forEach((node) -> node.start(0));
        world.await("test", 15_000, () -> player.state == TicketState.WAITING, "not queued");
        assertTrue(player.waitedMs >= 3_000);
    }

    @Test
    void should09SeatAPartyInOneTeamOnceAllAgree()
    {
        final QueuedPlayer one = world.login(0);
        final QueuedPlayer two = world.login(0);
        final QueuedPlayer solo = waiting(0, "teams");
        final QueuedPlayer other = waiting(0, "teams");
        one.submit(List.of("teams"), List.of(one.userId, two.userId), solo.request.attributes());
        world.run(500);
        assertEquals(TicketState.WAITING_FOR_PARTY, one.state);
        two.submit(List.of("teams"), List.of(two.userId, one.userId), solo.request.attributes());
        awaitTogether(500, one, two, solo, other);
        assertEquals(one.team, two.team);
    }

    @Test
    void should18KeepTicketsAndTheirAgeWhenTheRulesChange()
    {
        final QueuedPlayer first = waiting(0, "teams");
        final QueuedPlayer second = waiting(200, "teams");
        world.run(3_000);
        world.put("teams", 1, "");
        awaitTogether(1_000, first, second);
    }

    @Test
    void should20PlaceATicketOfSeveralQueuesOnce()
    {
        world.put("other", 1, "");
        final QueuedPlayer inDuel = waiting(0, "duel");
        final QueuedPlayer inOther = waiting(0, "other");
        final QueuedPlayer both = world.login(0).submit(List.of("duel", "other"), List.of(),
            inDuel.request.attributes());
        world.run(1_000);
        assertEquals(1, both.seats);
        assertEquals(1, inDuel.seats + inOther.seats);
        assertEquals(1, world.waiting("duel") + world.waiting("other"));
    }

    @Test
    void shouldMatchAcrossABorderOnceTheWindowReachesIt()
    {
        world.agent().host.commands.changeRanges(duel(), RangeAction.SPLIT, TicketPoints.lowestOf(100), (code) -> {});
        world.run(4_000);
        awaitTogether(MatchWorld.LAST_STEP_MS + 500, waiting(0, "duel"), waiting(200, "duel"));
        assertEquals(2, duel().ranges.current().count());
    }

    @Test
    void shouldSplitAFloodOfEqualKeysAndMergeAfterwards()
    {
        IntStream.range(0, 60).forEach((i) -> waiting(0, "duel"));
        assertTrue(world.rangesMax > 1);
        world.run(60_000);
        assertEquals(1, duel().ranges.current().count());
        assertTrue(world.players.stream().allMatch((player) -> player.seats == 1));
    }

    @Test
    void shouldReplaceAPlayerThatLeftEvenAfterTheMatchNodesRestarted()
    {
        final List<QueuedPlayer> four = Stream.generate(() -> waiting(0, "teams")).limit(4).toList();
        world.run(500);
        four.get(1).leave();
        world.run(500);
        world.matchNodes.forEach(SimulatedNode::kill);
        world.matchNodes.forEach((node) -> node.start(0));
        final QueuedPlayer tooStrong = waiting(900, "teams");
        final QueuedPlayer next = waiting(0, "teams");
        awaitTogether(5_000, four.get(0), next);
        assertEquals(four.get(1).team, next.team);
        assertEquals(0, tooStrong.seats);
    }

    @Test
    void shouldPlaceTwoHundredPlayersInOneCommand()
    {
        world.put("royale", 100, "'backfill':true,");
        awaitTogether(10_000,
            Stream.generate(() -> world.login(0).submit("royale")).limit(200).toArray(QueuedPlayer[]::new));
    }

    @Test
    void shouldEndTheTicketOfAPlayerThatANewGameDeclines()
    {
        final QueuedPlayer banned = waiting(0, "duel");
        world.game.bannedUserId = banned.userId;
        waiting(0, "duel");
        assertEquals(RefusalCode.SEAT_DECLINED, banned.outcome);
    }

    @Test
    void shouldKeepTheTicketsOfAPausedQueueAndEndThoseOfADeletedOne()
    {
        world.agent().host.commands.changeQueue(duel().queue, QueueState.PAUSED, (code) -> {});
        final List<QueuedPlayer> two = List.of(waiting(0, "duel"), waiting(0, "duel"));
        assertEquals(2, world.waiting("duel"));
        world.agent().host.commands.changeQueue(duel().queue, QueueState.DELETED, (code) -> {});
        world.run(500);
        two.forEach((player) -> assertEquals(RefusalCode.QUEUE_UNKNOWN, player.outcome));
    }

    @Test
    void shouldEndInvalidTicketsWithTheReason()
    {
        final QueuedPlayer player = world.login(0);
        final List<Long> solo = List.of();
        expectInvalid(player.submit(List.of("duel"), solo, new PlayerAttributes()), "skill is missing");
        expectInvalid(player.submit(List.of("duel"), solo, new PlayerAttributes().string("skill", "high")),
            "type number");
        expectInvalid(player.submit(List.of("duel"), solo, new PlayerAttributes().number("skill", Double.NaN)),
            "out of range");
        expectInvalid(player.submit(List.of("teams"), List.of(player.userId, player.userId), new PlayerAttributes()),
            "once");
        awaitTogether(1_000, player.submit("duel"), waiting(0, "duel"));
    }

    private void expectInvalid(final QueuedPlayer player, final String detail)
    {
        world.run(1_000);
        assertEquals(RefusalCode.TICKET_INVALID, player.outcome);
        assertTrue(player.detail.contains(detail), player.detail);
    }
}
