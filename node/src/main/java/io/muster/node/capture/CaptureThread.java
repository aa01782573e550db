package io.muster.node.capture;

import io.muster.codecs.NodeKind;
import io.muster.node.status.Counters;
import org.agrona.CloseHelper;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.agrona.concurrent.SystemEpochClock;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** The capture of a process and the thread that writes it. Must be closed after all threads that capture messages. */
public final class CaptureThread implements AutoCloseable
{
    /** Interval between batches, and the data that is lost if the process is killed. Rings hold much more. */
    private static final long PAUSE_MS = 20;
    private static final long WAIT_NS_MAX = TimeUnit.SECONDS.toNanos(1);

    private final Capture capture;
    private final AgentRunner writer;

    private volatile boolean isClosing;

    /**
     * @param onFailure ends the process. A failing disk does not count as a failure.
     * @throws io.muster.node.error.CodedException DIRECTORY_UNWRITABLE, DIRECTORY_IN_USE.
     */
    public CaptureThread(
        final CaptureSettings settings,
        final NodeKind kind,
        final int nodeId,
        final Counters counters,
        final ErrorHandler onFailure)
    {
        capture = Capture.of(settings, counters);
        writer = capture == Capture.DISABLED ? null : new AgentRunner(
            new WriterPause(), onFailure, null,
            new CaptureWriter(capture, settings, kind, nodeId, SystemEpochClock.INSTANCE, System.err));
        if (writer != null)
        {
            AgentRunner.startOnThread(writer);
        }
    }

    public Capture capture()
    {
        return capture;
    }

    @Override
    public void close()
    {
        isClosing = true;
        LockSupport.unpark(writer == null ? null : writer.thread());
        CloseHelper.quietClose(writer);
    }

    /** The pause between two batches, which lasts until there is a message. */
    private final class WriterPause implements IdleStrategy
    {
        private final IdleStrategy pause = new SleepingMillisIdleStrategy(PAUSE_MS);

        @Override
        public void idle(final int workCount)
        {
            if (workCount == 0)
            {
                idle();
            }
        }

        @Override
        public void idle()
        {
            pause.idle();
            if (!isClosing)
            {
                capture.awaitMessage(WAIT_NS_MAX);
            }
        }

        @Override
        public void reset()
        {
            // Each pause has the same length.
        }
    }
}
