package io.muster.master.disk;

import io.aeron.archive.client.ArchiveException;
import org.agrona.concurrent.IdleStrategy;

import java.util.concurrent.ThreadFactory;

/**
 * The thread of a replica's archive. The thread dies if it writes to a mapped file on a full disk. A client does not
 * notice that, and would wait for each reply until its timeout, which is as long as a node may take to close.
 */
public final class ArchiveThread implements ThreadFactory
{
    private volatile Thread thread;

    @Override
    public Thread newThread(final Runnable archive)
    {
        thread = new Thread(archive);
        return thread;
    }

    /** Returns a strategy for a client's waits, which throws {@link ArchiveException} once the thread has ended. */
    public IdleStrategy whileAlive(final IdleStrategy wait)
    {
        return new IdleStrategy()
        {
            @Override
            public void idle(final int workCount)
            {
                requireAlive();
                wait.idle(workCount);
            }

            @Override
            public void idle()
            {
                requireAlive();
                wait.idle();
            }

            @Override
            public void reset()
            {
                wait.reset();
            }
        };
    }

    private void requireAlive()
    {
        final Thread started = thread;
        if (started != null && started.getState() == Thread.State.TERMINATED)
        {
            throw new ArchiveException("the archive has ended");
        }
    }
}
