package io.muster.game.standby;

import io.muster.codecs.AssignStandbyDecoder;
import io.muster.codecs.BooleanType;
import io.muster.codecs.CommandsCountedDecoder;
import io.muster.codecs.DropInstanceDecoder;
import io.muster.codecs.DurableCountedDecoder;
import io.muster.codecs.KeepSeatsDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.SeatReason;
import io.muster.codecs.StandbyAckDecoder;
import io.muster.codecs.StandbyStepsDecoder;
import io.muster.codecs.StartStandbyDecoder;
import io.muster.codecs.TakeOverDecoder;
import io.muster.game.GameType;
import io.muster.game.instance.Instance;
import io.muster.game.instance.InstanceHost;
import io.muster.game.instance.InstanceRegistry;
import io.muster.game.saved.SaveClient;
import org.agrona.DirectBuffer;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.concurrent.ringbuffer.RingBuffer;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Predicate;

/** The primaries, standbys and saved games of one worker. It passes them the master's events and their packets. */
public final class Standbys
{
    /** The interval of heartbeats and timeouts. */
    public static final long POLL_NS = StepSender.INTERVAL_NS / 2;

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final StandbyStepsDecoder steps = new StandbyStepsDecoder();
    private final StandbyAckDecoder ack = new StandbyAckDecoder();
    private final Long2ObjectHashMap<Standby> standbys = new Long2ObjectHashMap<>();
    private final List<Primary> done = new ArrayList<>();
    private final StandbyContext context;
    private final Long2ObjectHashMap<Primary> primaries;
    private final DiskStandbys disks;
    private final ResumingGames resuming;
    private final InstanceRegistry instances;
    private final InstanceHost host;
    /** Null until the node stops. */
    private StoppingGames stopping;
    private long polledNs;

    /** @param toPeers the worker's ring of packets for other nodes. */
    public Standbys(
        final InstanceHost host, final InstanceRegistry instances, final RingBuffer toPeers, final Executor loader,
        final SaveClient saves)
    {
        this.host = host;
        this.instances = instances;
        context = new StandbyContext(host, instances, toPeers, loader, saves);
        primaries = context.primaries;
        disks = context.disks;
        resuming = new ResumingGames(context);
    }

    /** Lets pairs end sooner whose other node has a closed port. Called before the start. */
    public void watchPorts(final Predicate<String> isPortClosed)
    {
        context.isPortClosed = isPortClosed;
    }

    /** True for the packets between game nodes. */
    public static boolean isPacket(final int templateId)
    {
        return templateId == StandbyStepsDecoder.TEMPLATE_ID || templateId == StandbyAckDecoder.TEMPLATE_ID;
    }

    /** True if this worker is in no pair. */
    public boolean isEmpty()
    {
        return primaries.isEmpty() && standbys.isEmpty();
    }

    /** True unless a game type is durable, and the disk cannot be written. */
    public boolean mayStart(final GameType type)
    {
        return !disks.saves.channel.isFailing() || !isDurable(type);
    }

    public boolean isDurable(final GameType type)
    {
        return disks.saves.channel.isDurable(type);
    }

    /** Handles an instance that has started. If it asks for a standby, the master replies with AssignStandby. */
    public void onStarted(final Instance instance, final long nowNs)
    {
        disks.onStarted(instance);
        if (instances.wantsStandby(instance))
        {
            primaries.put(instance.id(), new Primary(instance, true, context, nowNs));
        }
    }

    public void on(final AssignStandbyDecoder event, final long nowNs)
    {
        final Primary known = primaries.get(event.instanceId());
        if (known != null && (known.isPaired() || event.nodeId() == 0))
        {
            runAlone(event.instanceId());
        }
        final Instance instance = instances.byId(event.instanceId());
        if (instance != null && event.nodeId() != 0)
        {
            primaries.computeIfAbsent(instance.id(), (final long id) -> new Primary(instance, false, context, nowNs))
                .pairWith(new Pair(event.instanceId(), event.epoch(), event.nodeId(), event.playEndpoint()), nowNs);
        }
    }

