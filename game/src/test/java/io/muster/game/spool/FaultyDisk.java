package io.muster.game.spool;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/** A real directory that can become full. It skips syncs, which no test could observe. */
public final class FaultyDisk implements SpoolDisk
{
    /** True if a write stores half of its bytes and fails. */
    public boolean isFull;
    /** True if a sync fails, and discards what was written since the last sync. */
    public boolean failsToSync;
    public int syncs;

    private final SpoolDirectory files;
    private final Map<Long, Long> syncedLengths = new HashMap<>();

    public FaultyDisk(final Path directory)
    {
        files = new SpoolDirectory(directory);
    }

    @Override
    public boolean exists()
    {
        return files.exists();
    }

    @Override
    public long[] open() throws IOException
    {
        return files.open();
    }

    @Override
    public void create(final long base) throws IOException
    {
        if (!Files.exists(Path.of(nameOf(base))))
        {
            Files.createFile(Path.of(nameOf(base)));
        }
    }

    @Override
    public long length(final long base) throws IOException
    {
        return files.length(base);
    }

    @Override
    public void read(final long base, final long offset, final ByteBuffer into) throws IOException
    {
        files.read(base, offset, into);
    }

    @Override
    public void write(final long base, final long offset, final ByteBuffer from) throws IOException
    {
        files.write(base, offset, isFull ? from.limit(from.position() + from.remaining() / 2) : from);
        if (isFull)
        {
            throw new IOException("No space left on device");
        }
    }

    @Override
    public void sync(final long base) throws IOException
    {
        if (failsToSync)
        {
            files.truncate(base, syncedLengths.getOrDefault(base, 0L));
            throw new IOException("Input/output error");
        }
        syncedLengths.put(base, length(base));
        syncs++;
    }

    @Override
    public void truncate(final long base, final long length) throws IOException
    {
        files.truncate(base, length);
    }

    @Override
    public void delete(final long base) throws IOException
    {
        files.delete(base);
    }

    @Override
    public String nameOf(final long base)
    {
        return files.nameOf(base);
    }

    @Override
    public void close()
    {
        files.close();
    }
}
