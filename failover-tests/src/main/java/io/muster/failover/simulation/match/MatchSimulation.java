package io.muster.failover.simulation.match;

import io.muster.codecs.Keyword;
import io.muster.codecs.TicketState;
import io.muster.codecs.match.PlayerAttributes;
import io.muster.failover.simulation.fault.FaultInjector;
import io.muster.failover.simulation.fault.SimulationPlan;
import io.muster.failover.simulation.runtime.InvariantViolation;
import io.muster.failover.simulation.runtime.NetworkConditions;
import io.muster.failover.simulation.runtime.SeededRandom;
import io.muster.failover.simulation.runtime.SimulatedFault;
import io.muster.match.queue.MatchQueue;

import java.util.List;
import java.util.stream.Stream;

/**
 * One seed of matchmaking: random tickets under faults of all roles, then a quiet time in which every promise must come
 * true.
 */
public final class MatchSimulation
{
    private static final int PLAYERS = 40;
    private static final int STEPS = 1_200;
    private static final int SETTLE_MS = 24_000;
    private static final List<String> QUEUES = List.of("duel", "asked", "teams");
    private static final List<SimulatedFault> FAULTS =
        Stream.of(
        "KILL_LEADER KILL_STANDBY SNAPSHOT PAUSE_NODE RESTART_NODE STOP_NODE CUT_NODE CUT_PLAY CUT_PLAY".split(" "))
        .map(SimulatedFault::valueOf).toList();

    private final MatchWorld world;
    private final SeededRandom random;
    private final FaultInjector faults;

    private MatchSimulation(final long seed)
    {
        world = new MatchWorld(seed);
        random = world.random;
        faults = new FaultInjector(world.schedule, world.cluster, world.nodes, world.counters);
    }

    /**
     * Runs a seed.
     *
     * @return its number of seats.
     * @throws InvariantViolation at the first broken promise.
     */
    public static int run(final long seed)
    {
        return worldAfter(seed).players.stream().mapToInt((player) -> player.seats).sum();
    }

    static MatchWorld worldAfter(final long seed)
    {
        final MatchSimulation simulation = new MatchSimulation(seed);
        simulation.disturb();
        simulation.settle();
        return simulation.world;
    }

    /**
     * Runs seeds from 1 on until one fails, and prints its violation in one line. For a process with an inserted
     * defect.
     */
    public static void main(final String[] args)
    {
        final int seeds = Integer.parseInt(args[0]);
        long seed = 1;
        try
        {
            while (seed <= seeds)
            {
                run(seed);
                seed++;
            }
        }
        catch (final RuntimeException ex)
        {
            System.out.println("found " + (ex instanceof InvariantViolation broken ? broken.invariant() : "NoCrash") +
                " " + seed + " " + STEPS + " " + ex.getMessage());
        }
    }

    private void disturb()
    {
        world.put("duel", 1, "");
        world.put("asked", 1, "'acceptanceSeconds':2,");
        world.put("teams", 2, "'backfill':true,");
        // Neighbours have the same skill, and form parties. The last ones match nobody else.
        for (int i = 0; i < PLAYERS; i++)
        {
            world.login(i < PLAYERS - 4 ? i / 2 * 110 : i * 1_000).answer = () -> random.perMille(50) ? null :
                (Boolean)random.perMille(900);
        }
        world.game.failingPercent = 10;
        world.cluster.network().conditions(NetworkConditions.draw(random));
        world.matchNodes.forEach((node) -> node.packetFaults(random.below(200)));
        for (int step = 0; step < STEPS; step++)
        {
            world.run(random.below(40));
            act(random.below(PLAYERS));
            if (random.perMille(15))
            {
                faults.inject(new SimulationPlan.PlannedStep(step, 0, FAULTS.get(random.below(FAULTS.size())),
                    random.below(1_000), random.below(Integer.MAX_VALUE)));
            }
            else if (random.perMille(4))
            {
                operate();
            }
        }
    }

