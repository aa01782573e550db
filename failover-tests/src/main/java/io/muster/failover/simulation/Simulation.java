package io.muster.failover.simulation;

import io.muster.failover.simulation.fault.FaultInjector;
import io.muster.failover.simulation.fault.SimulationPlan;
import io.muster.failover.simulation.fault.SimulationShape;
import io.muster.failover.simulation.fault.UpgradeScenario;
import io.muster.failover.simulation.game.LedgerGameType;
import io.muster.failover.simulation.invariant.Invariant;
import io.muster.failover.simulation.invariant.InvariantChecker;
import io.muster.failover.simulation.log.SimulatedCluster;
import io.muster.failover.simulation.node.LoadNode;
import io.muster.failover.simulation.node.SimulatedGameNode;
import io.muster.failover.simulation.node.SimulatedGames;
import io.muster.failover.simulation.node.SimulatedNode;
import io.muster.failover.simulation.node.SimulatedSessionNode;
import io.muster.failover.simulation.node.SimulationContext;
import io.muster.failover.simulation.player.SimulatedPlayers;
import io.muster.failover.simulation.runtime.DutyCycle;
import io.muster.failover.simulation.runtime.InvariantViolation;
import io.muster.failover.simulation.runtime.NetworkConditions;
import io.muster.failover.simulation.runtime.SeededRandom;
import io.muster.failover.simulation.runtime.SimulatedNetwork;
import io.muster.failover.simulation.runtime.SimulatedProcess;
import io.muster.failover.simulation.runtime.SimulationCounters;
import io.muster.failover.simulation.runtime.SimulationScheduler;

import java.util.ArrayList;
import java.util.List;

/** A simulation of a whole deployment from one seed; invariants are checked after every step. */
public final class Simulation
{
    private static final long MS = 1_000_000L;
    private static final long POLL_NS = 100 * MS;
    private static final long CHECK_NS = 50 * MS;
    /** The virtual time within which the system must converge after the last fault. */
    private static final long CONVERGENCE_MAX_NS = 30_000 * MS;
    /** All seated players reconnect this long before the end, while packets are late. */
    private static final long LAST_RECONNECT_NS = 20 * MS;
    private static final long LATE_NS = 150 * MS;
    private static final int FIRST_GAME_NODE_ID = 11;
    private static final int LOAD_NODE_ID = 21;

    private final List<SimulatedSessionNode> sessionNodes = new ArrayList<>();
    private final List<SimulatedNode> nodes = new ArrayList<>();
    private final SimulationScheduler schedule = new SimulationScheduler();
    private final SimulationCounters counters = new SimulationCounters();
    private final SimulationShape shape;
    private final List<LedgerGameType> gameTypes;
    private final LoadNode loadNode;
    private final SimulationPlan plan;
    private final SimulatedNetwork network;
    private final InvariantChecker checker;
    private final SimulatedCluster cluster;
    private final SimulatedPlayers players;
    private final ConvergenceCheck convergenceCheck;
    private final FaultInjector faults;
    private final SeededRandom cycles;
    private boolean isHealed;
    private boolean hasConverged;

    private Simulation(final long seed, final SimulationPlan givenPlan, final int steps)
    {
        final SeededRandom random = new SeededRandom(seed);
        shape = SimulationShape.draw(random.split());
        final SeededRandom planRandom = random.split();
        plan = givenPlan != null ? givenPlan :
            SimulationPlan.draw(planRandom, steps, shape.players(), shape.actNs(), shape.faultNs());
        network = new SimulatedNetwork(schedule, random.split(), counters, shape.conditions());
        checker = new InvariantChecker(shape.log().engine(), counters);
        cluster = new SimulatedCluster(shape.log(), schedule, network, counters, random.split(), checker);
        gameTypes = SimulatedGames.types(!shape.log().isOlderBuild(), counters);
        final SimulationContext context = new SimulationContext(schedule, cluster, checker, counters);
        loadNode = new LoadNode(LOAD_NODE_ID, context, random.split());
        addNodes(context, random);
        players = new SimulatedPlayers(schedule, random.split(), sessionNodes, shape.players());
        checker.observe(cluster, nodes);
        convergenceCheck = new ConvergenceCheck(checker, cluster, nodes, players);
        faults = new FaultInjector(schedule, cluster, nodes, counters);
        cycles = random.split();
        final UpgradeScenario upgrade = new UpgradeScenario(schedule, cluster, nodes);
        if (upgrade.isFor(seed))
        {
            upgrade.start(plan.endNs());
        }
    }

