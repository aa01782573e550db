package io.muster.failover.simulation.runtime;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** The simulated network: datagrams that may be lost, duplicated or reordered, ordered streams, and partitions. */
public final class SimulatedNetwork
{
    private static final long ADDRESSES = 1_000;

    private final SimulationScheduler schedule;
    private final SeededRandom random;
    private final SimulationCounters counters;
    private final Set<Long> blocked = new HashSet<>();
    private final Map<Long, Long> streamNs = new HashMap<>();
    private NetworkConditions conditions;

    public SimulatedNetwork(final SimulationScheduler schedule, final SeededRandom random,
        final SimulationCounters counters, final NetworkConditions conditions)
    {
        this.schedule = schedule;
        this.random = random;
        this.counters = counters;
        this.conditions = conditions;
    }

    public void conditions(final NetworkConditions next)
    {
        conditions = next;
    }

    /** Blocks all messages from one address to another. */
    public void disconnect(final int from, final int to)
    {
        blocked.add(link(from, to));
    }

    public void reconnect(final int from, final int to)
    {
        blocked.remove(link(from, to));
    }

    public void reconnectAll()
    {
        blocked.clear();
    }

    public boolean isDisconnected(final int from, final int to)
    {
        return !blocked.isEmpty() && blocked.contains(link(from, to));
    }

    /** Sends a message that may be lost, duplicated, or overtaken by later ones. */
    public void sendDatagram(final int from, final SimulatedProcess to, final Runnable message)
    {
        if (isDisconnected(from, to.address()))
        {
            counters.count(SimulatedFault.CUT_OFF);
        }
        else if (random.perMille(conditions.lossPerMille()))
        {
            counters.count(SimulatedFault.LOST);
        }
        else
        {
            arrive(from, to, message);
            if (random.perMille(conditions.duplicatePerMille()))
            {
                counters.count(SimulatedFault.DOUBLED);
                arrive(from, to, message);
            }
        }
    }

    private void arrive(final int from, final SimulatedProcess to, final Runnable message)
    {
        if (!random.perMille(conditions.latePerMille()))
        {
            arriveInOrder(from, to, message);
            return;
        }
        counters.count(SimulatedFault.LATE);
        deliver(random.between(conditions.lateMaxNs() / 4, conditions.lateMaxNs()), to, message);
    }

    private void arriveInOrder(final int from, final SimulatedProcess to, final Runnable message)
    {
        final long nowNs = schedule.nowNs();
        final long link = link(from, to.address());
        final long earliestNs = nowNs + random.between(conditions.delayNs() / 4, conditions.delayNs());
        final long arrivesNs = Math.max(earliestNs, streamNs.getOrDefault(link, 0L) + 1);
        streamNs.put(link, arrivesNs);
        deliver(arrivesNs - nowNs, to, message);
    }

    private void deliver(final long delayNs, final SimulatedProcess to, final Runnable message)
    {
        schedule.schedule(delayNs, () ->
        {
            counters.event();
            to.deliver(message);
        });
    }

    /** Sends a message in order; it is lost only if the link is blocked. */
    public void sendStream(final int from, final SimulatedProcess to, final Runnable message)
    {
        if (isDisconnected(from, to.address()))
        {
            counters.count(SimulatedFault.CUT_OFF);
            return;
        }
        arriveInOrder(from, to, message);
    }

    /** Sends a packet of a game. The transport keeps the order: a late or resent packet delays the next ones. */
    public void packet(final int from, final SimulatedProcess to, final Runnable message)
    {
        if (random.perMille(conditions.lossPerMille() + conditions.latePerMille()))
        {
            counters.count(SimulatedFault.LATE);
            delay(from, to.address(), random.between(conditions.lateMaxNs() / 4, conditions.lateMaxNs()));
        }
        sendStream(from, to, message);
    }

    /** Delays the next message from one address to another, and those after it. */
    public void delay(final int from, final int to, final long forNs)
    {
        streamNs.merge(link(from, to), schedule.nowNs() + forNs, Math::max);
    }

    private static long link(final int from, final int to)
    {
        return from * ADDRESSES + to;
    }
}
