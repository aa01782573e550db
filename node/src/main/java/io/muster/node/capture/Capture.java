package io.muster.node.capture;

import io.muster.node.error.CodedException;
import io.muster.node.status.Counters;
import org.agrona.collections.ArrayUtil;
import org.agrona.concurrent.EpochNanoClock;
import org.agrona.concurrent.OffsetEpochNanoClock;

import java.util.concurrent.locks.LockSupport;

import static io.muster.node.error.ErrorCode.MEMORY_SHORT;

/** The capture of a process. Each thread writes its messages into a {@link CaptureRing} of its own. */
public final class Capture
{
    /** The capture of a process that captures nothing. */
    public static final Capture DISABLED = new Capture(0, null, () -> 0);

    private static final int CLOCK_SAMPLES_MAX = 100;
    private static final long CLOCK_SAMPLE_NS_MAX = 250;

    private final int ringBytes;
    private final CaptureCounters counters;
    private final EpochNanoClock clock;
    private volatile CaptureRing[] rings = {};
    private volatile boolean isEnabled;
    private volatile long position;
    /** The writer's thread while it waits for a message, or else null. */
    private volatile Thread waitingWriter;

    Capture(final int ringBytes, final CaptureCounters counters, final EpochNanoClock clock)
    {
        this.clock = clock;
        this.ringBytes = ringBytes;
        this.counters = counters;
        isEnabled = counters != null;
    }

    /**
     * Returns the capture of a process, which is enabled if the settings name a directory; a writer must run in this
     * case. Its clock is monotonic, so a change of the wall clock does not reorder messages.
     */
    public static Capture of(final CaptureSettings settings, final Counters counters)
    {
        return settings.dir == null ? DISABLED : new Capture(settings.ringBytes, new CaptureCounters(counters),
            new OffsetEpochNanoClock(CLOCK_SAMPLES_MAX, CLOCK_SAMPLE_NS_MAX, Long.MAX_VALUE));
    }

    /**
     * Returns a new ring for one thread, which need not be the calling thread.
     *
     * @throws CodedException MEMORY_SHORT.
     */
    public synchronized CaptureRing createRing()
    {
        try
        {
            final CaptureRing ring = new CaptureRing(this, ringBytes);
            rings = counters == null ? rings : ArrayUtil.add(rings, ring);
            return ring;
        }
        catch (final OutOfMemoryError error)
        {
            throw new CodedException(MEMORY_SHORT, "the JVM has no memory for ring " + (rings.length + 1) +
                " of capture.ring = " + ringBytes + " bytes; start it with a larger -XX:MaxDirectMemorySize, or " +
                "lower capture.ring", error);
        }
    }

    /**
     * Enables or disables the capture; the writer keeps running. Has no effect if the settings name no directory.
     *
     * @param on false: later messages are not captured, and do not count as dropped.
     */
    public void setEnabled(final boolean on)
    {
        isEnabled = on && counters != null;
    }

    boolean isEnabled()
    {
        return isEnabled;
    }

    long timeNs()
    {
        return clock.nanoTime();
    }

    void position(final long newPosition)
    {
        // All capturing threads read this field, so it is written only when it changes.
        if (isEnabled && newPosition != position)
        {
            position = newPosition;
        }
    }

    long position()
    {
        return position;
    }

    /**
     * Lets the writer sleep while all rings are empty. The capturing threads have no fence between a message and
     * {@link #wakeWriter}, so in a rare case the message waits for the next one, or for the end of the time.
     */
    void awaitMessage(final long maxNs)
    {
        waitingWriter = Thread.currentThread();
        int bytes = 0;
        for (final CaptureRing ring : rings)
        {
            bytes |= ring.scan();
        }
        if (bytes == 0)
        {
            LockSupport.parkNanos(maxNs);
        }
        waitingWriter = null;
    }

    void wakeWriter()
    {
        final Thread writer = waitingWriter;
        if (writer != null)
        {
            waitingWriter = null;
            LockSupport.unpark(writer);
        }
    }

    /** Returns all present rings. */
    CaptureRing[] rings()
    {
        return rings;
    }

    CaptureCounters counters()
    {
        return counters;
    }
}
