package io.muster.node.play;

import org.agrona.collections.ArrayUtil;

import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Keeps the threads of a front node in step. A busy event loop leaves inputs in their sockets until a tick is due, and
 * the tick waits until they have reached its worker. So threads wake for a group of ticks, and never for a packet.
 * <pre>
 *   event loop   read ─┐                    ┌─ write
 *   agents             └─ route ─┐  ┌─ route ┘
 *   worker                       └ ticks
 * </pre>
 * A tick waits for its inputs for at most {@link #WAIT_MAX_NS}, so a flood or a burst of handshakes stops no game. No
 * thread waits for a worker. In a process with only one of the two nodes, nothing waits. Thread-safe.
 */
public final class TickPace
{
    /** The longest time that a due tick waits for its inputs. */
    public static final long WAIT_MAX_NS = TimeUnit.MILLISECONDS.toNanos(3);

    /** A read waits for a tick that is due within so many intervals. Requests and relayed inputs wait with it. */
    public static final int LOCAL_INTERVALS = 4;

    private static final int RELAYING_INTERVALS = 2;

    private volatile Reader[] readers = {};
    private volatile LongSupplier[] workers = {};
    private volatile BooleanSupplier isInboundEmpty = () -> true;
    private volatile BooleanSupplier isGameInboxEmpty = () -> false;
    private volatile Runnable wakeWorkers = () -> {};
    private volatile BooleanSupplier isSessionBehind = () -> false;
    /** The workers have all inputs that arrived before this time. */
    private volatile long routedNs;
    private volatile boolean isMostlyLocal;

    /** Adds an event loop. */
    public synchronized Reader addReader()
    {
        readers = ArrayUtil.add(readers, new Reader());
        return readers[readers.length - 1];
    }

    /** Adds a worker. @param dueNs returns the time of its next tick, to any thread. */
    public synchronized void addWorker(final LongSupplier dueNs)
    {
        workers = ArrayUtil.add(workers, dueNs);
    }

    /** @param isEmpty true if the session agent has passed on all that the event loops have read. */
    public void setInbound(final BooleanSupplier isEmpty)
    {
        isInboundEmpty = isEmpty;
    }

    /** @param isEmpty true if no packet of this process waits for the game agent. Any thread may call it. */
    public void setInbox(final BooleanSupplier isEmpty)
    {
        isGameInboxEmpty = isEmpty;
    }

    /** @param wake wakes the workers whose ticks may run, and no agent. */
    public void wakeWorkersBy(final Runnable wake)
    {
        wakeWorkers = wake;
    }

    /** @param isBehind true while the outputs of earlier ticks pile up before the session node. */
    public void setSessionBehind(final BooleanSupplier isBehind)
    {
        isSessionBehind = isBehind;
    }

    /**
     * True while no tick may run. Its outputs would be dropped, and each seat would then send all later outputs again:
     * more work for a node that has too much. So a saturated process slows its games instead.
     */
    public boolean holdsTicks()
    {
        return isSessionBehind.getAsBoolean();
    }

    /** @param isTrue true if few packets of the session node are for other processes, whose ticks it does not know. */
    public void setMostlyLocal(final boolean isTrue)
    {
        isMostlyLocal = isTrue;
    }

    /**
     * Lets the ticks run whose inputs have reached the workers. Called by the game agent after it has routed packets,
     * and by an event loop that may have left it none.
     *
     * @param isInboxEmpty true if no packet of this process waits for the game agent.
     * @return 1 if a worker must be woken.
     */
    public int poll(final long nowNs, final BooleanSupplier isInboxEmpty)
    {
        long readNs = nowNs;
        for (final Reader reader : readers)
        {
            readNs = reader.isGathering && reader.readNs - readNs < 0 ? reader.readNs : readNs;
        }
        // The order is that of the packets, so none is overlooked between two of these looks.
        if (readers.length == 0 || !isInboundEmpty.getAsBoolean() || !isInboxEmpty.getAsBoolean())
        {
            return 0;
        }
        final long earlierNs = routedNs;
        routedNs = readNs;
        return firstTickNs(earlierNs, readNs + 1) - readNs <= 0 ? 1 : 0;
    }

    /** Returns how long a worker may sleep before a tick. It is woken earlier, when its inputs have arrived. */
    public long waitNs(final long untilTickNs)
    {
        return isGathering() ? Math.max(untilTickNs, untilTickNs + WAIT_MAX_NS) : untilTickNs;
    }

    /** True if inputs wait in their sockets for the next tick. */
    private boolean isGathering()
    {
        for (final Reader reader : readers)
        {
            if (reader.isGathering)
            {
                return true;
            }
        }
        return false;
    }

    /** True if the workers have all inputs for a tick at this time. */
    public boolean isRouted(final long tickNs)
    {
        return readers.length > 0 && routedNs - tickNs >= 0;
    }

    /** Returns the time up to which ticks may run. */
    public long clearedNs(final long nowNs)
    {
        return isGathering() ? nowNs - Math.max(0, Math.min(nowNs - routedNs, WAIT_MAX_NS)) : nowNs;
    }

    /** Returns the time of the first tick between two times, or else the later time. */
    private long firstTickNs(final long afterNs, final long beforeNs)
    {
        long firstNs = beforeNs;
        for (final LongSupplier worker : workers)
        {
            final long dueNs = worker.getAsLong();
            firstNs = dueNs - afterNs > 0 && dueNs - firstNs < 0 ? dueNs : firstNs;
        }
        return firstNs;
    }

    /** The part of one event loop, and owned by its thread. */
    public final class Reader
    {
        private volatile boolean isGathering;
        private volatile long readNs;

        /** Records that the loop has read all that arrived before a time. Returns true if a tick waits for that. */
        public boolean onRead(final long timeNs)
        {
            final boolean isAwaited = isGathering && firstTickNs(readNs, timeNs + 1) - timeNs <= 0;
            readNs = timeNs;
            return isAwaited;
        }

        /**
         * Lets the awaited ticks run if the agents have nothing to route, as when all inputs were lent datagrams.
         * Returns false if the loop must wake the agents instead.
         */
        public boolean releaseTicks()
        {
            final boolean isReleased = poll(readNs, isGameInboxEmpty) > 0;
            if (isReleased)
            {
                wakeWorkers.run();
            }
            return isReleased;
        }

        /** Records if the loop leaves inputs in their sockets, or reads each at once. */
        public void setGathering(final boolean isNowGathering)
        {
            isGathering = isNowGathering;
        }

        /** Returns the time of the next read: that of a tick that follows soon, or else the end of one interval. */
        public long nextReadNs(final long intervalNs)
        {
            final long lastNs = readNs + (isMostlyLocal ? LOCAL_INTERVALS : RELAYING_INTERVALS) * intervalNs;
            final long tickNs = firstTickNs(readNs, lastNs);
            return tickNs == lastNs ? readNs + intervalNs : tickNs;
        }
    }
}
