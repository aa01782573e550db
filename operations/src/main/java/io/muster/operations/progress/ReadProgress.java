package io.muster.operations.progress;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;

/**
 * Shows how far a step has read its files, also within one large file. A step that reads little shows nothing. Owned by
 * the thread that prints.
 */
public final class ReadProgress implements AutoCloseable
{
    private static final long QUIET_BYTES_MAX = 64 << 20;
    private static final int QUIET_FILES_MAX = 1_000;

    private final ProgressLine line;
    private final String step;
    private final long allBytes;

    private long readBytes;
    private long skippedBytes;
    private int files;

    /** @param allBytes the length of all files. */
    public ReadProgress(final ProgressLine line, final String step, final long allBytes)
    {
        this.line = line;
        this.step = step;
        this.allBytes = allBytes;
    }

    /** Returns the stream of a file, which counts each block that is read. */
    public InputStream count(final InputStream file)
    {
        files++;
        return new FilterInputStream(file)
        {
            @Override
            public int read(final byte[] bytes, final int offset, final int length) throws IOException
            {
                final int count = in.read(bytes, offset, length);
                onRead(Math.max(0, count));
                return count;
            }
        };
    }

    /** Counts a file that need not be read. */
    public void skip(final long bytes)
    {
        skippedBytes += bytes;
    }

    private void onRead(final int count)
    {
        readBytes += count;
        if (readBytes > QUIET_BYTES_MAX || files > QUIET_FILES_MAX)
        {
            line.update(() -> step + ", " + (readBytes + skippedBytes >> 20) + " of " + (allBytes >> 20) + " MiB");
        }
    }

    @Override
    public void close()
    {
        line.clear();
    }
}
