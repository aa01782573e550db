package io.muster.failover.simulation.node;

import io.muster.failover.simulation.runtime.SeededRandom;
import io.muster.game.spool.SpoolDisk;
import org.agrona.ExpandableArrayBuffer;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.TreeMap;

/** The disk of a simulated game node. It survives the process, and a loss of power tears what was not synced. */
final class SimulatedSpoolDisk implements SpoolDisk
{
    /** True if every sync fails. */
    boolean isFailing;

    private final TreeMap<Long, SegmentFile> files = new TreeMap<>();

    private static final class SegmentFile
    {
        final ExpandableArrayBuffer bytes = new ExpandableArrayBuffer();
        int length;
        int syncedLength;
    }

    /** Cuts each file somewhere behind its synced part, and sometimes leaves a hole before the cut. */
    void losePower(final SeededRandom random)
    {
        for (final SegmentFile file : files.values())
        {
            file.length = (int)random.between(file.syncedLength, file.length + 1);
            if (random.perMille(500))
            {
                final int hole = (int)random.between(file.syncedLength, file.length);
                file.bytes.setMemory(hole, (int)random.between(0, file.length - hole), (byte)0);
            }
        }
    }

    @Override
    public boolean exists()
    {
        return !files.isEmpty();
    }

    @Override
    public long[] open()
    {
        return files.keySet().stream().mapToLong(Long::longValue).toArray();
    }

    @Override
    public void create(final long base)
    {
        files.putIfAbsent(base, new SegmentFile());
    }

    @Override
    public long length(final long base)
    {
        return files.get(base).length;
    }

    @Override
    public void read(final long base, final long offset, final ByteBuffer into)
    {
        into.put(files.get(base).bytes.byteArray(), (int)offset, into.remaining());
    }

    @Override
    public void write(final long base, final long offset, final ByteBuffer from)
    {
        final SegmentFile file = files.get(base);
        file.length = Math.max(file.length, (int)offset + from.remaining());
        file.bytes.putBytes((int)offset, from, from.remaining());
    }

    @Override
    public void sync(final long base) throws IOException
    {
        if (isFailing)
        {
            throw new IOException("No space left on device");
        }
        files.get(base).syncedLength = files.get(base).length;
    }

    @Override
    public void truncate(final long base, final long length)
    {
        files.get(base).length = (int)length;
    }

    @Override
    public void delete(final long base)
    {
        files.remove(base);
    }

    @Override
    public String nameOf(final long base)
    {
        return "the segment " + base;
    }

    @Override
    public void close()
    {
        // The files stay for the next process.
    }
}
