package io.muster.game.spool;

import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * The segment files of a spool: a directory in a node, memory in the simulation. A segment is named by its base, which
 * is the log position of its first record. Offsets count from the start of the file.
 */
public interface SpoolDisk extends AutoCloseable
{
    /** True if a spool has been opened here before. */
    boolean exists();

    /**
     * Creates the directory if necessary, and locks it. The call may be repeated.
     *
     * @return the bases of all segments in ascending order.
     */
    long[] open() throws IOException;

    /** Creates an empty segment whose name survives a loss of power. Does nothing if the segment exists. */
    void create(long base) throws IOException;

    long length(long base) throws IOException;

    /** Fills the buffer. */
    void read(long base, long offset, ByteBuffer into) throws IOException;

    /** Writes the whole buffer. After an exception any part of it may have been written. */
    void write(long base, long offset, ByteBuffer from) throws IOException;

    /** Returns when the contents of a segment survive a loss of power. */
    void sync(long base) throws IOException;

    void truncate(long base, long length) throws IOException;

    /** Deletes a segment, which does not return after a loss of power. */
    void delete(long base) throws IOException;

    /** Returns the name of a segment for an operator. */
    String nameOf(long base);

    @Override
    void close();
}
