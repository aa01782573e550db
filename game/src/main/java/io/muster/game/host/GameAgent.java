package io.muster.game.host;

import io.muster.game.GameType;
import io.muster.game.call.ServiceHost;
import io.muster.game.dispatch.WorkerHandle;
import io.muster.game.dispatch.WorkerPool;
import io.muster.game.engine.EngineLink;
import io.muster.game.guard.StepLimits;
import io.muster.game.instance.MasterPublisher;
import io.muster.game.saved.SaveChannel;
import io.muster.game.store.StoreChannel;
import io.muster.game.stream.EventSender;
import io.muster.game.version.VersionReports;
import io.muster.game.worker.WorkerChannel;
import io.muster.node.play.LongPackets;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.ControlledMessageHandler;
import org.agrona.concurrent.ControlledMessageHandler.Action;
import org.agrona.concurrent.MessageHandler;
import org.agrona.concurrent.NanoClock;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The duty cycle of the game agent. It alone communicates with the master and the session nodes, on behalf of the
 * workers.
 * <p>
 * While the link's window is full, the workers' commands stay in their ring buffers. Their packets wait in the
 * {@link PacketBacklogs} while a receiver is behind.
 */
public final class GameAgent implements Agent
{
    private static final int COMMAND_LIMIT = 64;
    private static final int PACKET_LIMIT = 256;
    /** More than a session agent on the same thread forwards in a cycle, or its packets would pile up. */
    private static final int RECEIVED_LIMIT = 1_024;
    /** The time that a drain waits for the spool after the last instance has ended. */
    private static final long SPOOL_WAIT_NS = TimeUnit.SECONDS.toNanos(30);

    public final EngineLink engines;

    final HostCounters counters;
    final NodeResume resume;
    final NodeStop stop;
    final ServiceHost services;
    final CommandBarrier results;
    final PacketBacklogs backlogs;

    private final NanoClock clock;
    private final WorkerPool workers;
    private final WorkerWatchdog watchdog;
    private final BlockedSteps blockedSteps;
    private final AgentCommands commands;
    private final PacketRouter packets;
    private final LongPackets longPackets;
    private final MessageHandler toWorld;
    private final InputDeferral deferral;
    private final PlayPort players;
    private final MasterPort master;
    private final StoreChannel store;
    private final SaveChannel saves;
    private final EventSender events;
    private final ControlledMessageHandler toMaster = this::onCommand;
    private final MessageHandler toPlayers = this::onPacket;
    private final ControlledMessageHandler fromWorker = this::onWorkerPacket;
    /** The instance whose game ends the node, until the master is told. */
    private final AtomicLong fatalInstanceId = new AtomicLong();
    /** The worker whose commands are being read. */
    private WorkerHandle sender;
    private long spoolWaitEndNs;
    private volatile boolean isStopping;

    /** @param types whose attributes and tags are declared to the master. */
    GameAgent(
        final int nodeId,
        final NanoClock clock,
        final List<WorkerChannel> channels,
        final List<GameType> types,
        final GameSettings settings,
        final HostEnvironment environment,
        final HostCounters counters,
        final StepLimits stepLimits,
        final VersionReports versions,
        final ServiceHost services)
    {
        this.services = services;
        this.clock = clock;
        this.counters = counters;
        workers = new WorkerPool(channels);
        commands = new AgentCommands(
            types, settings, new CrashSender(environment.reports()::nextCrash), versions, environment.engines());
        engines = environment.engines().link;
        results = new CommandBarrier(workers, engines);
        watchdog = new WorkerWatchdog(workers, commands, counters, environment, settings);
        blockedSteps = new BlockedSteps(workers, commands, settings.limits.standbyTimeoutNs());
        store = environment.store();
        events = environment.events();
        longPackets = new LongPackets(nodeId, toPlayers);
        toWorld = longPackets::send;
        packets = new PacketRouter(workers, store, events, services, engines, longPackets,
            new RegionProbes(environment.players(), nodeId), counters);
        deferral = new InputDeferral(channels.stream().map(WorkerChannel::progress).toList(), clock.nanoTime());
        players = environment.players();
        backlogs = new PacketBacklogs(players, clock);
        saves = environment.saves();
        resume = new NodeResume(workers, environment);
        stop = new NodeStop(workers, saves);
        master = environment.linkOf()
            .apply(new EventRouter(this, workers, watchdog, environment, commands, stepLimits));
    }

    /** True while this node is registered at the master. Thread-safe. */
    public boolean isRegistered()
    {
        return counters.registered.get() != 0;
    }

    /** True unless the type is a sample that is off. Thread-safe. */
    boolean runs(final GameType type)
    {
        return commands.samples.runs(type);
    }

    VersionReports versions()
    {
        return commands.versions;
    }

    /** True while this node takes no new instances, so that it can stop. Thread-safe. */
    public boolean isDraining()
    {
        return counters.draining.get() != 0;
    }

    void onRegistered()
    {
        resume.onRegistered(master);
    }