    private void act(final int number)
    {
        final QueuedPlayer player = world.players.get(number);
        final QueuedPlayer friend = world.players.get(number ^ 1);
        final PlayerAttributes attributes = new PlayerAttributes().number("skill", player.skill);
        if (player.isIdle() && friend.isIdle() && friend.skill == player.skill && random.perMille(200))
        {
            Stream.of(player, friend)
                .forEach((it) -> it.submit(List.of("teams"), List.of(player.userId, friend.userId), attributes));
        }
        else if (player.isIdle())
        {
            player.submit(List.of(QUEUES.get(random.below(3)), QUEUES.get(random.below(3))), List.of(), attributes);
        }
        else if (random.perMille(100))
        {
            player.disconnect();
        }
        else if (player.instanceId != 0 && random.perMille(300))
        {
            player.leave();
        }
        else if (random.perMille(150))
        {
            player.ticket.cancel();
        }
    }

    private void operate()
    {
        final MatchQueue queue = world.agent().queues.get(Keyword.of(QUEUES.get(random.below(3))));
        if (queue != null && random.perMille(600))
        {
            world.agent().host.commands.replace(queue.route, 31 + random.below(3), 31 + random.below(3), (code) -> {});
        }
        else
        {
            world.put("duel", 1, "");
        }
    }

    private void settle()
    {
        faults.heal();
        world.game.failingPercent = 0;
        world.cluster.network().conditions(NetworkConditions.RELIABLE);
        world.matchNodes.forEach((node) -> node.packetFaults(0));
        world.players.stream().filter((it) -> it.isIdle() && random.perMille(500))
            .forEach((player) -> player.submit("duel"));
        world.run(SETTLE_MS / 2);
        MatchWorld.check(world.matchNodes.stream().allMatch(
            (node) -> node.agent().queues.all().size() == QUEUES.size()), "QueuesKnown", "a match node lacks a queue");
        checkWaits();
        world.run(SETTLE_MS / 2);
        world.await("TicketInOneRange", 2_000, () -> world.waiting("duel") == waitingFor("duel").size(),
            "the ranges have " + world.waiting("duel") + " tickets, and the players " + waitingFor("duel").size());
        world.await("NoTicketLost", MatchWorld.TIMEOUT_MS, () -> world.players.stream().allMatch(QueuedPlayer::isIdle),
            "a ticket has no outcome");
        world.await("NoGhosts", SETTLE_MS, () -> world.matchNodes.stream()
            .allMatch((node) -> node.agent().host.members == 0), "a match node keeps a ticket that has ended");
        world.await("RangesMerge", 120_000, () -> world.agent().queues.all().stream()
            .allMatch((queue) -> queue.route.ranges.current().count() == 1), "idle ranges are not merged");
        MatchWorld.check(world.matchNodes.stream().map((node) -> node.agent().host.ratings)
            .map((book) -> List.of(book.resultSeq(), book.count())).distinct().count() == 1, "RatingsAgree",
            "match nodes have applied different results");
    }

    private void checkWaits()
    {
        for (final QueuedPlayer player : waitingFor("duel"))
        {
            MatchWorld.check(player.state != null && player.state != TicketState.SENT && world.nowMs() -
                player.statusMs < 7_000, "NoTicketLost", "no match node has the ticket of " + player.name);
            for (final QueuedPlayer other : waitingFor("duel"))
            {
                MatchWorld.check(other == player || Math.abs(other.skill - player.skill) > MatchWorld.SKILL_SPREAD_MAX,
                    "WaitBounded", player.name + " and " + other.name + " fit and still wait");
            }
        }
    }

    private List<QueuedPlayer> waitingFor(final String queue)
    {
        return world.players.stream().filter((it) -> it.ticket.isOpen() && it.request.queues().contains(queue))
            .toList();
    }
}
