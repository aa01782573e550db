package io.muster.failover.fault.environment;

import io.muster.node.disk.FileTrees;
import io.muster.operations.local.LocalNode;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteOrder;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A library between each master and its disk, clock and name resolver, compiled from {@code interposer.c} and loaded
 * with LD_PRELOAD. It is controlled by numbers in a memory-mapped file while the process runs.
 */
public final class Interposer implements AutoCloseable
{
    /** The errno of a failing device. */
    public static final int EIO = 5;

    private static final int SYNC_ERRNO = 0;
    private static final int SYNC_MS = 8;
    private static final int CLOCK_MS = 24;
    private static final int HITS = 32;
    private static final int LOOKUP_MS = 40;
    private static final int BYTES = 48;

    private final Path folder;
    private final Map<String, MappedByteBuffer> controls = new HashMap<>();

    public Interposer()
    {
        try
        {
            folder = Files.createTempDirectory("muster-interposer-");
            final Path source = folder.resolve("interposer.c");
            try (InputStream stream = Interposer.class.getResourceAsStream("interposer.c"))
            {
                Files.copy(stream, source, StandardCopyOption.REPLACE_EXISTING);
            }
            SystemTool.run("gcc", "-O2", "-shared", "-fPIC", "-o", library(), source.toString(), "-ldl");
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    private String library()
    {
        return folder.resolve("interposer.so").toString();
    }

    /** The first words of the command that starts a node. */
    public List<String> prefix(final String name)
    {
        control(name);
        return List.of("env", "LD_PRELOAD=" + library(), "MUSTER_FAULTS=" + folder.resolve(name));
    }

    private MappedByteBuffer control(final String name)
    {
        return controls.computeIfAbsent(name, (key) ->
        {
            try (FileChannel file = FileChannel.open(folder.resolve(name),
                StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE))
            {
                final MappedByteBuffer buffer = file.map(FileChannel.MapMode.READ_WRITE, 0, BYTES);
                buffer.order(ByteOrder.nativeOrder());
                return buffer;
            }
            catch (final IOException ex)
            {
                throw new UncheckedIOException(ex);
            }
        });
    }

    /** Delays each sync of the node; 0 for no delay. */
    public void slowSync(final LocalNode node, final long ms)
    {
        control(node.name()).putLong(SYNC_MS, ms);
    }

    /** Lets each sync of the node fail with an errno; 0 for success. */
    public void failSync(final LocalNode node, final int errno)
    {
        control(node.name()).putLong(SYNC_ERRNO, errno);
    }

    /** Moves the node's wall clock ahead of the machine's, or back if negative. */
    public void shiftClock(final LocalNode node, final long ms)
    {
        shiftClock(node.name(), ms);
    }

    /** Does the same for the process with the {@link #prefix} of a name. */
    public void shiftClock(final String name, final long ms)
    {
        control(name).putLong(CLOCK_MS, ms);
    }

    /** Delays each lookup of a host name by the node; 0 for no delay. */
    public void slowLookups(final LocalNode node, final long ms)
    {
        control(node.name()).putLong(LOOKUP_MS, ms);
    }

    /** Number of calls of the node that were altered so far. */
    public long alteredCalls(final LocalNode node)
    {
        return control(node.name()).getLong(HITS);
    }

    @Override
    public void close()
    {
        FileTrees.delete(folder);
    }
}
