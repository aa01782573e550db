package io.muster.game.host;

import io.muster.game.GameType;
import io.muster.game.dispatch.WorkerHandle;
import io.muster.game.dispatch.WorkerPool;
import io.muster.game.instance.MasterPublisher;
import io.muster.game.worker.WorkerChannel;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.ControlledMessageHandler;
import org.agrona.concurrent.ControlledMessageHandler.Action;
import org.agrona.concurrent.MessageHandler;
import org.agrona.concurrent.NanoClock;

import java.util.List;

/**
 * The duty cycle of the game agent. It alone communicates with the master and the session nodes, on behalf of the
 * workers.
 * <p>
 * While the link's window is full, the workers' commands stay in their ring buffers. Packets to players are dropped
 * when they cannot be sent at once: the worker retains outputs until they are acknowledged.
 */
public final class GameAgent implements Agent
{
    private static final int COMMAND_LIMIT = 64;
    private static final int PACKET_LIMIT = 256;

    final HostCounters counters;

    private final NanoClock clock;
    private final WorkerPool workers;
    private final WorkerWatchdog watchdog;
    private final AgentCommands commands;
    private final PacketRouter packets;
    private final PlayPort players;
    private final MasterPort master;
    private final ControlledMessageHandler toMaster = this::onCommand;
    private final MessageHandler toPlayers = this::onPacket;
    /** The worker whose commands are being read. */
    private WorkerHandle sender;

    /** @param types whose attributes and tags are declared to the master. */
    GameAgent(
        final NanoClock clock,
        final List<WorkerChannel> channels,
        final List<GameType> types,
        final GameSettings settings,
        final HostEnvironment environment,
        final HostCounters counters)
    {
        this.clock = clock;
        this.counters = counters;
        workers = new WorkerPool(channels);
        commands = new AgentCommands(new GameTypeDeclarations(types), settings.instancesMax);
        watchdog = new WorkerWatchdog(workers, commands, counters, environment.reports(), settings);
        packets = new PacketRouter(workers, counters);
        players = environment.players();
        master = environment.linkOf().apply(new EventRouter(workers, watchdog, players, commands, counters));
    }

    /** True while this node is registered at the master. Thread-safe. */
    public boolean isRegistered()
    {
        return counters.registered.get() != 0;
    }

    /** True while this node takes no new instances, so that it can stop. Thread-safe. */
    public boolean isDraining()
    {
        return counters.draining.get() != 0;
    }

    /** Communicates with the master first, because its events decide which worker receives players' packets. */
    @Override
    public int doWork()
    {
        final long nowNs = clock.nanoTime();
        watchdog.check(nowNs);
        return sendCommands() + workers.sendWaiting() + master.poll(nowNs) +
            players.poll(packets, PACKET_LIMIT) + sendPackets();
    }

    private int sendCommands()
    {
        if (!commands.send(master) || !commands.reportDrain(master, workers.instances()))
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
        return master.send(buffer, index, length) ? Action.CONTINUE : Action.ABORT;
    }

    private int sendPackets()
    {
        int sent = 0;
        for (int i = 0; i < workers.count(); i++)
        {
            sent += workers.at(i).channel.toPlayers().read(toPlayers, PACKET_LIMIT);
        }
        return sent;
    }

    private void onPacket(final int nodeId, final DirectBuffer buffer, final int index, final int length)
    {
        players.offer(nodeId, buffer, index, length);
    }

    @Override
    public void onClose()
    {
        master.close();
        players.close();
    }

    @Override
    public String roleName()
    {
        return "game-agent";
    }
}
