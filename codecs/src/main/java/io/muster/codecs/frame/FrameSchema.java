package io.muster.codecs.frame;

import io.muster.codecs.GroupSizeEncodingDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.RefusalCode;
import org.agrona.DirectBuffer;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

/**
 * The messages of one schema. Its subclasses are generated from the schemas; see {@link MusterFrames}.
 * <p>
 * Has no state, so any thread may use it. {@link #check} allocates nothing, reads no byte outside of the frame, and
 * takes at most as many steps as the frame has bytes.
 */
public abstract class FrameSchema
{
    /** The frame ends before the end of its message. */
    protected static final int TRUNCATED = -1;
    /** A block does not have the length that its version defines. */
    protected static final int MALFORMED = -2;
    /** The first result that stands for a refusal code: the value of the code is subtracted from it. */
    protected static final int EXCESS = -3;

    protected static final int HEADER_BYTES = MessageHeaderDecoder.ENCODED_LENGTH;
    protected static final int GROUP_BYTES = GroupSizeEncodingDecoder.ENCODED_LENGTH;
    protected static final int COUNT_OFFSET = GroupSizeEncodingDecoder.numInGroupEncodingOffset();

    private static final int VERSION_OFFSET = MessageHeaderDecoder.versionEncodingOffset();

    private final int schemaId;
    private final int version;

    protected FrameSchema(final int schemaId, final int version)
    {
        this.schemaId = schemaId;
        this.version = version;
    }

    /**
     * Checks that a frame is exactly one message, header first, that is accepted here. If the result is {@link
     * RefusalCode#NONE}, every field, group and data of its decoder can be read.
     * <p>
     * A message of an earlier version may be shorter, and one of a later version may be longer. Fields may have any
     * value; lengths and counts above the limits of the schema are refused.
     *
     * @param flow the messages that are accepted here.
     * @return {@code NONE}, or the reason for the refusal.
     */
    public final RefusalCode check(final Flow flow, final DirectBuffer buffer, final int offset, final int length)
    {
        if (length < HEADER_BYTES)
        {
            return RefusalCode.FRAME_TRUNCATED;
        }
        if (uint16(buffer, offset + MessageHeaderDecoder.schemaIdEncodingOffset()) != schemaId)
        {
            return RefusalCode.SCHEMA_FOREIGN;
        }
        final int templateId = templateId(buffer, offset);
        final Flow message = flowOf(templateId);
        if (message == null || !flow.admits(message))
        {
            return RefusalCode.TEMPLATE_UNKNOWN;
        }
        final int end = offset + length;
        final int at = endOf(templateId, buffer, offset, end);
        return at == end || at >= 0 && version < uint16(buffer, offset + VERSION_OFFSET) ?
            RefusalCode.NONE : refusalOf(at);
    }

    /** True if the frame is exactly one message of this schema, from any sender. */
    public final boolean isWhole(final DirectBuffer buffer, final int offset, final int length)
    {
        return check(Flow.ANY, buffer, offset, length) == RefusalCode.NONE;
    }

    /**
     * Passes the fields of a message to a visitor.
     *
     * @return false, without calling the visitor, if the frame is not exactly one message of this schema.
     */
    public final boolean visit(
        final DirectBuffer buffer, final int offset, final int length, final MessageVisitor visitor)
    {
        if (!isWhole(buffer, offset, length))
        {
            return false;
        }
        visit(templateId(buffer, offset), buffer, offset, visitor);
        return true;
    }

    /** Returns the template id of the message at an offset, which must have a complete header. */
    public static int templateId(final DirectBuffer buffer, final int offset)
    {
        return uint16(buffer, offset + MessageHeaderDecoder.templateIdEncodingOffset());
    }

    /** Returns the flow of a message, or null if the schema has no message with this template id. */
    public abstract Flow flowOf(int templateId);

    /** Returns the name of a message, or null if the schema has no message with this template id. */
    public abstract String nameOf(int templateId);

    /** Returns the version of the schema that added a message, or {@link Integer#MAX_VALUE} if there is none. */
    public abstract int sinceVersion(int templateId);

    /** Returns the length of the fixed fields of a message in a version of the schema. */
    public abstract int blockLength(int templateId, int version);

    /** True if a message has data whose type ends in {@code Secret}, such as a password, a token or a key. */
    public abstract boolean hasCredential(int templateId);

    /** Passes the parts of a message to a trimmer. */
    protected abstract void trim(int templateId, MessageTrimmer trimmer);

    /** True for the id of this schema. */
    final boolean isOwn(final int id)
    {
        return id == schemaId;
    }

    /**
     * Finds the end of a message.
     *
     * @param end of the frame.
     * @return the index after the last byte that the schema knows, or one of the negative results of this class.
     */
    protected abstract int endOf(int templateId, DirectBuffer buffer, int offset, int end);

    /** Passes the fields of a complete message to a visitor. */
    protected abstract void visit(int templateId, DirectBuffer buffer, int offset, MessageVisitor visitor);

