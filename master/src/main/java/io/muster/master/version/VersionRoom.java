package io.muster.master.version;

import io.muster.node.disk.DurableFiles;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.LongUnaryOperator;

/**
 * The disk space that the files of versions may take on one replica. No setting lets them take the space without which
 * the master stops. Each method lets the budget of a server make room first, and returns the bytes that may be written.
 * Any thread may use this class.
 */
public final class VersionRoom
{
    /** The log grows while a file arrives. */
    private static final long LOG_MARGIN_BYTES = 32L << 20;

    private final Path masterDir;
    private final long scratchBytesMin;
    private final long bundleBytesMin;
    private final long pageBytesMin;
    private volatile LongUnaryOperator budget = (neededBytes) -> Long.MAX_VALUE;

    /**
     * @param lowBytes       the free space below which the master stops.
     * @param bundleBytesMin the free space that a bundle leaves.
     * @param pageBytesMin   the free space that a large page leaves.
     */
    public VersionRoom(final Path masterDir, final long lowBytes, final long bundleBytesMin, final long pageBytesMin)
    {
        this.masterDir = masterDir;
        scratchBytesMin = lowBytes + LOG_MARGIN_BYTES;
        this.bundleBytesMin = Math.max(scratchBytesMin, bundleBytesMin);
        this.pageBytesMin = Math.max(scratchBytesMin, pageBytesMin);
    }

    /** @param ofServer deletes other files for a number of bytes, and returns the bytes that its budget allows. */
    public void useBudget(final LongUnaryOperator ofServer)
    {
        budget = ofServer;
    }

    /** Returns the room for a temporary file on the disk of the master. The budget does not limit such a file. */
    public long forScratch(final long neededBytes)
    {
        budget.applyAsLong(neededBytes);
        return Math.max(0, masterDir.toFile().getUsableSpace() - scratchBytesMin);
    }

    long forBundle(final long neededBytes) throws IOException
    {
        return above(bundleBytesMin, neededBytes);
    }

    long forPage(final long neededBytes) throws IOException
    {
        return above(pageBytesMin, neededBytes);
    }

    private long above(final long freeBytesMin, final long neededBytes) throws IOException
    {
        final long allowed = budget.applyAsLong(neededBytes);
        final long free = Files.getFileStore(DurableFiles.createDirectories(masterDir)).getUsableSpace();
        return Math.max(0, Math.min(allowed, free - freeBytesMin));
    }

    /** Returns the sentence for a refusal. */
    static String lackOf(final String subject, final long neededBytes, final long roomBytes)
    {
        return subject + " needs " + -(-neededBytes >> 20) + " MiB more, and " + (roomBytes >> 20) +
            " MiB are left within node.diskMin, master.diskLow and server.diskMax";
    }
}
