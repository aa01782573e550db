package io.muster.world.store;

/**
 * A stored entry of a list.
 *
 * @param number rises by one for each entry of the list, from 1.
 * @param timeMs the time of the append.
 */
public record ListEntry(long number, long id, long timeMs, long expiresMs, byte[] contents)
{
    /** Bytes of the contents. Longer contents are refused with DOCUMENT_TOO_LARGE. */
    public static final int BYTES_MAX = 16_384;

    /** Entries of one append. More are refused with WRITE_MALFORMED. */
    public static final int APPENDED_MAX = 16;
}
