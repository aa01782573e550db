package io.muster.game.standby;

import io.muster.codecs.AssignStandbyDecoder;
import io.muster.codecs.BooleanType;
import io.muster.codecs.CommandsCountedDecoder;
import io.muster.codecs.DropInstanceDecoder;
import io.muster.codecs.KeepSeatsDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.SeatReason;
import io.muster.codecs.StandbyAckDecoder;
import io.muster.codecs.StandbyStepsDecoder;
import io.muster.codecs.StartStandbyDecoder;
import io.muster.codecs.TakeOverDecoder;
import io.muster.game.instance.Instance;
import io.muster.game.instance.InstanceHost;
import io.muster.game.instance.InstanceRegistry;
import org.agrona.DirectBuffer;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.concurrent.ringbuffer.RingBuffer;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;

/** The primaries and the standbys of one worker. It passes them the master's events and the packets of their peers. */
public final class Standbys
{
    /** The interval of heartbeats and timeouts. */
    public static final long POLL_NS = StepSender.INTERVAL_NS / 2;

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final StandbyStepsDecoder steps = new StandbyStepsDecoder();
    private final StandbyAckDecoder ack = new StandbyAckDecoder();
    private final Long2ObjectHashMap<Primary> primaries = new Long2ObjectHashMap<>();
    private final Long2ObjectHashMap<Standby> standbys = new Long2ObjectHashMap<>();
    private final List<Primary> done = new ArrayList<>();
    private final StandbyContext context;
    private final InstanceRegistry instances;
    private final InstanceHost host;
    private long polledNs;

    /** @param toPeers the worker's ring of packets for other nodes. */
    public Standbys(
        final InstanceHost host, final InstanceRegistry instances, final RingBuffer toPeers, final Executor loader)
    {
        this.host = host;
        this.instances = instances;
        context = new StandbyContext(host, instances, toPeers, loader);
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

    /** Handles an instance that has started and asks for a standby. The master replies with AssignStandby. */
    public void onStarted(final Instance instance, final long nowNs)
    {
        primaries.put(instance.id(), new Primary(instance, true, context, nowNs));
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
                .pairWith(new Pair(event.instanceId(), event.epoch(), event.nodeId()), nowNs);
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
        final Pair pair = new Pair(event.instanceId(), event.epoch(), event.nodeId());
        standbys.put(pair.instanceId(), new Standby(pair, context, nowNs));
        host.counters().standbys.increment();
    }

    public void on(final CommandsCountedDecoder event)
    {
        final Standby standby = standbys.get(event.instanceId());
        if (standby != null)
        {
            standby.onCounted(event.count());
        }
    }

    public void on(final KeepSeatsDecoder event)
    {
        final Standby standby = standbys.get(event.instanceId());
        if (standby != null)
        {
            standby.on(event);
        }
    }

    /** A worker that was abandoned has lost its standbys. The instance then ends. */
    public void on(final TakeOverDecoder event, final long nowNs)
    {
        final Standby standby = removeStandby(event.instanceId());
        if (standby == null)
        {
            host.master().instanceEnded(event.instanceId(), SeatReason.GAME_FAILED);
            return;
        }
        host.counters().takeovers.increment();
        final Instance instance = standby.takeOver(event.commandCount(), nowNs);
        if (instance.isClosed())
        {
            instances.remove(instance);
        }
    }

    public void on(final DropInstanceDecoder event, final long nowNs)
    {
        final Standby standby = removeStandby(event.instanceId());
        if (standby != null)
        {
            standby.drop();
            host.master().instanceRemoved(event.instanceId());
        }
        if (event.isPrimary() == BooleanType.TRUE)
        {
            drop(primaries.remove(event.instanceId()), nowNs);
            host.master().instanceEnded(event.instanceId(), SeatReason.INSTANCE_ENDED);
        }
    }

    private Standby removeStandby(final long instanceId)
    {
        final Standby standby = standbys.remove(instanceId);
        host.counters().standbys.getAndAdd(standby == null ? 0 : -1);
        return standby;
    }

    private void drop(final Primary primary, final long nowNs)
    {
        if (primary != null)
        {
            primary.drop(nowNs);
            instances.remove(primary.replica.instance, RefusalCode.NONE);
        }
    }

    /** Ends all pairs, since the node stops or was declared down. A game whose standby is ready is not terminated. */
    public void dropAll(final long nowNs)
    {
        for (final Primary primary : List.copyOf(primaries.values()))
        {
            if (primary.mayBeReplaced())
            {
                drop(primaries.remove(primary.replica.instance.id()), nowNs);
            }
            else
            {
                runAlone(primary.replica.instance.id());
            }
        }
        standbys.values().forEach(Standby::drop);
        host.counters().standbys.getAndAdd(-standbys.size());
        standbys.clear();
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

    /** Takes a packet of a session node if its instance has a standby here. Returns true if so. */
    public boolean keepForTakeover(final long instanceId, final DirectBuffer packet, final int index, final int length)
    {
        final Standby standby = standbys.get(instanceId);
        if (standby != null)
        {
            standby.keepForTakeover(packet, index, length);
        }
        return standby != null;
    }

    /**
     * Ends a duty cycle: sends the steps of the last primary, and handles the timers. A node that was paused has
     * not listened, so that time is no silence of its peers.
     */
    public void poll(final long nowNs)
    {
        context.switchTo(null);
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
        return isEmpty() ? Long.MAX_VALUE : polledNs + POLL_NS - nowNs;
    }
}
