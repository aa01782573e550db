package io.muster.master.engine.slab;

/**
 * A field of a record: its offset in the block and its width.
 *
 * @param name   for queries, plans and error messages.
 * @param offset in the block, in bytes; a multiple of the width (of 8 for text).
 * @param bytes  1, 2, 4 or 8 for a number; more for text, padded with zeros.
 */
public record Field(String name, int offset, int bytes)
{
    /**
     * Checks the alignment, which keeps each number within one word of the digest.
     *
     * @throws IllegalArgumentException for a misaligned field.
     */
    public Field
    {
        final boolean number = bytes == 1 || bytes == 2 || bytes == 4 || bytes == 8;
        final int alignment = number ? bytes : Long.BYTES;
        if (offset % alignment != 0 || !number && bytes % Long.BYTES != 0)
        {
            throw new IllegalArgumentException(name + ": " + bytes + " bytes at " + offset + " are not aligned");
        }
    }

    /** True if a number fits. A field of one byte is unsigned, wider ones are signed. */
    public boolean canHold(final long number)
    {
        final int spare = Long.SIZE - bytes * Byte.SIZE;
        return number == (bytes == Byte.BYTES ? number << spare >>> spare : number << spare >> spare);
    }

    /** Returns the number in the word that contains the field. */
    long valueIn(final long word)
    {
        final int spare = Long.SIZE - bytes * Byte.SIZE;
        final long highest = word << spare - offset * Byte.SIZE; // A shift uses the lowest six bits of its distance.
        return bytes == Byte.BYTES ? highest >>> spare : highest >> spare;
    }

    /** True if the field is padded text, false if it is a number. */
    public boolean isText()
    {
        return bytes > Long.BYTES;
    }
}
