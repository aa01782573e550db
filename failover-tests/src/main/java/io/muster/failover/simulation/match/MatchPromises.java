package io.muster.failover.simulation.match;

import io.muster.codecs.TicketState;
import io.muster.failover.simulation.runtime.InvariantViolation;
import io.muster.failover.simulation.world.SimulatedWorld;

import java.util.List;
import java.util.stream.Stream;

/** The promises of matchmaking that must come true in the quiet time after the last fault. */
final class MatchPromises
{
    private static final int SETTLE_MS = 24_000;
    private static final int STATUS_AGE_MAX_MS = 7_000;
    private static final int MERGE_MAX_MS = 120_000;

    private final MatchFeature match;
    private final SimulatedWorld world;

    MatchPromises(final MatchFeature match)
    {
        this.match = match;
        world = match.world;
    }

    void check()
    {
        world.await("QueuesKnown", SETTLE_MS, () -> match.hasQueues, "the queues cannot be created");
        present().filter((it) -> it.isIdle() && match.random.perMille(500)).forEach((it) -> it.submit("duel"));
        world.run(SETTLE_MS / 2);
        InvariantViolation.check(
            match.nodes.stream().allMatch((node) -> node.agent().queues.all().size() == MatchFeature.QUEUES.size()),
            "QueuesKnown", "a match node lacks a queue");
        checkWaits();
        world.run(SETTLE_MS / 2);
        world.await("TicketInOneRange", 2_000, () -> match.waiting("duel") == waitingFor("duel").size(),
            "the ranges have " + match.waiting("duel") + " tickets, and the players " + waitingFor("duel").size());
        world.await("NoTicketLost", MatchFeature.TIMEOUT_MS, () -> present().noneMatch(TicketFacet::isWaiting),
            "a ticket has no outcome");
        world.await("NoGhosts", SETTLE_MS,
            () -> match.nodes.stream().allMatch((node) -> node.agent().host.members == 0),
            "a match node keeps a ticket that has ended");
        world.await("RangesMerge", MERGE_MAX_MS,
            () -> match.agent().queues.all().stream().allMatch((queue) -> queue.route.ranges.current().count() == 1),
            "idle ranges are not merged");
        world.awaitConvergence();
        world.await("RatingsAgree", 1_000, () -> match.nodes.stream().map((node) -> node.agent().host.ratings)
            .map((book) -> List.of(book.resultSeq(), book.count())).distinct().count() == 1,
            "match nodes have applied different results");
    }

    /** In a tight world the instances of other players may leave no room for a match. */
    private void checkWaits()
    {
        final List<TicketFacet> waiting = waitingFor("duel");
        for (final TicketFacet player : waiting)
        {
            InvariantViolation.check(player.state != null && player.state != TicketState.SENT &&
                world.nowMs() - player.statusMs < STATUS_AGE_MAX_MS,
                "NoTicketLost", "no match node has the ticket of " + player.name);
            for (final TicketFacet other : waiting)
            {
                InvariantViolation.check(other == player || world.shape().isTight() ||
                    Math.abs(other.skill - player.skill) > MatchFeature.SKILL_SPREAD_MAX ||
                    world.keepsApart(player.player, other.player),
                    "WaitBounded", player.name + " and " + other.name + " fit and still wait");
            }
        }
    }

    private List<TicketFacet> waitingFor(final String queue)
    {
        return present().filter((it) -> it.isWaiting() && it.request.queues().contains(queue)).toList();
    }

    private Stream<TicketFacet> present()
    {
        return match.players.stream().filter((it) -> !it.player.hasQuit());
    }
}
