package io.muster.failover.simulation.match;

import io.muster.codecs.Keyword;
import io.muster.codecs.LogTimeDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.frame.FrameSchema;
import io.muster.failover.simulation.invariant.Invariant;
import io.muster.failover.simulation.node.SimulatedMatchNode;
import io.muster.failover.simulation.node.SimulatedNode;
import io.muster.failover.simulation.player.SimulatedPlayer;
import io.muster.failover.simulation.runtime.SeededRandom;
import io.muster.failover.simulation.world.SimulatedFeature;
import io.muster.failover.simulation.world.SimulatedWorld;
import io.muster.game.GameType;
import io.muster.match.MatchAgent;
import io.muster.match.json.JsonDocument;
import io.muster.match.language.QueueDefinition;
import io.muster.match.queue.MatchQueue;
import io.muster.match.queue.MatchSettings;
import io.muster.match.queue.QueueInspector;
import io.muster.node.settings.Settings;
import org.agrona.DirectBuffer;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Matchmaking in the simulated world: three match nodes, their queues, and the tickets of all players. */
public final class MatchFeature implements SimulatedFeature
{
    static final int FIRST_SKILL_SPREAD = 50;
    static final int SKILL_SPREAD_MAX = 300;
    static final int LAST_STEP_MS = 2_000;
    static final int TIMEOUT_MS = 30_000;
    static final List<String> QUEUES = List.of("duel", "asked", "teams");

    private static final int TICKETS_MAX = 200_000;
    private static final int FIRST_NODE_ID = 31;
    private static final int NODES = 3;
    private static final int SHORTEST_GAME_TICKS = 15;
    private static final long PUT_AGAIN_NS = 200 * SimulatedWorld.MS;

    final List<SimulatedMatchNode> nodes = new ArrayList<>();
    final List<TicketFacet> players = new ArrayList<>();
    final RosterGame.Type game = new RosterGame.Type();
    final OneTablePerEpoch tables = new OneTablePerEpoch();
    SimulatedWorld world;
    SeededRandom random;
    /** True once the master has all {@link #QUEUES}. */
    boolean hasQueues;

    private final int ticketsMax;
    private String gameType = game.name();
    private long logAheadMs = Integer.MIN_VALUE;

    public MatchFeature()
    {
        this(TICKETS_MAX);
    }

    /** Returns a feature whose queues have the game of another feature. */
    public static MatchFeature of(final String gameType)
    {
        final MatchFeature feature = new MatchFeature();
        feature.gameType = gameType;
        return feature;
    }

    /** @param ticketsMax the room of each match node. */
    MatchFeature(final int ticketsMax)
    {
        this.ticketsMax = ticketsMax;
    }

    @Override
    public List<String> invariantNames()
    {
        return List.of("PlacedOnce", "UserInOneMatch", "CancelledStaysCancelled", "AgeKept",
            "RosterFitsRules", "TicketInOneRange", "QueuesKnown", "NoTicketLost", "WaitBounded", "NoGhosts",
            "RangesMerge", "RatingsAgree");
    }

    @Override
    public List<GameType> gameTypes()
    {
        return List.of(game);
    }

    @Override
    public void join(final SimulatedWorld newWorld)
    {
        world = newWorld;
        random = world.splitRandom();
        final MatchSettings settings = new MatchSettings(Settings.of(null, Map.of("match.splitTickets", "400",
            "match.splitRate", "2", "match.mergeAfter", "20s", "match.ticketsMax", String.valueOf(ticketsMax))));
        for (int i = 0; i < NODES; i++)
        {
            nodes.add(new SimulatedMatchNode(FIRST_NODE_ID + i, world.context(), world.splitRandom(), settings));
        }
        nodes.forEach(world::add);
        // The players of a new match arrive as one group.
        world.checker().model().followSeats();
        world.players().addFacet((player) ->
        {
            players.add(new TicketFacet(this, player));
            return players.get(player.index());
        });
        world.checker().add(tables);
        world.checker().add(new LogTimeWatch());
    }

    @Override
    public void start()
    {
        // Neighbours have the same skill, and form parties. The last tenth match nobody else.
        for (int i = 0; i < players.size(); i++)
        {
            players.get(i).skill = i < players.size() - players.size() / 10 ? i / 2 * 110 : i * 1_000;
            players.get(i).answer = () -> random.perMille(50) ? null : (Boolean)random.perMille(900);
        }
        game.failingPercent = 10;
        // Only a long game has the time to lose a player and to get another one by backfill.
        game.ticks = SHORTEST_GAME_TICKS + random.below(60);
        nodes.forEach((node) -> node.packetFaults(random.below(200)));
        createQueues();
    }

    /** Creates all queues. A fault may lose the commands, so they are repeated. */
    public void createQueues()
    {
        final List<String> missing =
            QUEUES.stream().filter((name) -> agent().queues.versionOf(Keyword.of(name)) == 0).toList();
        hasQueues = missing.isEmpty();
        if (!hasQueues)
        {
            missing.forEach(this::sendQueue);
            world.schedule().schedule(PUT_AGAIN_NS, this::createQueues);
        }
    }

