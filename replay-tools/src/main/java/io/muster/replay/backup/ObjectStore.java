package io.muster.replay.backup;

import io.muster.node.disk.DurableFiles.FileContent;

import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.util.Map;
import java.util.function.Predicate;

/** The objects below one prefix of a bucket. Keys lack that prefix. Each method throws S3_FAILED if the store fails. */
interface ObjectStore extends AutoCloseable
{
    /** A larger file is sent in parts. */
    int PART_BYTES = 8 << 20;

    /** An entry of a listing. @param time of its upload, by the clock of the store. */
    record StoredObject(long bytes, Instant time)
    {
    }

    /** Returns the objects with some keys. */
    Map<String, StoredObject> list(Predicate<String> isWanted);

    /** Announces the size of the next transfers together, for the lines of progress. */
    default void expect(final long bytes)
    {
    }

    /** Returns the content of an object that has a known size. */
    InputStream read(String key, long bytes);

    /**
     * Stores an object, which appears whole or not at all. A failure may leave parts.
     *
     * @param bytes about its size.
     */
    void put(String key, long bytes, FileContent content) throws IOException;

    /** Deletes the parts that failed uploads to a key have left. */
    void deleteParts(String key);

    void delete(String key);

    /** Removes for good some of the objects that a bucket with versions only hides after their deletion. */
    default void purge(final Predicate<String> isWanted)
    {
    }

    @Override
    void close();
}
