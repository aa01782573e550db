package io.muster.node.thread;

import org.agrona.concurrent.NanoClock;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * The longest sleep of the media driver's thread, in nanoseconds. Timers are late by up to this time, so it depends on
 * the recent work of the process.
 * <p>
 * Elections and reconnects open and close streams, and wait for a dozen timers of Aeron in a row. A process that
 * receives only single messages, such as the replies to its heartbeats, has only more heartbeats to send.
 */
final class SleepLimit implements LongSupplier
{
    private static final long CONNECTING_NS = TimeUnit.MILLISECONDS.toNanos(2);
    private static final long ACTIVE_NS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final long COMMAND_RECENT_NS = TimeUnit.MILLISECONDS.toNanos(300);
    /** Longer than a follower waits for a silent leader by default. */
    private static final long MESSAGE_RECENT_NS = TimeUnit.SECONDS.toNanos(1);

    /** Longer than the default interval of a leader's heartbeats, and shorter than that of a node's. */
    private static final long SERIES_GAP_NS = TimeUnit.MILLISECONDS.toNanos(250);

    private final NanoClock clock;
    private final long idleMaxNs;

    private boolean hasCommand;
    private boolean hasMessage;
    private long commandNs;
    private long messageNs;
    private long seriesNs;

    SleepLimit(final NanoClock clock, final long idleMaxNs)
    {
        this.clock = clock;
        this.idleMaxNs = idleMaxNs;
        commandNs = clock.nanoTime();
        messageNs = commandNs;
        seriesNs = commandNs;
    }

    /** Records that a client of the driver has opened or closed a stream. */
    void onCommand()
    {
        hasCommand = true;
    }

    /** Records that another process has sent a message. */
    void onMessage()
    {
        hasMessage = true;
    }

    /** Reads the clock, which a thread that does not sleep therefore saves. */
    @Override
    public long getAsLong()
    {
        final long nowNs = clock.nanoTime();
        commandNs = hasCommand ? nowNs : commandNs;
        seriesNs = hasMessage && nowNs - messageNs < SERIES_GAP_NS ? nowNs : seriesNs;
        messageNs = hasMessage ? nowNs : messageNs;
        hasCommand = false;
        hasMessage = false;
        if (nowNs - commandNs < COMMAND_RECENT_NS)
        {
            return Math.min(CONNECTING_NS, idleMaxNs);
        }
        return nowNs - seriesNs < MESSAGE_RECENT_NS ? Math.min(ACTIVE_NS, idleMaxNs) : idleMaxNs;
    }
}
