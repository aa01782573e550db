package io.muster.codecs.frame;

import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

import static io.muster.codecs.frame.FrameSchema.GROUP_BYTES;
import static io.muster.codecs.frame.FrameSchema.HEADER_BYTES;
import static java.nio.ByteOrder.LITTLE_ENDIAN;

/**
 * Converts messages to an earlier version of the schema: it leaves out the fields, groups and data that this version
 * does not have. A message that the version does not have at all gets the template id 0, which is unknown in every
 * version. So a build that knows later versions treats the result as an earlier build treats the original.
 * <p>
 * One thread owns a trimmer. Converting allocates nothing and reads no byte outside of the frame.
 */
public final class MessageTrimmer
{
    private static final int TEMPLATE_OFFSET = 2;
    private static final int SCHEMA_OFFSET = 4;
    private static final int VERSION_OFFSET = 6;
    private static final int UNKNOWN_TEMPLATE = 0;

    private final FrameSchema schema;
    private final int versionMax;
    private final boolean keepsCredentials;
    private DirectBuffer source;
    private MutableDirectBuffer target;
    private int from;
    private int end;
    private int to;
    /** The version of the result: that of the message, or {@link #versionMax} if it is later. */
    private int version;
    private boolean isLater;
    private boolean isMalformed;

    /**
     * @param schema     of the messages.
     * @param versionMax the highest version of the results.
     */
    public MessageTrimmer(final FrameSchema schema, final int versionMax)
    {
        this(schema, versionMax, true);
    }

    private MessageTrimmer(final FrameSchema schema, final int versionMax, final boolean keepsCredentials)
    {
        this.schema = schema;
        this.versionMax = versionMax;
        this.keepsCredentials = keepsCredentials;
    }

    /**
     * Returns a trimmer that also empties each credential, and fills other secret data with zeros. Check each message
     * first, since a malformed one is copied whole.
     */
    public static MessageTrimmer withoutCredentials(final FrameSchema schema, final int versionMax)
    {
        return new MessageTrimmer(schema, versionMax, false);
    }

    /**
     * Converts a message, and the messages within it. A malformed message is copied unchanged.
     *
     * @param result receives the message. It may be the source at the same offset if no part of it is malformed.
     * @return the length of the result, which is at most that of the message.
     */
    public int trim(
        final DirectBuffer message,
        final int offset,
        final int length,
        final MutableDirectBuffer result,
        final int resultOffset)
    {
        source = message;
        target = result;
        from = offset;
        end = offset + length;
        to = resultOffset;
        isMalformed = false;
        message();
        if (isMalformed)
        {
            result.putBytes(resultOffset, message, offset, length);
            return length;
        }
        return to - resultOffset;
    }

    private void message()
    {
        if (end - from < HEADER_BYTES || !schema.isOwn(FrameSchema.uint16(source, from + SCHEMA_OFFSET)))
        {
            copy(end - from);
            return;
        }
        final int header = to;
        final int templateId = FrameSchema.templateId(source, from);
        final int actingVersion = FrameSchema.versionOf(source, from);
        if (schema.sinceVersion(templateId) > versionMax)
        {
            copy(end - from);
            target.putShort(header + TEMPLATE_OFFSET, (short)UNKNOWN_TEMPLATE, LITTLE_ENDIAN);
            return;
        }
        isLater = actingVersion > versionMax;
        version = Math.min(versionMax, actingVersion);
        schema.trim(templateId, this);
        isMalformed |= actingVersion <= versionMax && from != end;
        from = end;
        target.putShort(header + VERSION_OFFSET, (short)Math.min(versionMax, actingVersion), LITTLE_ENDIAN);
    }

    /** True if the result has the parts that a version added. */
    boolean has(final int sinceVersion)
    {
        return version >= sinceVersion;
    }

    /** Copies the header and the fixed fields. @param known their length in the version of the result. */
    void block(final int known)
    {
        final int length = FrameSchema.uint16(source, from);
        target.putShort(to, (short)known, LITTLE_ENDIAN);
        target.putBytes(to + Short.BYTES, source, from + Short.BYTES, HEADER_BYTES - Short.BYTES);
        from += HEADER_BYTES;
        to += HEADER_BYTES;
        entry(length, known);
    }

