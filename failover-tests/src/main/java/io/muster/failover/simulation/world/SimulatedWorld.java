package io.muster.failover.simulation.world;

import io.muster.failover.simulation.fault.SimulationShape;
import io.muster.failover.simulation.game.LedgerGameType;
import io.muster.failover.simulation.game.SentBeforeClosedArrives;
import io.muster.failover.simulation.invariant.InvariantChecker;
import io.muster.failover.simulation.log.SimulatedCluster;
import io.muster.failover.simulation.node.LoadNode;
import io.muster.failover.simulation.node.SimulatedGameNode;
import io.muster.failover.simulation.node.SimulatedGames;
import io.muster.failover.simulation.node.SimulatedNode;
import io.muster.failover.simulation.node.SimulatedSessionNode;
import io.muster.failover.simulation.node.SimulationContext;
import io.muster.failover.simulation.player.SimulatedPlayer;
import io.muster.failover.simulation.player.SimulatedPlayers;
import io.muster.failover.simulation.runtime.DutyCycle;
import io.muster.failover.simulation.runtime.InvariantViolation;
import io.muster.failover.simulation.runtime.NetworkConditions;
import io.muster.failover.simulation.runtime.SeededRandom;
import io.muster.failover.simulation.runtime.SimulatedNetwork;
import io.muster.failover.simulation.runtime.SimulatedProcess;
import io.muster.failover.simulation.runtime.SimulationCounters;
import io.muster.failover.simulation.runtime.SimulationScheduler;
import io.muster.failover.simulation.scan.EngineScan;
import io.muster.game.GameType;
import io.muster.master.engine.settings.EngineSettings;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;

/**
 * A whole deployment with its players, in virtual time. The model and all invariants are checked after every step,
 * whether the plan of a seed drives the world or the script of a test.
 */
public final class SimulatedWorld
{
    public static final long MS = 1_000_000L;

    private static final long POLL_NS = 100 * MS;
    private static final long CHECK_MS = 10;
    private static final long CONVERGENCE_CHECK_MS = 50;
    /** The virtual time within which the system must converge after the last fault. */
    private static final long CONVERGENCE_MAX_MS = 30_000;
    private static final int FIRST_GAME_NODE_ID = 11;
    private static final int LOAD_NODE_ID = 21;

    private final List<SimulatedSessionNode> sessionNodes = new ArrayList<>();
    private final List<SimulatedNode> nodes = new ArrayList<>();
    private final SimulationScheduler schedule = new SimulationScheduler();
    private final SimulationCounters counters = new SimulationCounters();
    private final SentBeforeClosedArrives arrivals = new SentBeforeClosedArrives(schedule);
    private final SimulationShape shape;
    private final SeededRandom random;
    private final List<SimulatedFeature> features;
    private final InvariantChecker checker;
    private final SimulatedCluster cluster;
    private final SimulationContext context;
    private final List<LedgerGameType> gameTypes;
    private final LoadNode loadNode;
    private final SimulatedPlayers players;
    private final SeededRandom cycles;

    private boolean isCalm;

    public SimulatedWorld(final SimulationShape shape, final SeededRandom random, final List<SimulatedFeature> features)
    {
        this.shape = shape;
        this.random = random;
        this.features = List.copyOf(features);
        final SimulatedNetwork network = new SimulatedNetwork(schedule, random.split(), counters, shape.conditions());
        checker = new InvariantChecker(shape.log().engine(), counters);
        cluster = new SimulatedCluster(shape.log(), schedule, network, counters, random.split(), checker);
        context = new SimulationContext(schedule, cluster, checker, counters);
        gameTypes = SimulatedGames.types(!shape.log().isOlderBuild(), counters, arrivals);
        loadNode = new LoadNode(LOAD_NODE_ID, context, random.split());
        addNodes();
        players = new SimulatedPlayers(
            schedule, random.split(), sessionNodes, shape.players(), shape.featurePercent(), arrivals,
            (userId) -> cluster.leader() != null &&
                !new EngineScan(cluster.leader().replica().engine()).users("id", userId).isEmpty());
        cycles = random.split();
        checker.observe(cluster, nodes);
        features.forEach((feature) -> feature.join(this));
    }

    /** Returns a running world for a script: without players, load and faults, and with all nodes registered. */
    public static SimulatedWorld scripted(final long seed, final SimulatedFeature... features)
    {
        return scripted(seed, UnaryOperator.identity(), features);
    }

    /** Returns a world for a script whose log and nodes have the level of the last release. It is not strict. */
    public static SimulatedWorld scriptedRelease(final long seed, final SimulatedFeature... features)
    {
        final SimulatedWorld world = new SimulatedWorld(
            SimulationShape.forScripts(UnaryOperator.identity()), new SeededRandom(seed), List.of(features));
        world.cluster().beginAt(SimulatedCluster.RELEASED_LEVEL);
        world.nodes().forEach(SimulatedNode::beginWithRelease);
        return calmed(world);
    }

