package io.muster.failover.simulation;

import io.muster.failover.simulation.fault.FaultInjector;
import io.muster.failover.simulation.fault.SimulationPlan;
import io.muster.failover.simulation.fault.SimulationShape;
import io.muster.failover.simulation.fault.UpgradeScenario;
import io.muster.failover.simulation.invariant.Invariant;
import io.muster.failover.simulation.node.SimulatedGameNode;
import io.muster.failover.simulation.runtime.InvariantViolation;
import io.muster.failover.simulation.runtime.SeededRandom;
import io.muster.failover.simulation.runtime.SimulationCounters;
import io.muster.failover.simulation.runtime.SimulationScheduler;
import io.muster.failover.simulation.world.SimulatedFeature;
import io.muster.failover.simulation.world.SimulatedWorld;

import java.util.List;

/** The run of one seed: it draws a world and a plan, executes the plan, heals the world and checks what must follow. */
public final class Simulation
{
    private static final long MS = SimulatedWorld.MS;
    /** All seated players reconnect this long before the end, while packets are late. */
    private static final long LAST_RECONNECT_NS = 20 * MS;
    private static final long LATE_NS = 150 * MS;

    private final SimulationFocus focus;
    private final long seed;
    private final SimulationPlan plan;
    private final List<SimulatedFeature> features;
    private final SimulatedWorld world;
    private final SimulationScheduler schedule;
    private final FaultInjector faults;

    private boolean isHealed;

    private Simulation(final SimulationFocus focus, final long seed, final SimulationPlan givenPlan, final int steps)
    {
        this.focus = focus;
        this.seed = seed;
        final SeededRandom random = new SeededRandom(seed);
        final SeededRandom shapeRandom = random.split();
        final SimulationShape shape = focus.drawShape(shapeRandom);
        features = focus.drawFeatures(shape, shapeRandom);
        final SeededRandom planRandom = random.split();
        plan = givenPlan != null ? givenPlan :
            SimulationPlan.draw(planRandom, steps, shape.players(), shape.actNs(), shape.faultNs());
        world = new SimulatedWorld(shape, random, features);
        world.nodes().stream().filter((node) -> (seed + node.nodeId()) % 3 != 0)
            .filter(SimulatedGameNode.class::isInstance).forEach((node) -> ((SimulatedGameNode)node).makeDurable());
        schedule = world.schedule();
        faults = new FaultInjector(schedule, world.cluster(), world.nodes(), world.counters());
    }

    /** Creates the simulation of a seed. @param steps steps of players. */
    public static Simulation of(final long seed, final int steps)
    {
        return of(SimulationFocus.ALL, seed, steps);
    }

    /** Creates the simulation of a seed with a focus. @param steps steps of players. */
    public static Simulation of(final SimulationFocus focus, final long seed, final int steps)
    {
        return new Simulation(focus, seed, null, steps);
    }

    /** Creates the simulation of a seed that also checks another invariant. */
    public static Simulation of(final long seed, final int steps, final Invariant invariant)
    {
        return of(SimulationFocus.ALL, seed, steps, invariant);
    }

    /** Creates the simulation of a seed with a focus that also checks another invariant. */
    public static Simulation of(
        final SimulationFocus focus, final long seed, final int steps, final Invariant invariant)
    {
        final Simulation simulation = of(focus, seed, steps);
        simulation.world.checker().add(invariant);

        return simulation;
    }

    /** Creates the simulation of a seed with another plan than its own. */
    public static Simulation of(final SimulationFocus focus, final long seed, final SimulationPlan plan)
    {
        return new Simulation(focus, seed, plan, 0);
    }

    /** Lets this build's nodes and players run at an earlier feature level, as during an upgrade. */
    public Simulation atLevel(final int level)
    {
        world.cluster().beginAt(level);
        return this;
    }

    /**
     * Runs the simulation to its end.
     *
     * @throws InvariantViolation if an invariant does not hold.
     */
    public void run()
    {
        final UpgradeScenario upgrade = new UpgradeScenario(schedule, world.cluster(), world.nodes());
        if (upgrade.isFor(seed))
        {
            upgrade.beginWithRelease();
            upgrade.start(plan.endNs());
        }
        world.start();
        features.forEach(SimulatedFeature::start);
        scheduleFrom(0);
        schedule.schedule(plan.endNs() - LAST_RECONNECT_NS, this::reconnectAll);
        schedule.schedule(plan.endNs(), this::heal);
        while (!isHealed)
        {
            schedule.runNext();
        }

        world.awaitConvergence();
        for (final SimulatedFeature feature : features)
        {
            feature.settle();
            world.awaitConvergence();
        }
    }

    List<SimulatedFeature> features()
    {
        return features;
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
            world.counters().event();
            world.players().act(step.who(), step.roll());
        }
        else
        {
            faults.inject(step);
        }
    }

    /** Reconnects all players while packets of one session node are late: these must not undo newer changes. */
    private void reconnectAll()
    {
        final int late = world.nodes().get(0).address();
        world.nodes().forEach((node) -> world.cluster().network().delay(late, node.address(), LATE_NS));
        world.players().reconnectAll();
    }

    private void heal()
    {
        isHealed = true;
        world.calm();
        faults.heal();
        world.players().quitSome();
    }

    /** Describes the state of the model, to explain a failure. */
    public String state()
    {
        return world.checker().state();
    }

    /** Returns a hash of the log and of all frames to players, which is equal in every run of the same seed. */
    public long hash()
    {
        return world.checker().hash() ^ world.players().hash();
    }

    public SimulationCounters counters()
    {
        return world.counters();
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

    SimulationFocus focus()
    {
        return focus;
    }

    SimulatedWorld world()
    {
        return world;
    }
}
