package io.muster.failover.simulation.match;

import io.muster.codecs.ClusterSetting;
import io.muster.codecs.Keyword;
import io.muster.codecs.LogTimeDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.QueueChangedDecoder;
import io.muster.codecs.frame.FrameSchema;
import io.muster.failover.simulation.log.LogEntry;
import io.muster.failover.simulation.log.LogObserver;
import io.muster.failover.simulation.log.LogSettings;
import io.muster.failover.simulation.log.SimulatedCluster;
import io.muster.failover.simulation.log.SimulatedReplica;
import io.muster.failover.simulation.log.SimulatedSnapshot;
import io.muster.failover.simulation.node.NodeObserver;
import io.muster.failover.simulation.node.SimulatedGameNode;
import io.muster.failover.simulation.node.SimulatedMatchNode;
import io.muster.failover.simulation.node.SimulatedNode;
import io.muster.failover.simulation.node.SimulatedSessionNode;
import io.muster.failover.simulation.node.SimulationContext;
import io.muster.failover.simulation.runtime.DutyCycle;
import io.muster.failover.simulation.runtime.InvariantViolation;
import io.muster.failover.simulation.runtime.NetworkConditions;
import io.muster.failover.simulation.runtime.SeededRandom;
import io.muster.failover.simulation.runtime.SimulatedNetwork;
import io.muster.failover.simulation.runtime.SimulatedProcess;
import io.muster.failover.simulation.runtime.SimulationCounters;
import io.muster.failover.simulation.runtime.SimulationScheduler;
import io.muster.master.engine.command.ApplyResult;
import io.muster.master.engine.settings.EngineSettings;
import io.muster.match.MatchAgent;
import io.muster.match.json.JsonDocument;
import io.muster.match.language.QueueDefinition;
import io.muster.match.queue.MatchSettings;
import io.muster.match.queue.QueueInspector;
import io.muster.node.settings.Settings;
import org.agrona.DirectBuffer;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * A simulated cluster with three match nodes. It checks that replicas agree, and that each epoch has one range table.
 */
final class MatchWorld implements LogObserver, NodeObserver
{
    static final long MS = 1_000_000;
    static final int FIRST_SKILL_SPREAD = 50;
    static final int SKILL_SPREAD_MAX = 300;
    static final int LAST_STEP_MS = 2_000;
    static final int TIMEOUT_MS = 30_000;
    private static final int TICKETS_MAX = 200_000;

    final SimulationScheduler schedule = new SimulationScheduler();
    final SimulationCounters counters = new SimulationCounters();
    final List<SimulatedNode> nodes = new ArrayList<>();
    final List<SimulatedSessionNode> sessionNodes = new ArrayList<>();
    final List<SimulatedMatchNode> matchNodes = new ArrayList<>();
    final List<QueuedPlayer> players = new ArrayList<>();
    final RosterGame.Type game = new RosterGame.Type(players);
    final SeededRandom random;
    final SimulatedCluster cluster;
    /** The most ranges that a queue has had. */
    int rangesMax;
    /** A hash of all frames that players have received, with their times. */
    long digest;
    private final Map<String, String> tablesByEpoch = new HashMap<>();
    private long logAheadMs = Integer.MIN_VALUE;

    MatchWorld(final long seed)
    {
        this(seed, TICKETS_MAX);
    }

    /** @param ticketsMax the room of each match node. */
    MatchWorld(final long seed, final int ticketsMax)
    {
        final MatchSettings settings = new MatchSettings(Settings.of(null, Map.of("match.splitTickets", "400",
            "match.splitRate", "2", "match.mergeAfter", "20s", "match.ticketsMax", String.valueOf(ticketsMax))));
        random = new SeededRandom(seed);
        final LogSettings log = new LogSettings(EngineSettings.DEFAULT
            .with(ClusterSetting.NODES_MAX, 16)
            .with(ClusterSetting.USERS_MAX, 1_000)
            .with(ClusterSetting.INSTANCES_MAX, 1_000)
            .with(ClusterSetting.LEASE_MS, 2_000)
            .with(ClusterSetting.GRACE_MS, 60_000)
            .with(ClusterSetting.START_TIMEOUT_MS, 1_000)
            .with(ClusterSetting.CREATE_INTERVAL_MS, 0), false, 1_376, 4_096, 3 * MS, false);
        cluster = new SimulatedCluster(log, schedule, new SimulatedNetwork(schedule, random.split(), counters,
            NetworkConditions.RELIABLE), counters, random.split(), this);
        final SimulationContext context = new SimulationContext(schedule, cluster, this, counters);
        for (int i = 1; i <= 2; i++)
        {
            sessionNodes.add(new SimulatedSessionNode(i, context, random.split()));
            nodes.add(new SimulatedGameNode(10 + i, context, random.split(), 1_000, List.of(game)));
        }
        for (int i = 1; i <= 3; i++)
        {
            matchNodes.add(new SimulatedMatchNode(30 + i, context, random.split(), settings));
        }
        nodes.addAll(sessionNodes);
        nodes.addAll(matchNodes);
        nodes.forEach(cluster::add);
        cluster.start();
        nodes.forEach((node) -> node.start(0));
        Stream.<SimulatedProcess>concat(cluster.members().stream(), nodes.stream())
            .forEach((process) -> new DutyCycle(process, schedule, random.split(), counters, log.cycleNs()).start());
        await("Convergence", 10_000, () -> nodes.stream().allMatch(SimulatedNode::isRegistered),
            "the nodes do not register");
    }

