package io.muster.node.capture;

import io.muster.codecs.NodeKind;
import org.agrona.CloseHelper;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.EpochClock;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

import static io.muster.node.error.ErrorCode.DIRECTORY_UNWRITABLE;
import static io.muster.node.error.ErrorCode.DISK_FULL;

/**
 * Writes the messages of all rings to the disk in batches. If the files cannot be written, messages are dropped and
 * counted, one line is printed, and the writer retries after a while.
 */
public final class CaptureWriter implements Agent
{
    private static final long EXPIRY_MS = TimeUnit.HOURS.toMillis(1);
    private static final long RETRY_MS = TimeUnit.SECONDS.toMillis(5);
    private static final long RETRY_MAX_MS = TimeUnit.MINUTES.toMillis(5);

    private final FileOperation open = this::open;
    private final FileOperation checkRoom = this::checkRoom;
    private final FileOperation append = this::append;

    private final CaptureCounters counters;
    private final CaptureSettings settings;
    private final EpochClock clock;
    private final PrintStream err;
    private final CaptureBatch batch;
    private final CaptureLock lock;
    private CaptureQueue queue;
    private long batchSeq;
    private long expiryMs;
    private boolean isShortOfSpace;
    private long retryMs;
    /** 0 if the last attempt was successful. */
    private long retryAfterMs;

    /**
     * Locks the directory for this process until the agent is closed.
     *
     * @param err receives a line when files cannot be written, and when they can be written again.
     * @throws io.muster.node.error.CodedException DIRECTORY_UNWRITABLE, DIRECTORY_IN_USE.
     */
    public CaptureWriter(
        final Capture capture,
        final CaptureSettings settings,
        final NodeKind kind,
        final int nodeId,
        final EpochClock clock,
        final PrintStream err)
    {
        this.settings = settings;
        this.clock = clock;
        this.err = err;
        lock = new CaptureLock(settings.dir);
        counters = capture.counters();
        batch = new CaptureBatch(capture, kind, nodeId, clock.time());
    }

    /**
     * Writes all available messages.
     *
     * @return 0 to pause until the next batch, or 1 if a ring may soon be full.
     */
    @Override
    public int doWork()
    {
        expireIfDue();
        batch.scan();
        while (batch.fill())
        {
            flush();
            batch.release();
        }
        return batch.isRingFilling() ? 1 : 0;
    }

    /** Opens the files here, since this takes half a second in which no thread should wait. */
    @Override
    public void onStart()
    {
        attempt(open);
    }

    /** Writes the messages that were captured before the process closed. */
    @Override
    public void onClose()
    {
        doWork();
        closeQueue();
        CloseHelper.quietClose(lock);
    }

    @Override
    public String roleName()
    {
        return "capture";
    }

    /** The files of an idle node expire too, so this does not wait for a new file. */
    private void expireIfDue()
    {
        if (Math.abs(clock.time() - expiryMs) >= EXPIRY_MS)
        {
            expiryMs = clock.time();
            attempt(() ->
            {
                final List<Path> files = CaptureRetention.expired(settings, expiryMs);
                if (!files.isEmpty())
                {
                    if (queue != null && queue.writesTo(files))
                    {
                        closeQueue();
                    }
                    CaptureRetention.deleteSoon(files);
                }
            });
        }
    }

    private void flush()
    {
        if (queue == null && clock.time() >= retryMs)
        {
            attempt(open);
        }
        if (queue == null || !attempt(checkRoom) || isShortOfSpace || !attempt(append))
        {
            counters.dropped.getAndAdd(batch.messages());
        }
    }

    private void open() throws IOException
    {
        lock.renew();
        queue = new CaptureQueue(settings, clock, counters);
    }

    private void checkRoom() throws IOException
    {
        final boolean hasRoom = queue.hasRoom();
        if (hasRoom == isShortOfSpace)
        {
            isShortOfSpace = !hasRoom;
            updateGauge();
            print(hasRoom ? "capturing again into " + settings.dir + "; messages dropped: " + counters.dropped.get() :
                DISK_FULL.code() + " capture suspended: less than capture.diskMin is free for " + settings.dir);
        }
    }

    private void updateGauge()
    {
        counters.suspended.set(isShortOfSpace || retryAfterMs != 0 ? 1 : 0);
    }

    private void append() throws IOException
    {
        queue.append(batch.finish(batchSeq + 1, counters.dropped.get()), batch.length());
        batchSeq++;
        if (retryAfterMs != 0)
        {
            retryAfterMs = 0;
            updateGauge();
            print("capturing again into " + settings.dir + "; messages dropped: " + counters.dropped.get());
        }
        counters.messages.getAndAdd(batch.messages());
        counters.batches.increment();
        counters.bytes.getAndAdd(batch.length());
    }

    private interface FileOperation
    {
        void run() throws IOException;
    }

    /** Chronicle also throws errors, as does Java if a mapped disk is full. The process continues without a capture. */
    private boolean attempt(final FileOperation operation)
    {
        try
        {
            operation.run();
            return true;
        }
        catch (final Exception | LinkageError | AssertionError | InternalError failure)
        {
            counters.failures.increment();
            if (retryAfterMs == 0)
            {
                print(DIRECTORY_UNWRITABLE.code() + " capture suspended: cannot write in " + settings.dir + ": " +
                    failure);
            }
            retryAfterMs = Math.min(RETRY_MAX_MS, Math.max(RETRY_MS, 2 * retryAfterMs));
            retryMs = clock.time() + retryAfterMs;
            updateGauge();
            closeQueue();
            return false;
        }
    }

    /** Closing may fail for the same reason as writing. */
    private void closeQueue()
    {
        final CaptureQueue closing = queue;
        queue = null;
        try
        {
            CloseHelper.close(closing);
        }
        catch (final Exception | LinkageError | AssertionError | InternalError failure)
        {
            counters.failures.increment();
        }
    }

    private void print(final String sentence)
    {
        err.println("muster: " + sentence);
    }
}
