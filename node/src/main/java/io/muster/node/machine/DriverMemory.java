package io.muster.node.machine;

import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;

/**
 * The space that a media driver needs for its files, usually in {@code /dev/shm}. A container has 64 MiB there unless
 * its operator asks for more, and all processes of a container share it.
 *
 * @param fixedBytes for the driver, and for the connections that every process of its kind has.
 * @param nodeBytes  for the connection to one more node.
 */
public record DriverMemory(long fixedBytes, long nodeBytes)
{
    /**
     * Memory for counters, 128 bytes each; their descriptions take four times as much. A connection to another node has
     * about a dozen, so this is enough for a thousand nodes.
     */
    public static final int COUNTER_VALUES_BYTES = 2 << 20;
    /** Memory for the log of distinct errors; the driver accepts no less. */
    public static final int ERROR_LOG_BYTES = 4 << 20;

    private static final int TERMS_PER_STREAM = 3;
    private static final int STREAM_HEAD_BYTES = 4 << 10;
    private static final int NODES_EXPECTED = 16;
    /** Command buffers, 1 MiB each way, and a report of packet losses. */
    private static final long OTHER_BYTES = 3L << 20;
    private static final long SPARSE_FROM_BYTES = 1L << 30;

    /**
     * Returns the space that a process needs.
     *
     * @param ownStreams     streams that it has without other nodes, or with the masters only.
     * @param streamsPerNode streams to and from each other node.
     * @param termBytes      the longest terms of its streams.
     */
    public static DriverMemory of(final int ownStreams, final int streamsPerNode, final long termBytes)
    {
        final long streamBytes = streamBytes(termBytes);
        return new DriverMemory(
            5L * COUNTER_VALUES_BYTES + ERROR_LOG_BYTES + OTHER_BYTES + ownStreams * streamBytes,
            streamsPerNode * streamBytes);
    }

    /** Returns the size of a stream's file: three terms and a head. */
    public static long streamBytes(final long termBytes)
    {
        return TERMS_PER_STREAM * termBytes + STREAM_HEAD_BYTES;
    }

    /** Returns the same with more fixed memory. */
    public DriverMemory plus(final long bytes)
    {
        return new DriverMemory(fixedBytes + bytes, nodeBytes);
    }

    /**
     * Checks the free space.
     *
     * @param bytesMin more than this is free if the operator demands it.
     * @param warnings receives a sentence if there is space for few other nodes only.
     * @return true if there is so much space that files can be sparse. Otherwise their memory must be allocated at
     *     once, because a process dies when it writes to a sparse file and there is no memory left.
     * @throws CodedException SHARED_MEMORY_SHORT if the process cannot work.
     */
    public boolean check(final Path directory, final long bytesMin, final Consumer<String> warnings)
    {
        Path folder = directory.toAbsolutePath().getParent();
        while (!Files.exists(folder))
        {
            folder = folder.getParent();
        }
        final long freeBytes = freeBytes(folder);
        final long neededBytes = Math.max(bytesMin, fixedBytes + nodeBytes);
        if (freeBytes < neededBytes)
        {
            throw new CodedException(ErrorCode.SHARED_MEMORY_SHORT, folder + " has " +
                mebibytes(freeBytes) + " free, but the media driver needs " + mebibytes(neededBytes));
        }
        final long nodes = (freeBytes - fixedBytes) / nodeBytes;
        if (nodes < NODES_EXPECTED)
        {
            warnings.accept(ErrorCode.STREAM_REFUSED.code() + " " + folder + " has " +
                mebibytes(freeBytes) + " free, which is enough for connections to " + nodes + " other nodes; " +
                mebibytes(fixedBytes + NODES_EXPECTED * nodeBytes) + " are enough for " +
                NODES_EXPECTED);
        }
        return freeBytes >= SPARSE_FROM_BYTES;
    }

    private static long freeBytes(final Path folder)
    {
        try
        {
            return Files.getFileStore(folder).getUsableSpace();
        }
        catch (final IOException ex)
        {
            throw new CodedException(ErrorCode.DIRECTORY_UNWRITABLE, "cannot read the free space of " + folder, ex);
        }
    }

    private static String mebibytes(final long bytes)
    {
        return (bytes >> 20) + " MiB";
    }
}
