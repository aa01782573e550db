package io.muster.node.thread;

import io.muster.node.settings.NodeSettings;
import org.agrona.concurrent.NanoClock;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * The longest sleep of the media driver's thread, in nanoseconds. Timers are late by up to this time, so it depends on
 * the recent work of the process.
 * <p>
 * Elections and reconnects open and close streams, and wait for a dozen timers of Aeron in a row. A process that
 * receives only single messages, such as the replies to its heartbeats, has only more heartbeats to send.
 * <p>
 * The driver is settled when no stream has changed, lost a packet or missed its peer for some seconds. It then has only
 * heartbeats to send, and the thread may sleep for longer than {@code node.idleMax}: a master until its next timer, and
 * a node without work or timers until the next of the {@link IdleSlots}. A lower value of the setting always holds.
 */
final class SleepLimit implements LongSupplier
{
    static final long CONNECTING_NS = TimeUnit.MILLISECONDS.toNanos(2);

    private static final long ACTIVE_NS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final long COMMAND_RECENT_NS = TimeUnit.MILLISECONDS.toNanos(300);
    /** Longer than a follower waits for a silent leader by default. */
    private static final long MESSAGE_RECENT_NS = TimeUnit.SECONDS.toNanos(1);

    /** Longer than the default interval of a leader's heartbeats, and shorter than that of a node's. */
    private static final long SERIES_GAP_NS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final long SETTLING_NS = TimeUnit.SECONDS.toNanos(3);
    /** Longer than the intervals at which agents retry. */
    private static final long WORK_RECENT_NS = TimeUnit.SECONDS.toNanos(1);

    /** One for each node that shares the driver. */
    private final List<BooleanSupplier> vacancies = new ArrayList<>();
    private final NanoClock clock;
    private final long idleMaxNs;

    private LongSupplier timerNs = () -> 0;
    private boolean hasCommand;
    private boolean hasMessage;
    private boolean hasWork;
    private boolean hasChange;
    private long commandNs;
    private long messageNs;
    private long seriesNs;
    private long workNs;
    private long changeNs;
    private volatile boolean isConnecting;
    private volatile boolean isSettled;
    private volatile boolean isResting;

    SleepLimit(final NanoClock clock, final long idleMaxNs)
    {
        this.clock = clock;
        this.idleMaxNs = idleMaxNs;
        commandNs = clock.nanoTime();
        messageNs = commandNs;
        seriesNs = commandNs;
        workNs = commandNs;
        changeNs = commandNs;
    }

    /** See {@link NodeThreads#sleepUntil}. */
    void sleepUntil(final LongSupplier newTimerNs)
    {
        timerNs = newTimerNs;
    }

    /** See {@link NodeThreads#restWhile}. */
    void restWhile(final BooleanSupplier isVacant)
    {
        vacancies.add(isVacant);
    }

    void remove(final BooleanSupplier isVacant)
    {
        vacancies.remove(isVacant);
    }

    /** Records that a client of the driver has opened or closed a stream, or that a peer has closed its port. */
    void onCommand()
    {
        hasCommand = true;
        isConnecting = true;
        onChange();
    }

    /** Records that a stream has changed, lost a packet or missed its peer. */
    void onChange()
    {
        hasChange = true;
        if (isSettled)
        {
            isSettled = false;
        }
    }

    /** Records that another process has sent a message. */
    void onMessage()
    {
        hasMessage = true;
        hasWork = true;
    }

    /** Records that an agent has worked. */
    void onWork()
    {
        hasWork = true;
    }

    /**
     * True shortly after a command. A client's conductor must then poll: it skips its duty cycle while another thread
     * uses the client, and nothing wakes it again for the events that this thread leaves. Any thread may call this.
     */
    boolean isConnecting()
    {
        return isConnecting;
    }

    /** True if the driver is settled. Any thread may call this. */
    boolean isSettled()
    {
        return isSettled;
    }

    /** True if the node was vacant and had no work before the latest sleep. Any thread may call this. */
    boolean isResting()
    {
        return isResting;
    }

    /** Reads the clock, which a thread that does not sleep therefore saves. */
    @Override
    public long getAsLong()
    {
        final long nowNs = clock.nanoTime();
        update(nowNs);
        final long knownNs = timerNs.getAsLong();
        final boolean isRestingNow =
            isSettled && (knownNs > 0 || nowNs - workNs >= WORK_RECENT_NS) && areAllVacant();
        if (isResting != isRestingNow)
        {
            isResting = isRestingNow;
        }
        if (nowNs - commandNs < COMMAND_RECENT_NS)
        {
            return Math.min(CONNECTING_NS, idleMaxNs);
        }
        if (isConnecting)
        {
            isConnecting = false;
        }
        if (isSettled && knownNs > 0)
        {
            return Math.min(knownNs, IdleSlots.SLOT_NS);
        }
        if (isResting)
        {
            return IdleSlots.untilNextNs(nowNs);
        }
        return nowNs - seriesNs < MESSAGE_RECENT_NS ? Math.min(ACTIVE_NS, idleMaxNs) : idleMaxNs;
    }

    private boolean areAllVacant()
    {
        for (int i = 0; i < vacancies.size(); i++)
        {
            if (!vacancies.get(i).getAsBoolean())
            {
                return false;
            }
        }
        return !vacancies.isEmpty();
    }

    private void update(final long nowNs)
    {
        commandNs = hasCommand ? nowNs : commandNs;
        seriesNs = hasMessage && nowNs - messageNs < SERIES_GAP_NS ? nowNs : seriesNs;
        messageNs = hasMessage ? nowNs : messageNs;
        workNs = hasWork ? nowNs : workNs;
        changeNs = hasChange ? nowNs : changeNs;
        hasCommand = false;
        hasMessage = false;
        hasWork = false;
        hasChange = false;
        if (!isSettled && nowNs - changeNs >= SETTLING_NS && idleMaxNs == NodeSettings.IDLE_NS_MAX)
        {
            isSettled = true;
        }
    }
}