    /** Ends the pair of an instance whose standby can never take over, and sends all that the instance holds. */
    public void runAlone(final long instanceId)
    {
        final Primary primary = primaries.remove(instanceId);
        if (primary != null)
        {
            primary.runAlone();
            if (primary.replica.instance.isClosed() && instances.byId(instanceId) != null)
            {
                instances.remove(primary.replica.instance);
            }
        }
    }

    public void on(final StartStandbyDecoder event, final long nowNs)
    {
        final Pair pair = new Pair(event.instanceId(), event.epoch(), event.nodeId(), event.playEndpoint());
        standbys.put(pair.instanceId(), new Standby(pair, context, nowNs));
        host.counters().standbys.increment();
    }

    public void on(final CommandsCountedDecoder event)
    {
        final Standby standby = standbys.get(event.instanceId());
        if (standby != null)
        {
            standby.copy.onCounted(event.count());
        }
    }

    public void on(final DurableCountedDecoder event)
    {
        final DiskStandby disk = disks.settled(event.instanceId());
        if (disk != null)
        {
            disk.on(event);
        }
    }

    public void on(final KeepSeatsDecoder event)
    {
        if (copyOf(event.instanceId()) != null)
        {
            copyOf(event.instanceId()).on(event);
        }
    }

    private InstanceCopy copyOf(final long instanceId)
    {
        return standbys.containsKey(instanceId) ? standbys.get(instanceId).copy : resuming.copyOf(instanceId);
    }

    /** True if an instance is a saved game that has not resumed yet. */
    public boolean isResuming(final long instanceId)
    {
        return resuming.contains(instanceId);
    }

    /** A worker that was abandoned has lost its standbys. The instance then ends. */
    public void on(final TakeOverDecoder event, final long nowNs)
    {
        final Standby standby = removeStandby(event.instanceId());
        disks.switchTo(null, nowNs);
        if (standby != null)
        {
            host.counters().takeovers.increment();
            standby.takeOver(event.commandCount(), nowNs);
        }
        else if (!resuming.resume(event.instanceId(), event.commandCount(), nowNs))
        {
            host.master().instanceEnded(event.instanceId(), SeatReason.GAME_FAILED);
        }
    }

    public void on(final DropInstanceDecoder event, final long nowNs)
    {
        final Standby standby = removeStandby(event.instanceId());
        if (standby != null)
        {
            standby.copy.follower.drop();
            host.master().instanceRemoved(event.instanceId());
        }
        if (event.isPrimary() == BooleanType.TRUE)
        {
            resuming.discard(event.instanceId(), "its standby has taken over");
            drop(event.instanceId(), nowNs);
            host.master().instanceEnded(event.instanceId(), SeatReason.INSTANCE_ENDED);
        }
    }

    private Standby removeStandby(final long instanceId)
    {
        final Standby standby = standbys.remove(instanceId);
        host.counters().standbys.getAndAdd(standby == null ? 0 : -1);
        return standby;
    }

    /** Frees an instance whose standby may have taken over. A durable game that has ended outlasts its pair. */
    private void drop(final long instanceId, final long nowNs)
    {
        if (disks.of(instanceId) != null)
        {
            disks.forget(instanceId);
            disks.remove(instanceId);
        }
        final Instance instance = instances.byId(instanceId);
        if (instance != null)
        {
            context.leave(instance, nowNs);
        }
    }

    /**
     * Ends all pairs and saved games, since the node was declared down or stops without saving. A game whose standby is
     * ready is not terminated.
     *
     * @param keepsSaved true if the node stops. Then no game is terminated that the next start can resume.
     */
    public void dropAll(final boolean keepsSaved, final long nowNs)
    {
        resuming.dropAll(keepsSaved);
        for (final DiskStandby disk : keepsSaved ? disks.all() : List.<DiskStandby>of())
        {
            if (disk.isSaved() && instances.byId(disk.replica.instance.id()) != null)
            {
                context.leave(disk.replica.instance, nowNs);
            }
            else if (disk.isSaved())
            {
                disks.forget(disk.replica.instance.id());
            }
        }
        endPairs();
        List.copyOf(primaries.keySet()).forEach((instanceId) -> drop(instanceId, nowNs));
        disks.all().forEach(DiskStandby::end);
    }