    /** Creates the simulation of a seed. @param steps steps of players. */
    public static Simulation of(final long seed, final int steps)
    {
        return new Simulation(seed, null, steps);
    }

    /** Creates the simulation of a seed that also checks another invariant. */
    public static Simulation of(final long seed, final int steps, final Invariant invariant)
    {
        final Simulation simulation = new Simulation(seed, null, steps);
        simulation.checker.add(invariant);
        return simulation;
    }

    /** Creates the simulation of a seed with another plan than its own. */
    public static Simulation of(final long seed, final SimulationPlan plan)
    {
        return new Simulation(seed, plan, 0);
    }

    private void addNodes(final SimulationContext context, final SeededRandom random)
    {
        for (int i = 0; i < shape.sessionNodes(); i++)
        {
            sessionNodes.add(new SimulatedSessionNode(1 + i, context, random.split()));
        }
        nodes.addAll(sessionNodes);
        for (int i = 0; i < shape.gameNodes(); i++)
        {
            nodes.add(new SimulatedGameNode(
                FIRST_GAME_NODE_ID + i, context, random.split(), shape.capacity(),
                gameTypes.subList(0, i == 0 ? 2 : 1)));
        }
        nodes.add(loadNode);
        nodes.forEach(cluster::add);
    }

    /**
     * Runs the simulation to its end.
     *
     * @throws InvariantViolation if an invariant does not hold.
     */
    public void run()
    {
        cluster.start();
        cluster.members().forEach(this::startCycles);
        nodes.forEach((node) ->
        {
            node.start(0);
            startCycles(node);
        });
        scheduleFrom(0);
        schedule.schedule(POLL_NS, this::pollPlayers);
        schedule.schedule(plan.endNs() - LAST_RECONNECT_NS, this::reconnectAll);
        schedule.schedule(plan.endNs(), this::heal);
        while (!hasConverged)
        {
            schedule.runNext();
        }
        checker.finish();
    }

    private void startCycles(final SimulatedProcess process)
    {
        new DutyCycle(process, schedule, cycles, counters, shape.log().cycleNs()).start();
    }

    /** Schedules one step at a time, since a long schedule is slow. */
    private void scheduleFrom(final int index)
    {
        if (index < plan.steps().size())
        {
            final SimulationPlan.PlannedStep step = plan.steps().get(index);
            schedule.schedule(step.timeNs() - schedule.nowNs(), () ->
            {
                execute(step);
                scheduleFrom(index + 1);
            });
        }
    }

    private void execute(final SimulationPlan.PlannedStep step)
    {
        if (step.fault() == null)
        {
            counters.event();
            players.act(step.who(), step.roll());
        }
        else
        {
            faults.inject(step);
        }
    }

    private void pollPlayers()
    {
        players.poll(isHealed);
        schedule.schedule(POLL_NS, this::pollPlayers);
    }

    /** Reconnects all players while packets of one session node are late: these must not undo newer changes. */
    private void reconnectAll()
    {
        final int late = sessionNodes.get(0).address();
        nodes.forEach((node) -> network.delay(late, node.address(), LATE_NS));
        players.reconnectAll();
    }

    /** Stops all faults, and starts to wait for convergence. */
    private void heal()
    {
        isHealed = true;
        network.conditions(NetworkConditions.RELIABLE);
        faults.heal();
        gameTypes.forEach(LedgerGameType::stopFaults);
        loadNode.stopLoad();
        players.quitSome();
        final long deadlineNs = schedule.nowNs() + CONVERGENCE_MAX_NS;
        awaitConvergence(deadlineNs);
    }

    private void awaitConvergence(final long deadlineNs)
    {
        final String difference = convergenceCheck.findDifference();
        hasConverged = difference == null;
        if (!hasConverged && schedule.nowNs() > deadlineNs)
        {
            throw new InvariantViolation("Convergence", difference + ", " + CONVERGENCE_MAX_NS / MS +
                " ms after the last fault");
        }
        schedule.schedule(CHECK_NS, () -> awaitConvergence(deadlineNs));
    }

    /** Describes the state of the model, to explain a failure. */
    public String state()
    {
        return checker.state();
    }

    /** Returns a hash of the run, which is equal in every run of the same seed. */
    public long hash()
    {
        return checker.hash();
    }

    public SimulationCounters counters()
    {
        return counters;
    }

    public SimulationPlan plan()
    {
        return plan;
    }

    /** Returns the virtual time. */
    public long nowNs()
    {
        return schedule.nowNs();
    }
}
