package io.muster.node.thread;

import org.agrona.concurrent.IdleStrategy;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Lets a thread sleep until there is work for it. A busy thread does not sleep.
 * <p>
 * Each sleep follows a duty cycle without work in which {@link #isWakeable} was already set. So a message that another
 * thread sends at that moment is not missed.
 */
final class WakeableIdleStrategy implements IdleStrategy
{
    /** After more duty cycles with work in a row, other threads need not wake this one. */
    private static final int BUSY_CYCLES = 4;

    /** Sleep in a loop that waits for another thread. */
    private static final long WAIT_NS = TimeUnit.MICROSECONDS.toNanos(200);

    private final WakeGroup group;
    private final Pause pause;
    private final LongSupplier sleepMaxNs;
    private final BooleanSupplier hasWork;
    /** The thread that resets it also ends the sleep. */
    private final AtomicBoolean isWakeable = new AtomicBoolean();
    private int workingCycles;

    /**
     * @param group      is woken after work.
     * @param sleepMaxNs is queried before each sleep.
     * @param hasWork    is queried by other threads after their work. They end the sleep only if it is true.
     */
    WakeableIdleStrategy(
        final WakeGroup group, final Pause pause, final LongSupplier sleepMaxNs, final BooleanSupplier hasWork)
    {
        this.group = group;
        this.pause = pause;
        this.sleepMaxNs = sleepMaxNs;
        this.hasWork = hasWork;
    }

    /** Called after each duty cycle. */
    @Override
    public void idle(final int workCount)
    {
        if (workCount > 0)
        {
            group.wakeOthers(this);
            workingCycles++;
            setWakeable(workingCycles <= BUSY_CYCLES);
        }
        else if (isWakeable.get())
        {
            pause.await(sleepMaxNs.getAsLong());
            workingCycles = 0;
            setWakeable(true);
        }
        else
        {
            setWakeable(true);
        }
    }

    /** Called in a loop that waits for another thread. */
    @Override
    public void idle()
    {
        setWakeable(true);
        group.wakeOthersForReply(this);
        pause.await(WAIT_NS);
    }

    @Override
    public void reset()
    {
        // Each sleep depends on the duty cycles before it.
    }

    /** True if the thread must be woken. Any thread may call it. */
    boolean hasWork()
    {
        return hasWork.getAsBoolean();
    }

    /** Ends the sleep of the thread, or prevents the next one. Any thread may call it. */
    void wake()
    {
        if (isWakeable.get() && isWakeable.compareAndSet(true, false))
        {
            pause.end();
        }
    }

    private void setWakeable(final boolean value)
    {
        if (isWakeable.get() != value)
        {
            isWakeable.set(value);
        }
    }
}