    private static RefusalCode refusalOf(final int result)
    {
        return switch (result)
        {
            case TRUNCATED -> RefusalCode.FRAME_TRUNCATED;
            default -> result <= EXCESS ? RefusalCode.get(EXCESS - result) : RefusalCode.FRAME_MALFORMED;
        };
    }

    /** Skips a block, whose length must match its version of the schema. */
    protected final int skipBlock(final DirectBuffer buffer, final int offset, final int end, final int lengthKnown)
    {
        final int length = uint16(buffer, offset);
        final int block = offset + HEADER_BYTES;
        return isWrongLength(length, lengthKnown, versionOf(buffer, offset)) ? MALFORMED :
            length > end - block ? TRUNCATED : block + length;
    }

    /** Skips a number of bytes. */
    protected static int skip(final int at, final int end, final long length)
    {
        return at < 0 ? at : length > end - at ? TRUNCATED : (int)(at + length);
    }

    /** True if a block does not have the length of its version. Blocks of later versions may be longer. */
    protected final boolean isWrongLength(final int length, final int lengthKnown, final int actingVersion)
    {
        return actingVersion > version ? length < lengthKnown : length != lengthKnown;
    }

    /** Skips data with a length of 16 bits. */
    protected static int skipData(
        final DirectBuffer buffer, final int at, final int end, final int bytesMax, final int excess)
    {
        if (at < 0 || end - at < Short.BYTES)
        {
            return at < 0 ? at : TRUNCATED;
        }
        final int length = uint16(buffer, at);
        final int bytes = at + Short.BYTES;
        return length > end - bytes ? TRUNCATED : length > bytesMax ? excess : bytes + length;
    }

    /** Skips data with a length of 32 bits. */
    protected static int skipLongData(
        final DirectBuffer buffer, final int at, final int end, final long bytesMax, final int excess)
    {
        if (at < 0 || end - at < Integer.BYTES)
        {
            return at < 0 ? at : TRUNCATED;
        }
        final long length = buffer.getInt(at, LITTLE_ENDIAN) & 0xFFFF_FFFFL;
        final int bytes = at + Integer.BYTES;
        return length > end - bytes ? TRUNCATED : length > bytesMax ? excess : (int)(bytes + length);
    }

    /** Returns the schema version with which a message was encoded. */
    protected static int versionOf(final DirectBuffer buffer, final int offset)
    {
        return uint16(buffer, offset + VERSION_OFFSET);
    }

    protected static int uint16(final DirectBuffer buffer, final int index)
    {
        return buffer.getShort(index, LITTLE_ENDIAN) & 0xFFFF;
    }

    /** Passes text of a fixed length to a visitor, without the zeros at its end. */
    protected static void visitChars(
        final String field,
        final DirectBuffer buffer,
        final int index,
        final int lengthMax,
        final MessageVisitor visitor)
    {
        int length = 0;
        while (length < lengthMax && buffer.getByte(index + length) != 0)
        {
            length++;
        }
        visitor.onText(field, buffer, index, length);
    }

    /** Passes text to a visitor, and returns the index after it. */
    protected static int visitText(
        final String field,
        final DirectBuffer buffer,
        final int at,
        final int lengthBytes,
        final MessageVisitor visitor)
    {
        final int length = lengthAt(buffer, at, lengthBytes);
        visitor.onText(field, buffer, at + lengthBytes, length);
        return at + lengthBytes + length;
    }

    /** Passes opaque bytes to a visitor, and returns the index after them. */
    protected static int visitBytes(
        final String field,
        final DirectBuffer buffer,
        final int at,
        final int lengthBytes,
        final MessageVisitor visitor)
    {
        final int length = lengthAt(buffer, at, lengthBytes);
        visitor.onBytes(field, buffer, at + lengthBytes, length);
        return at + lengthBytes + length;
    }

    /** Passes a nested message to a visitor, and returns the index after it. */
    protected static int visitNested(
        final String field,
        final DirectBuffer buffer,
        final int at,
        final int lengthBytes,
        final MessageVisitor visitor)
    {
        final int length = lengthAt(buffer, at, lengthBytes);
        visitor.onNested(field, buffer, at + lengthBytes, length);
        return at + lengthBytes + length;
    }

    /** Passes the length of a secret to a visitor, and returns the index after the secret. */
    protected static int visitSecret(
        final String field,
        final DirectBuffer buffer,
        final int at,
        final int lengthBytes,
        final MessageVisitor visitor)
    {
        final int length = lengthAt(buffer, at, lengthBytes);
        visitor.onSecret(field, length);
        return at + lengthBytes + length;
    }

    private static int lengthAt(final DirectBuffer buffer, final int at, final int lengthBytes)
    {
        return lengthBytes == Short.BYTES ? uint16(buffer, at) : buffer.getInt(at, LITTLE_ENDIAN);
    }
}