    /** Drops the standbys of other nodes, and lets each primary run alone that cannot have been replaced. */
    private void endPairs()
    {
        List.copyOf(primaries.values()).stream().filter((primary) -> !primary.mayBeReplaced())
            .forEach((primary) -> runAlone(primary.replica.instance.id()));
        standbys.values().forEach((standby) -> standby.copy.follower.drop());
        host.counters().standbys.getAndAdd(-standbys.size());
        standbys.clear();
    }

    /** Takes the next step in saving all instances for a planned stop. Returns the work done. */
    public int pollStop(final long nowNs)
    {
        if (stopping == null)
        {
            resuming.dropAll(true);
            endPairs();
            stopping = new StoppingGames(context);
        }
        final int work = stopping.poll(nowNs);
        context.switchTo(null);
        return work + disks.poll(nowNs);
    }

    /** True from the first {@link #pollStop} on. */
    public boolean isStopping()
    {
        return stopping != null;
    }

    /** True while a stop has not begun to save, so that the outcome of a write still reaches the saved game. */
    public boolean awaitsOutcomes()
    {
        return stopping != null && stopping.isAwaitingOutcomes();
    }

    /** True while a stop waits for the players of games that are over. The worker has no other instances then. */
    public boolean isLingering()
    {
        return stopping != null && stopping.isLingering();
    }

    /** True if each instance is saved or has ended. */
    public boolean isStopped()
    {
        return stopping != null && stopping.isStopped();
    }

    /** Handles a StandbySteps or a StandbyAck. */
    public void onPacket(final DirectBuffer buffer, final int index, final long nowNs)
    {
        if (header.wrap(buffer, index).templateId() == StandbyStepsDecoder.TEMPLATE_ID)
        {
            final Standby standby = standbys.get(steps.wrapAndApplyHeader(buffer, index, header).instanceId());
            if (standby != null)
            {
                standby.on(steps, nowNs);
            }
            return;
        }
        final Primary primary = primaries.get(ack.wrapAndApplyHeader(buffer, index, header).instanceId());
        if (primary != null)
        {
            primary.on(ack, nowNs);
        }
    }

    /** Takes a packet of a session node if its instance has a standby or a saved game here. Returns true if so. */
    public boolean keepForTakeover(final long instanceId, final DirectBuffer packet, final int index, final int length)
    {
        final InstanceCopy copy = copyOf(instanceId);
        if (copy != null)
        {
            copy.keepForTakeover(packet, index, length);
        }
        return copy != null || !disks.saves.recovered.isEmpty();
    }

    /**
     * Ends a duty cycle: sends the steps of the last primary, and handles the timers. A node that was paused has
     * not listened, so that time is no silence of its peers.
     *
     * @return the work done.
     */
    public int poll(final long nowNs)
    {
        context.switchTo(null);
        final int work = disks.poll(nowNs);
        pollPairs(nowNs);
        disks.switchTo(null, nowNs);
        return work + (resuming.isEmpty() ? 0 : resuming.poll(nowNs));
    }

    private void pollPairs(final long nowNs)
    {
        if (nowNs - polledNs < POLL_NS && polledNs != 0)
        {
            return;
        }
        final long pausedNs = Math.max(0, nowNs - polledNs - 2 * POLL_NS);
        polledNs = nowNs;
        for (final Standby standby : standbys.values())
        {
            standby.poll(nowNs, pausedNs);
        }
        for (final Primary primary : primaries.values())
        {
            primary.poll(nowNs, pausedNs);
            if (primary.isDone())
            {
                done.add(primary);
            }
        }
        while (!done.isEmpty())
        {
            runAlone(done.remove(done.size() - 1).replica.instance.id());
        }
    }

    /** Returns the time until {@link #poll} has work. */
    public long untilPollNs(final long nowNs)
    {
        return !resuming.isEmpty() ? resuming.untilPollNs() : isEmpty() ? Long.MAX_VALUE : polledNs + POLL_NS - nowNs;
    }
}
