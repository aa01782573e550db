package io.muster.node.time;

import org.agrona.CloseHelper;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** The time for which some threads have waited for a processor, as Linux counts it. Other systems show no wait. */
final class ProcessorWaits
{
    private static final int TEXT_BYTES_MAX = 64;
    /** A server that keeps its own processors busy has shorter queues. */
    private static final int WAIT_PER_RUN = 3;

    private final List<ThreadTimes> threads = new CopyOnWriteArrayList<>();
    private final byte[] text = new byte[TEXT_BYTES_MAX];

    private static final class ThreadTimes
    {
        private final RandomAccessFile file;
        private long ranNs;
        private long waitedNs;

        ThreadTimes(final RandomAccessFile file)
        {
            this.file = file;
        }
    }

    /** Any thread may call this. */
    void addCurrentThread()
    {
        add("/proc/thread-self/schedstat");
    }

    /** @param path of a file with the nanoseconds on a processor, and those in the queue for one. */
    void add(final String path)
    {
        try
        {
            threads.add(new ThreadTimes(new RandomAccessFile(path, "r")));
        }
        catch (final IOException ignore)
        {
            // The system does not count these times.
        }
    }

    /** True if a thread has waited for half of the time since the last call, and much longer than it has run. */
    boolean isAnyStarved(final long sinceLastCallNs)
    {
        boolean isStarved = false;
        for (int i = threads.size() - 1; i >= 0; i--)
        {
            try
            {
                isStarved |= isStarved(threads.get(i), sinceLastCallNs);
            }
            catch (final IOException hasEnded)
            {
                CloseHelper.quietClose(threads.remove(i).file);
            }
        }

        return isStarved;
    }

    private boolean isStarved(final ThreadTimes thread, final long intervalNs) throws IOException
    {
        thread.file.seek(0);
        final int length = thread.file.read(text);
        final long ranNs = number(0, length) - thread.ranNs;
        final long waitedNs = number(1, length) - thread.waitedNs;
        thread.ranNs += ranNs;
        thread.waitedNs += waitedNs;

        return 2 * waitedNs >= intervalNs && waitedNs >= WAIT_PER_RUN * ranNs;
    }

    private long number(final int index, final int length)
    {
        long number = 0;
        for (int i = 0, field = 0; i < length && field <= index; i++)
        {
            if (text[i] < '0')
            {
                field++;
            }
            else if (field == index)
            {
                number = 10 * number + text[i] - '0';
            }
        }

        return number;
    }
}