    /** Returns a world for a script, with other limits. */
    public static SimulatedWorld scripted(
        final long seed, final UnaryOperator<EngineSettings> limits, final SimulatedFeature... features)
    {
        return calmed(
            new SimulatedWorld(SimulationShape.forScripts(limits), new SeededRandom(seed), List.of(features)));
    }

    private static SimulatedWorld calmed(final SimulatedWorld world)
    {
        world.start();
        world.calm();
        world.awaitConvergence();

        return world;
    }

    private void addNodes()
    {
        for (int i = 0; i < shape.sessionNodes(); i++)
        {
            sessionNodes.add(new SimulatedSessionNode(1 + i, context, random.split()));
        }
        sessionNodes.forEach(this::add);
        for (int i = 0; i < shape.gameNodes(); i++)
        {
            final List<GameType> types = new ArrayList<>(gameTypes.subList(0, i == 0 ? 2 : 1));
            features.forEach((feature) -> types.addAll(feature.gameTypes()));
            final SimulatedGameNode node =
                new SimulatedGameNode(FIRST_GAME_NODE_ID + i, context, random.split(), shape.capacity(), types);
            if (i < sessionNodes.size() && i % 2 == 0)
            {
                node.formFrontNode(sessionNodes.get(i));
            }
            add(node);
        }
        add(loadNode);
    }

    /** Adds a node before the start. Faults, drains and upgrades include it. Its id is from 31 to 62. */
    public void add(final SimulatedNode node)
    {
        nodes.add(node);
        cluster.add(node);
    }

    /** Starts all processes. */
    public void start()
    {
        cluster.start();
        cluster.members().forEach(this::startCycles);
        for (final SimulatedNode node : nodes)
        {
            node.start(0);
            startCycles(node);
        }
        schedule.schedule(POLL_NS, this::pollPlayers);
    }

    private void startCycles(final SimulatedProcess process)
    {
        new DutyCycle(process, schedule, cycles, counters, shape.log().cycleNs()).start();
    }

    private void pollPlayers()
    {
        players.poll(isCalm);
        schedule.schedule(POLL_NS, this::pollPlayers);
    }

    /** True if a feature forbids a match between two players. */
    public boolean keepsApart(final SimulatedPlayer one, final SimulatedPlayer other)
    {
        return features.stream().anyMatch((feature) -> feature.keepsApart(one, other));
    }

    /** Ends the load, and the faults of the network, of games and of features. Players stay connected from now on. */
    public void calm()
    {
        isCalm = true;
        cluster.network().conditions(NetworkConditions.RELIABLE);
        gameTypes.forEach(LedgerGameType::stopFaults);
        loadNode.stopLoad();
        features.forEach(SimulatedFeature::heal);
    }

    /** Lets virtual time pass. */
    public void run(final long ms)
    {
        final long endMs = nowMs() + ms;
        while (nowMs() < endMs)
        {
            schedule.runNext();
        }
    }

    /** Runs until a condition holds. @throws InvariantViolation if it does not hold within a virtual time. */
    public void await(final String invariant, final long ms, final BooleanSupplier condition, final String otherwise)
    {
        final long endMs = nowMs() + ms;
        while (!condition.getAsBoolean())
        {
            InvariantViolation.check(nowMs() < endMs, invariant, otherwise);
            run(CHECK_MS);
        }
    }

    /** Runs until replicas, nodes and players agree, and compares the whole state of each replica with the model. */
    public void awaitConvergence()
    {
        final ConvergenceCheck check = new ConvergenceCheck(checker, cluster, nodes, players);
        final long endMs = nowMs() + CONVERGENCE_MAX_MS;
        for (String difference = check.findDifference(); difference != null; difference = check.findDifference())
        {
            InvariantViolation.check(
                nowMs() <= endMs, "Convergence", difference + ", " + CONVERGENCE_MAX_MS + " ms after the last fault");
            run(CONVERGENCE_CHECK_MS);
        }
        checker.finish();
    }

    /** Returns a generator for a further purpose. */
    public SeededRandom splitRandom()
    {
        return random.split();
    }

    /** Returns the virtual time. */
    public long nowMs()
    {
        return schedule.nowNs() / MS;
    }

    /** Returns the games that the nodes have without a feature. */
    public List<LedgerGameType> gameTypes()
    {
        return gameTypes;
    }

    public SimulationShape shape()
    {
        return shape;
    }

    public SimulationScheduler schedule()
    {
        return schedule;
    }

    public SimulationCounters counters()
    {
        return counters;
    }

    public SentBeforeClosedArrives arrivals()
    {
        return arrivals;
    }

    public SimulationContext context()
    {
        return context;
    }

    public InvariantChecker checker()
    {
        return checker;
    }

    public SimulatedCluster cluster()
    {
        return cluster;
    }

    public List<SimulatedNode> nodes()
    {
        return nodes;
    }

    public SimulatedPlayers players()
    {
        return players;
    }
}
