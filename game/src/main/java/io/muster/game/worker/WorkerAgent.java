package io.muster.game.worker;

import io.muster.game.instance.InstanceHost;
import io.muster.game.instance.InstanceRegistry;
import io.muster.game.instance.MasterPublisher;
import io.muster.game.instance.PlayPublisher;
import io.muster.game.instance.RoomWait;
import io.muster.game.instance.TickWheel;
import io.muster.game.instance.TickWheels;
import io.muster.game.output.BufferPool;
import io.muster.game.progress.SlowestInstances;
import io.muster.game.progress.WorkerProgress;
import io.muster.game.standby.Standbys;
import io.muster.game.store.StoreClient;
import io.muster.game.stream.EventRecorder;
import io.muster.game.version.VersionLibrary;
import io.muster.node.play.LocalPeers;
import io.muster.node.play.TickPace;
import io.muster.node.status.Counters;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.NanoClock;

import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/**
 * The duty cycle of a worker: it polls the master's events and the players' packets, and runs the ticks that are due.
 * <p>
 * Only this agent's thread uses the worker's instances.
 */
public final class WorkerAgent implements Agent
{
    private static final long WINDOW_NS = TimeUnit.SECONDS.toNanos(5);
    /** Sleep while the worker waits for another thread. Also the least time between two wake-ups for ticks. */
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(1);

    /** The ticks of workers and of the nodes of a machine begin so many thousandths of an interval apart. */
    private static final int WORKER_PHASE = 300;
    private static final int NODE_PHASE = 135;

    private final int index;
    private final NanoClock clock;
    private final WorkerChannel channel;
    private final StoreClient store;
    private final EventRecorder events;
    private final WorkerProgress progress;
    private final MasterPublisher toMaster;
    private final PlayPublisher toPlayers;
    private final BufferPool buffers;
    private final TickWheels wheels;
    private final InstanceRegistry instances;
    private final MasterAdapter fromMaster;
    private final PlayAdapter fromPlayers;
    private final Standbys standbys;
    private final TickLateness tickLateness;
    private final SlowestInstances slowest = new SlowestInstances();
    private long windowEndNs;
    private long tickedNs;
    private long publishedBytes;
    private TickPace pace = new TickPace();
    /** The time of the next tick. Other threads read it. */
    private volatile long dueNs;

    /**
     * @param host   the context of all its instances, connected to the same channel.
     * @param loader loads games.
     * @param secrets draws the keys of the random numbers of instances.
     */
    public WorkerAgent(
        final int index,
        final int nodeId,
        final NanoClock clock,
        final WorkerChannel channel,
        final VersionLibrary library,
        final InstanceHost host,
        final Executor loader,
        final RandomGenerator secrets,
        final Counters counters)
    {
        this.index = index;
        this.clock = clock;
        this.channel = channel;
        store = host.store();
        events = host.events();
        progress = channel.progress();
        toMaster = host.master();
        toPlayers = host.players();
        buffers = host.pool();
        wheels = new TickWheels(index * WORKER_PHASE + nodeId * NODE_PHASE, library, clock, host.counters(), progress);
        instances = new InstanceRegistry(wheels, host, progress);
        standbys = new Standbys(host, instances, channel.toPlayers(), loader, channel.saves());
        final long nowNs = clock.nanoTime();
        tickLateness = new TickLateness(counters, index, nowNs);
        fromMaster = new MasterAdapter(
            channel.events(), instances, host,
            new InstanceStarter(instances, host, loader, secrets, standbys, tickLateness), standbys);
        fromPlayers = new PlayAdapter(channel.fromPlayers(), instances, standbys, host.players());
        windowEndNs = nowNs + WINDOW_NS;
        tickedNs = nowNs - POLL_NS;
    }

    /** Keeps step with a session node in this process, and names that node to players. Called before the start. */
    public void join(final LocalPeers local)
    {
        toPlayers.nameFrontNode(local::sessionNodeId);
        instances.sockets.join(local);
        toPlayers.writeTo(instances.sockets);
        pace = local.pace;
        pace.addWorker(() -> dueNs);
    }

    /** Lets this worker wait for the game agent, which must run on another thread. Called before the start. */
    public void waitForAgentWith(final Runnable yieldToAgent)
    {
        toPlayers.waitWith(new RoomWait(clock, yieldToAgent));
    }

    /** As {@link Standbys#watchPorts}. */
    public void watchPorts(final Predicate<String> isPortClosed)
    {
        standbys.watchPorts(isPortClosed);
    }

    /** Returns the instances whose ticks took the most time. Any thread may read them. */
    public SlowestInstances slowest()
    {
        return slowest;
    }

    /** Returns the instance that the worker has called last in its present cycle, or 0. Any thread may read it. */
    public long calledInstanceId()
    {
        return progress.instanceId();
    }

