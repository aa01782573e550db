package io.muster.codecs;

import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

/**
 * Encodes the cells of RecordsFound, as {@link CellKind} describes; {@link RecordsReader} decodes them. Each method
 * returns the number of bytes written. Allocates nothing.
 */
public final class Cells
{
    /** Bytes of the longest text. */
    public static final int TEXT_BYTES_MAX = 255;

    /** Bytes of an attribute: its name, its value and its kind. */
    public static final int ATTRIBUTE_BYTES = 2 * Long.BYTES + Byte.BYTES;

    private Cells()
    {
    }

    /**
     * Writes a number.
     *
     * @param bytes 1, 2, 4 or 8; higher bytes of the number are dropped.
     */
    public static int putNumber(final MutableDirectBuffer into, final int index, final long number, final int bytes)
    {
        switch (bytes)
        {
            case Byte.BYTES -> into.putByte(index, (byte)number);
            case Short.BYTES -> into.putShort(index, (short)number, LITTLE_ENDIAN);
            case Integer.BYTES -> into.putInt(index, (int)number, LITTLE_ENDIAN);
            default -> into.putLong(index, number, LITTLE_ENDIAN);
        }
        return bytes;
    }

    /** Writes a text of at most {@link #TEXT_BYTES_MAX} bytes, without the zeros at its end. */
    public static int putText(
        final MutableDirectBuffer into, final int index, final DirectBuffer text, final int offset, final int bytesMax)
    {
        int length = bytesMax;
        while (length > 0 && text.getByte(offset + length - 1) == 0)
        {
            length--;
        }
        into.putByte(index, (byte)length);
        into.putBytes(index + 1, text, offset, length);
        return 1 + length;
    }

    /** Writes a text of at most {@link #TEXT_BYTES_MAX} ASCII characters. */
    public static int putText(final MutableDirectBuffer into, final int index, final String text)
    {
        into.putByte(index, (byte)text.length());
        return 1 + into.putStringWithoutLengthAscii(index + 1, text);
    }

    /** Writes one attribute. The caller writes the count of attributes before the first one. */
    public static int putAttribute(
        final MutableDirectBuffer into, final int index, final long name, final long value, final AttributeKind kind)
    {
        into.putLong(index, name, LITTLE_ENDIAN);
        into.putLong(index + Long.BYTES, value, LITTLE_ENDIAN);
        into.putByte(index + 2 * Long.BYTES, (byte)kind.value());
        return ATTRIBUTE_BYTES;
    }
}
