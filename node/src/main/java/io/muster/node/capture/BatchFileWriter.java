package io.muster.node.capture;

import org.agrona.BitUtil;
import org.agrona.CloseHelper;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * Writes batches with ordinary writes into a file that Chronicle has mapped, at the offset that Chronicle has reserved.
 * A page fault on a mapped page without a disk block costs several times as much as a write. On a full disk a write
 * fails with an exception, but a fault kills the process. Chronicle itself writes a header, and sometimes an index,
 * behind each batch; zeros are written there first, so that those pages have blocks.
 */
final class BatchFileWriter implements AutoCloseable
{
    private static final int PAGE_BYTES = 4096;
    /** Larger than an index of Chronicle. */
    private static final int MARGIN_BYTES = 32 * 1024;
    /** A write costs more than its bytes, so the zeros are written for several batches at once. */
    private static final int AHEAD_BYTES = 96 * 1024;

    private final ByteBuffer zeros = ByteBuffer.allocateDirect(MARGIN_BYTES + AHEAD_BYTES + PAGE_BYTES);
    private Path file;
    private FileChannel channel;
    /** The offset up to which the file has blocks. */
    private long end;

    /**
     * Writes the remaining bytes of all parts of a batch, one after the other.
     *
     * @param place the offset in the file; only zeros follow it.
     */
    void write(final Path into, final ByteBuffer[] batch, final long place) throws IOException
    {
        if (!into.equals(file))
        {
            close();
            channel = FileChannel.open(into, StandardOpenOption.WRITE);
            file = into;
            end = 0;
        }
        long until = place;
        for (final ByteBuffer part : batch)
        {
            until += part.remaining();
        }
        channel.position(place);
        for (long at = place; at < until;)
        {
            at += channel.write(batch);
        }
        end = Math.max(end, until);
        if (end < until + MARGIN_BYTES)
        {
            zeros.clear().limit((int)(BitUtil.align(until + MARGIN_BYTES + AHEAD_BYTES, PAGE_BYTES) - end));
            end = writeAll(zeros, end);
        }
    }

    /** Returns the offset after the last byte. */
    private long writeAll(final ByteBuffer bytes, final long place) throws IOException
    {
        long at = place;
        while (bytes.hasRemaining())
        {
            at += channel.write(bytes, at);
        }
        return at;
    }

    @Override
    public void close()
    {
        CloseHelper.quietClose(channel);
        channel = null;
        file = null;
    }
}