    /** Returns how long the worker may sleep without a message. Called by its own thread. */
    public long timerNs()
    {
        final long nowNs = clock.nanoTime();
        final long untilTickNs = pace.waitNs(planTick(nowNs));
        if (fromMaster.isLoading() || toMaster.isWaiting() || hasUrgent() || pace.holdsTicks())
        {
            return POLL_NS;
        }

        final long untilWorkNs =
            Math.min(Math.min(untilTickNs, standbys.untilPollNs(nowNs)), instances.sockets.untilReadNs(dueNs, nowNs));
        return Math.max(untilWorkNs, tickedNs + POLL_NS - nowNs);
    }

    /**
     * Publishes the time of the next tick, for which the game agent must have read the inputs. Returns the wait. The
     * outputs of a pair wait for its packets, so those must always be read at once.
     */
    private long planTick(final long nowNs)
    {
        long untilNs = Long.MAX_VALUE;
        for (int i = 0; i < wheels.all.size(); i++)
        {
            final TickWheel wheel = wheels.all.get(i);
            untilNs = Math.min(untilNs, wheel.untilNextTickNs(nowNs));
        }
        dueNs = nowNs + Math.min(untilNs, WINDOW_NS);
        progress.planTick(standbys.isEmpty() ? dueNs : nowNs + Math.min(untilNs, 0));
        return untilNs;
    }

    /** True if the worker must be woken. An input is no reason: it counts at the next tick. Any thread may call it. */
    public boolean hasUrgent()
    {
        return channel.hasUrgent() || (store.hasReply() || pace.isRouted(dueNs)) && !channel.saves().isStopped;
    }

    /**
     * First sends queued commands to the master. While some remain, instances do not run, so that they cause no more.
     * Events come next, because they create and remove instances and seats. Inputs precede their tick.
     */
    @Override
    public int doWork()
    {
        final long nowNs = clock.nanoTime();
        progress.startCycle();
        toPlayers.beginCycle();
        final int work = !toMaster.sendWaiting() ? 0 :
            channel.saves().isStopDue && (standbys.isStopping() || channel.events().size() == 0) ? stop(nowNs) :
            fromMaster.poll(nowNs) + play(nowNs);
        instances.sockets.flush();
        progress.endCycle();
        return work;
    }

    private int stop(final long nowNs)
    {
        final int work = fromMaster.pollOutcomes(nowNs) + (standbys.isLingering() ? play(nowNs) : 0) +
            standbys.pollStop(nowNs);
        channel.saves().isStopped = standbys.isStopped() && !toMaster.isWaiting();
        return work;
    }

    /** Asks which ticks may run before it reads their inputs, so that no input is missed. */
    private int play(final long nowNs)
    {
        final long clearedNs = pace.clearedNs(nowNs);
        final int packets = fromPlayers.poll(nowNs);
        final int ticks = tick(nowNs, clearedNs);
        if (!instances.sockets.isBorrowing())
        {
            return packets + ticks;
        }
        // Work wakes the other threads of the process. Ticks that have used only borrowed sockets leave them nothing.
        final long earlierBytes = publishedBytes;
        publishedBytes = channel.toPlayers().producerPosition() + channel.commands().producerPosition();
        final boolean hasMore = ticks > 0 && (clearedNs - dueNs >= 0 || events.hasManyWaiting());
        return packets + (hasMore || publishedBytes != earlierBytes ? 1 : 0);
    }

    private int tick(final long nowNs, final long clearedNs)
    {
        final boolean isHeld = pace.holdsTicks();
        int ticked = 0;
        for (int i = 0; i < wheels.all.size() && !isHeld; i++)
        {
            final TickWheel wheel = wheels.all.get(i);
            final int now = wheel.tickDueSlot(nowNs, clearedNs, instances);
            if (now > 0)
            {
                tickLateness.record(now, wheel.lateNs());
                ticked += now;
                tickedNs = nowNs;
            }
        }
        if (ticked > 0)
        {
            planTick(nowNs);
        }
        instances.sockets.readBetweenTicks(dueNs, nowNs);
        final int work = ticked + standbys.poll(nowNs);
        tickLateness.publish(nowNs);
        wheels.prune();
        if (nowNs - windowEndNs >= 0)
        {
            windowEndNs = nowNs + WINDOW_NS;
            publishSlowest();
            buffers.trim();
        }
        return work;
    }

    private void publishSlowest()
    {
        for (int i = 0; i < wheels.all.size(); i++)
        {
            final TickWheel wheel = wheels.all.get(i);
            wheel.endWindow(slowest);
        }
        slowest.publish();
    }

    @Override
    public void onClose()
    {
        fromMaster.stopAll(true);
    }

    @Override
    public String roleName()
    {
        return "game-worker-" + index;
    }
}