    /** True if this node is registered at a master that would keep its saved games. Thread-safe. */
    boolean maySaveGames()
    {
        return isRegistered() && resume.hasSavedGames();
    }

    /** Begins to save all games for a planned stop. {@link #beginStop} follows when they are saved. Thread-safe. */
    public void saveGames()
    {
        stop.request();
    }

    /** True if {@link #saveGames} has done all that it can. Thread-safe. */
    public boolean areGamesSaved()
    {
        return stop.isStopped();
    }

    /**
     * Prepares for the stop of the workers, after which this agent still carries the last writes. Games that end now
     * report nothing to the master, which ends their instances when the node deregisters. Thread-safe.
     */
    public void beginStop()
    {
        isStopping = true;
    }

    /** Ends an instance whose game ends the node, before its standby can repeat that step. Thread-safe. */
    void endFatal(final long instanceId)
    {
        fatalInstanceId.set(instanceId);
    }

    /** Returns the time for which packets may wait in their socket. Called by this agent's thread. */
    long deferNs()
    {
        return deferral.deferNs(packets.packets(), clock.nanoTime());
    }

    /** Communicates with the master first, because its events decide which worker receives players' packets. */
    @Override
    public int doWork()
    {
        final long nowNs = clock.nanoTime();
        queueFatal();
        if (isStopping || stop.isStopped())
        {
            commands.acceptInstances(false);
            commands.send(master);
            return master.poll(nowNs) + players.poll(packets, RECEIVED_LIMIT) + sendToWorld(nowNs);
        }
        counters.masterLate.setRelease(master.isLate(nowNs) ? 1 : 0);
        watchdog.check(nowNs);
        blockedSteps.check(nowNs);
        commands.versions.poll(nowNs);
        longPackets.poll(nowNs);
        results.poll(master);
        return services.poll(nowNs, toWorld) + sendCommands(nowNs) + workers.sendWaiting() + master.poll(nowNs) +
            players.poll(packets, RECEIVED_LIMIT) + sendPackets(nowNs) + sendToWorld(nowNs) +
            (stop.hasBegun() ? 0 : resume.poll(master, nowNs)) +
            stop.poll(master, maySaveGames(), nowNs);
    }

    private void queueFatal()
    {
        if (fatalInstanceId.get() != 0)
        {
            commands.endInstance(fatalInstanceId.getAndSet(0));
        }
    }

    private int sendToWorld(final long nowNs)
    {
        return store.sendPackets(toPlayers) + events.poll(nowNs, toPlayers) + engines.poll(nowNs, toWorld);
    }

    private int sendCommands(final long nowNs)
    {
        if (!stop.takesCommands() && (!commands.send(master) || !commands.reportDrain(master, leftToDrain(nowNs))))
        {
            return 0;
        }
        int sent = 0;
        for (int i = 0; i < workers.count(); i++)
        {
            sender = workers.at(i);
            sent += sender.channel.commands().controlledRead(toMaster, COMMAND_LIMIT);
        }
        return sent;
    }

    /** Returns the number of instances. Then waiting writes and events count as one instance, for a bounded time. */
    private int leftToDrain(final long nowNs)
    {
        if (workers.instances() > 0 || !isDraining())
        {
            spoolWaitEndNs = nowNs + SPOOL_WAIT_NS;
            return workers.instances();
        }
        return store.isSettled() && events.isSettled() && engines.isSettled() || nowNs - spoolWaitEndNs >= 0 ? 0 : 1;
    }

    private Action onCommand(
        final int typeId, final MutableDirectBuffer buffer, final int index, final int length)
    {
        if (typeId == MasterPublisher.INSTANCE_REMOVED)
        {
            workers.unassign(sender, buffer.getLong(index));
            return Action.CONTINUE;
        }
        if (typeId != sender.incarnation())
        {
            counters.commandsStale.increment();
            return Action.CONTINUE;
        }
        if (stop.takesCommands())
        {
            stop.send(master, buffer, index, length);
            return Action.CONTINUE;
        }
        return master.send(buffer, index, length) ? Action.CONTINUE : Action.ABORT;
    }

    private int sendPackets(final long nowNs)
    {
        int sent = backlogs.poll(nowNs);
        for (int i = 0; i < workers.count(); i++)
        {
            sent += workers.at(i).channel.toPlayers().controlledRead(fromWorker, PACKET_LIMIT);
        }
        return sent;
    }

    private Action onWorkerPacket(final int nodeId, final DirectBuffer buffer, final int index, final int length)
    {
        return backlogs.send(nodeId, buffer, index, length) ? Action.CONTINUE : Action.ABORT;
    }

    private void onPacket(final int nodeId, final DirectBuffer buffer, final int index, final int length)
    {
        players.offer(nodeId, buffer, index, length);
    }

    @Override
    public void onClose()
    {
        queueFatal();
        commands.sendLast(master);
        if (saves.hasGames())
        {
            master.protocol().stayRegistered();
        }
        master.close();
        players.close();
    }

    @Override
    public String roleName()
    {
        return "game-agent";
    }
}