    private void sendQueue(final String name)
    {
        switch (name)
        {
            case "asked" -> sendQueue(name, 1, "'acceptanceSeconds':2,");
            case "teams" -> sendQueue(name, 2, "'backfill':true,");
            default -> sendQueue(name, 1, "");
        }
    }

    /** Acts as an operator: moves the ranges of a queue to another node, or puts a new version of a queue. */
    void operate(final SeededRandom step)
    {
        final MatchQueue queue = agent().queues.get(Keyword.of(QUEUES.get(step.below(QUEUES.size()))));
        if (queue != null && step.perMille(600))
        {
            agent().host.commands.replace(
                queue.route, FIRST_NODE_ID + step.below(NODES), FIRST_NODE_ID + step.below(NODES), (code) -> {});
        }
        else
        {
            sendQueue("duel");
        }
    }

    @Override
    public void heal()
    {
        game.failingPercent = 0;
        // With room for few instances, waiting tickets take turns. Long games would fill the time to converge.
        game.ticks = Math.min(game.ticks, SHORTEST_GAME_TICKS);
        nodes.forEach((node) -> node.packetFaults(0));
    }

    @Override
    public void settle()
    {
        new MatchPromises(this).check();
    }

    /** Creates or changes a queue for a script, see {@link #sendQueue(String, int, String)}. */
    void put(final String name, final int teamSize, final String properties)
    {
        sendQueue(name, teamSize, properties);
        world.run(100);
    }

    /**
     * Creates or changes a queue of two teams with similar skills.
     *
     * @param properties further ones of the queue, each with a comma.
     */
    private void sendQueue(final String name, final int teamSize, final String properties)
    {
        final String text = "{" + properties + "'game':'" + gameType + "','timeoutSeconds':" + TIMEOUT_MS / 1_000 +
            ",'parameters':'" + teamSize + "','ruleSet':{" + "'ruleLanguageVersion':'1.0','description':'" +
            "long enough for parts ".repeat(50) + "'," + "'playerAttributes':[{'name':'skill','type':'number'}]," +
            "'teams':[{'name':'t','quantity':2,'minPlayers':" + teamSize + ",'maxPlayers':" + teamSize + "}]," +
            "'rules':[{'name':'Skill','type':'batchDistance','batchAttribute':'skill','maxDistance':" +
            FIRST_SKILL_SPREAD + "}]," +
            "'expansions':[{'target':'rules[Skill].maxDistance','steps':[{'waitTimeSeconds':" + LAST_STEP_MS / 1_000 +
            ",'value':" + SKILL_SPREAD_MAX + "}]}]}}";
        agent().host.commands.putQueue(Keyword.of(name), agent().queues.versionOf(Keyword.of(name)),
            new QueueDefinition(JsonDocument.of(name, text.replace('\'', '"'))), (code) -> {});
    }

    /** Returns the agent of a match node that is registered, if there is one. */
    MatchAgent agent()
    {
        return nodes.stream().filter(SimulatedNode::isRegistered).findFirst().orElse(nodes.get(0)).agent();
    }

    /** Adds a player for a script, and waits for its login. */
    TicketFacet login(final int skill)
    {
        final TicketFacet player = players.get(world.players().add().index());
        player.skill = skill;
        world.await("Convergence", 10_000, () -> player.userId() != 0, "a player cannot log in");

        return player;
    }

    /** Lets a player of a script submit a ticket. */
    public void submit(final SimulatedPlayer player, final String queue)
    {
        players.get(player.index()).submit(queue);
    }

    /** Returns the code with which the latest ticket of a player has ended, or null. */
    public RefusalCode outcomeOf(final SimulatedPlayer player)
    {
        return players.get(player.index()).outcome;
    }

    /** Returns the tickets of a queue that wait in their own range, on all nodes. */
    long waiting(final String name)
    {
        return nodes.stream().filter(SimulatedNode::isUp).map((node) -> node.agent().queues.get(Keyword.of(name)))
            .filter(Objects::nonNull)
            .mapToLong((queue) -> new QueueInspector(queue).status().get("ticketsWaiting").asLong()).sum();
    }

    /** Returns a time of the log that the clock of no node has passed. */
    long latestLogTimeMs()
    {
        return world.nowMs() + logAheadMs + 1;
    }

    /** Notes how far the time of the log has been ahead of the virtual time, for the check of the tickets' ages. */
    private final class LogTimeWatch implements Invariant
    {
        @Override
        public void onDelivered(final int nodeId, final long incarnation, final DirectBuffer buffer, final int offset)
        {
            if (FrameSchema.templateId(buffer, offset) == LogTimeDecoder.TEMPLATE_ID)
            {
                final LogTimeDecoder event =
                    new LogTimeDecoder().wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder());
                logAheadMs = Math.max(logAheadMs, event.nowMs() - world.nowMs());
            }
        }
    }
}
