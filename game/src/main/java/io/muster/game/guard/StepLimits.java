package io.muster.game.guard;

import io.muster.game.Player;
import org.agrona.concurrent.NanoClock;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * The budgets of the steps on one node, and the stops that lower them. Thread-safe.
 * <p>
 * A player that has found an endless loop can repeat it in new rooms, and each step holds up a worker. So the node
 * refuses that player. Since a visitor may return with another name, each stop also halves the budget of the method.
 */
public final class StepLimits implements StepBudget
{
    /** The time after which a node forgets the stops of a player or a method, unless there are new stops. */
    static final long FORGET_NS = TimeUnit.MINUTES.toNanos(10);
    /** Below the timeout of standbys, so that the other games of the worker stay where they are. */
    static final long LEAST_NS = TimeUnit.MILLISECONDS.toNanos(200);

    /** One stop may be an accident. */
    private static final int PLAYER_STOPS_MAX = 2;
    /** Beyond it, the oldest stops are forgotten. */
    private static final int REMEMBERED_MAX = 10_000;
    /** A step is stopped by so much earlier than its worker is abandoned. */
    private static final long MARGIN_NS = TimeUnit.SECONDS.toNanos(1);

    /** By the name of a method, the id of an account, or a visitor. */
    private final Map<Object, Stops> stops = new LinkedHashMap<>();
    /** The players in whose inputs workers are stuck. In a new room, such a player would take the next worker. */
    private final Map<Thread, Object> holders = new HashMap<>();
    private final NanoClock clock;
    private final long stepMaxNs;
    private final long stuckMaxNs;

    private record Stops(int count, long lastNs)
    {
    }

    private record Visitor(String name)
    {
    }

    public StepLimits(final NanoClock clock, final long stepMaxNs, final long stuckMaxNs)
    {
        this.clock = clock;
        this.stepMaxNs = stepMaxNs;
        this.stuckMaxNs = stuckMaxNs;
    }

    @Override
    public synchronized boolean isUsedUp(
        final String entry, final boolean hasStandby, final long processorNs, final long elapsedNs)
    {
        final int earlier = countOf(entry);
        final long limitNs = earlier > 0 ? Math.max(LEAST_NS, stepMaxNs >> Math.min(earlier, Integer.SIZE)) :
            stepMaxNs;
        final boolean isUsedUp = processorNs >= limitNs || elapsedNs >= stuckMaxNs - MARGIN_NS;
        if (isUsedUp)
        {
            count(entry);
        }
        return isUsedUp;
    }

    @Override
    public synchronized void onHeld(final Thread thread, final Player player)
    {
        holders.compute(thread, (same, earlier) -> player == null ? null : keyOf(player));
    }

    /** Counts a stop in an input of a player. */
    public synchronized void onStopped(final Player player)
    {
        count(keyOf(player));
    }

    /** True if a player must not get a seat on this node. Allocates nothing while no step was stopped. */
    public synchronized boolean refuses(final Player player)
    {
        return !stops.isEmpty() && countOf(keyOf(player)) >= PLAYER_STOPS_MAX ||
            !holders.isEmpty() && holders.containsValue(keyOf(player));
    }

    private static Object keyOf(final Player player)
    {
        return player.hasAccount() ? (Object)player.accountId() : new Visitor(player.name());
    }

    private void count(final Object key)
    {
        final int count = countOf(key) + 1;
        stops.remove(key);
        stops.put(key, new Stops(count, clock.nanoTime()));
    }

    private int countOf(final Object key)
    {
        while (stops.size() > REMEMBERED_MAX ||
            !stops.isEmpty() && clock.nanoTime() - stops.values().iterator().next().lastNs >= FORGET_NS)
        {
            stops.remove(stops.keySet().iterator().next());
        }
        return stops.containsKey(key) ? stops.get(key).count : 0;
    }
}