    /**
     * Creates or changes a queue of two teams with similar skills.
     *
     * @param properties further ones of the queue, each with a comma.
     */
    void put(final String name, final int teamSize, final String properties)
    {
        final String text = "{" + properties + "'game':'roster','timeoutSeconds':" + TIMEOUT_MS / 1_000 +
            ",'parameters':'" + teamSize + "','ruleSet':{" + "'ruleLanguageVersion':'1.0','description':'" +
            "long enough for parts ".repeat(50) + "'," + "'playerAttributes':[{'name':'skill','type':'number'}]," +
            "'teams':[{'name':'t','quantity':2,'minPlayers':" + teamSize + ",'maxPlayers':" + teamSize + "}]," +
            "'rules':[{'name':'Skill','type':'batchDistance','batchAttribute':'skill','maxDistance':" +
            FIRST_SKILL_SPREAD + "}]," +
            "'expansions':[{'target':'rules[Skill].maxDistance','steps':[{'waitTimeSeconds':" + LAST_STEP_MS / 1_000 +
            ",'value':" + SKILL_SPREAD_MAX + "}]}]}}";
        agent().host.commands.putQueue(Keyword.of(name), agent().queues.versionOf(Keyword.of(name)),
            new QueueDefinition(JsonDocument.of(name, text.replace('\'', '"'))), (code) -> {});
        run(100);
    }

    /** Returns the agent of a match node that is registered, if there is one. */
    MatchAgent agent()
    {
        return matchNodes.stream().filter(SimulatedNode::isRegistered).findFirst().orElse(matchNodes.get(0)).agent();
    }

    QueuedPlayer login(final int skill)
    {
        final QueuedPlayer player = new QueuedPlayer(this, players.size(), skill);
        players.add(player);
        player.poll();
        await("Convergence", 10_000, () -> player.userId != 0, "a player cannot log in");
        return player;
    }

    /** Returns the tickets of a queue that wait in their own range, on all nodes. */
    long waiting(final String name)
    {
        return matchNodes.stream().filter(SimulatedNode::isUp).map((node) -> node.agent().queues.get(Keyword.of(name)))
            .filter(Objects::nonNull)
            .mapToLong((queue) -> new QueueInspector(queue).status().get("ticketsWaiting").asLong()).sum();
    }

    long nowMs()
    {
        return schedule.nowNs() / MS;
    }

    /** Returns a time of the log that the clock of no node has passed. */
    long latestLogTimeMs()
    {
        return nowMs() + logAheadMs + 1;
    }

    void run(final long ms)
    {
        final long endMs = nowMs() + ms;
        while (nowMs() < endMs)
        {
            schedule.runNext();
        }
    }

    void await(final String invariant, final long ms, final BooleanSupplier condition, final String otherwise)
    {
        final long endMs = nowMs() + ms;
        while (!condition.getAsBoolean())
        {
            check(nowMs() < endMs, invariant, otherwise);
            run(10);
        }
    }

    static void check(final boolean holds, final String invariant, final String otherwise)
    {
        if (!holds)
        {
            throw new InvariantViolation(invariant, otherwise);
        }
    }

    @Override
    public void onDelivered(final int nodeId, final long incarnation, final DirectBuffer buffer, final int offset)
    {
        if (FrameSchema.templateId(buffer, offset) == LogTimeDecoder.TEMPLATE_ID)
        {
            logAheadMs = Math.max(logAheadMs,
                new LogTimeDecoder().wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder()).nowMs() - nowMs());
        }
        if (FrameSchema.templateId(buffer, offset) != QueueChangedDecoder.TEMPLATE_ID)
        {
            return;
        }
        final QueueChangedDecoder event = new QueueChangedDecoder().wrapAndApplyHeader(buffer, offset,
            new MessageHeaderDecoder());
        final TreeMap<Long, Integer> owners = new TreeMap<>();
        for (final QueueChangedDecoder.RangesDecoder range : event.ranges())
        {
            check(owners.isEmpty() ? range.low() == Long.MIN_VALUE : range.low() > owners.lastKey(), "TicketInOneRange",
                "ranges overlap or have a gap");
            owners.put(range.low(), range.nodeId());
        }
        final String table = owners + " " + event.previousPercent();
        rangesMax = Math.max(rangesMax, owners.size());
        check(tablesByEpoch.computeIfAbsent(event.queue() + " " + event.epoch(), (key) -> table).equals(table),
            "TicketInOneRange", "epoch " + event.epoch() + " has two tables");
    }

    @Override
    public void onApplied(final SimulatedReplica replica, final LogEntry entry, final ApplyResult outcome)
    {
        check(entry.conflictingMember(replica.memberId()) == SimulatedCluster.NO_MEMBER, "ReplicaDigestsEqual",
            "two replicas differ");
    }

    @Override
    public void onDivergence(final SimulatedReplica replica, final String reason)
    {
        check(false, "ReplicaDigestsEqual", reason);
    }

    @Override
    public void onQueryResult(final long userId, final long queryPosition, final DirectBuffer result)
    {
    }

    @Override
    public void onLeader(final int memberId, final LogEntry head)
    {
    }

    @Override
    public void onSending(final int memberId, final DirectBuffer batch, final int length)
    {
    }

    @Override
    public void onRestored(final SimulatedReplica replica, final SimulatedSnapshot snapshot)
    {
    }
}
