package io.muster.session.frame;

import org.agrona.concurrent.NanoClock;

/**
 * The time of a batch of frames, such as those of one read from a socket. The clock is read once for each batch, and
 * its frames are captured with that time. Owned by one event loop's thread.
 */
public final class BatchClock implements NanoClock
{
    private final NanoClock clock;
    private final FrameCapture capture;
    private long nowNs;

    public BatchClock(final NanoClock clock, final FrameCapture capture)
    {
        this.clock = clock;
        this.capture = capture;
    }

    /** Starts a batch. */
    public void update()
    {
        nowNs = clock.nanoTime();
        capture.beginBatch();
    }

    /** Ends a batch of outputs. */
    public void endBatch()
    {
        capture.flush();
    }

    @Override
    public long nanoTime()
    {
        return nowNs;
    }
}