    /** Returns the length of the entries of the next group. */
    int entryLength()
    {
        return end - from < GROUP_BYTES ? 0 : FrameSchema.uint16(source, from);
    }

    /** Copies the dimensions of a group. @return the number of its entries. */
    int group(final int known)
    {
        if (isMalformed || end - from < GROUP_BYTES || isWrongLength(entryLength(), known))
        {
            isMalformed = true;
            return 0;
        }
        final int count = FrameSchema.uint16(source, from + FrameSchema.COUNT_OFFSET);
        copy(GROUP_BYTES);
        target.putShort(to - GROUP_BYTES, (short)known, LITTLE_ENDIAN);
        return count;
    }

    /** Copies the fixed fields of an entry, without those that the version of the result does not have. */
    void entry(final int length, final int known)
    {
        isMalformed |= length > end - from || isWrongLength(length, known);
        if (!isMalformed)
        {
            copy(known);
            from += length - known;
        }
    }

    private boolean isWrongLength(final int length, final int known)
    {
        return isLater ? length < known : length != known;
    }

    /** Copies data and its length. */
    void data(final int lengthBytes)
    {
        final long length = dataLength(lengthBytes);
        if (!isMalformed)
        {
            copy(lengthBytes + (int)length);
        }
    }

    /** Copies a credential and its length, or writes the length 0, so that not even the length is kept. */
    void credential(final int lengthBytes)
    {
        final long length = dataLength(lengthBytes);
        if (keepsCredentials)
        {
            data(lengthBytes);
        }
        else if (!isMalformed)
        {
            target.setMemory(to, lengthBytes, (byte)0);
            to += lengthBytes;
            from += lengthBytes + (int)length;
        }
    }

    /** Copies other secret data and its length, or as many zeros. */
    void secret(final int lengthBytes)
    {
        final int start = to + lengthBytes;
        data(lengthBytes);
        if (!keepsCredentials && !isMalformed)
        {
            target.setMemory(start, to - start, (byte)0);
        }
    }

    /** Converts a message within this one. */
    void nested(final int lengthBytes)
    {
        final int length = (int)dataLength(lengthBytes);
        if (isMalformed)
        {
            return;
        }
        final int outerEnd = end;
        final int outerVersion = version;
        final boolean isOuterLater = isLater;
        final int lengthAt = to;
        copy(lengthBytes);
        final int start = from;
        end = from + length;
        message();
        if (isMalformed)
        {
            from = start;
            to = lengthAt + lengthBytes;
            keepMalformed(length);
        }
        target.putShort(lengthAt, (short)(to - lengthAt - lengthBytes), LITTLE_ENDIAN);
        end = outerEnd;
        version = outerVersion;
        isLater = isOuterLater;
    }

    /**
     * Copies a malformed message within another one, such as a player's request, so that the rest is still converted.
     * If the earlier build takes its version for a later one, so must this build: the reason for the refusal depends
     * on that.
     */
    private void keepMalformed(final int length)
    {
        final int header = to;
        final boolean wasLater = FrameSchema.versionOf(source, from) > versionMax;
        isMalformed = false;
        copy(length);
        if (wasLater)
        {
            target.putShort(header + VERSION_OFFSET, Short.MAX_VALUE, LITTLE_ENDIAN);
        }
    }

    private long dataLength(final int lengthBytes)
    {
        isMalformed |= end - from < lengthBytes;
        final long length = isMalformed ? 0 : lengthBytes == Short.BYTES ? FrameSchema.uint16(source, from) :
            source.getInt(from, LITTLE_ENDIAN) & 0xFFFF_FFFFL;
        isMalformed |= length > end - from - lengthBytes;
        return length;
    }

    private void copy(final int length)
    {
        target.putBytes(to, source, from, length);
        from += length;
        to += length;
    }
}
