package io.muster.session.ring;

import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Wakes an event loop once for a batch of messages; further calls are cheap until the loop begins to read. Shared by
 * the agent and the event loop.
 */
public final class EventLoopWaker implements Runnable
{
    private final AtomicBoolean isDue = new AtomicBoolean();
    private final Executor eventLoop;
    private final Runnable drain;

    public EventLoopWaker(final Executor eventLoop, final Runnable drain)
    {
        this.eventLoop = eventLoop;
        this.drain = drain;
    }

    /** Called by the agent after it has written messages, and by the loop if it has left some in the ring. */
    public void wake()
    {
        if (isDue.compareAndSet(false, true))
        {
            eventLoop.execute(this);
        }
    }

    /**
     * Called by the event loop. The flag is cleared first, so that messages written from now on wake the loop again.
     */
    @Override
    public void run()
    {
        isDue.set(false);
        drain.run();
    }
}
