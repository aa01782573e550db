package io.muster.master.engine.slab;

import org.agrona.UnsafeApi;

/** A growing array of 64-bit words outside the heap. Words that were never written are zero. */
final class WordArray
{
    private final ChunkedMemory chunks = new ChunkedMemory(Long.BYTES);

    long get(final int word)
    {
        return word < chunks.capacity() ? UnsafeApi.getLong(chunks.address(word)) : 0;
    }

    void put(final int word, final long value)
    {
        chunks.ensure(word);
        UnsafeApi.putLong(chunks.address(word), value);
    }

    /** Returns the number of words for which memory is allocated. */
    int capacity()
    {
        return chunks.capacity();
    }

    long bytes()
    {
        return chunks.bytes();
    }
}
