package io.muster.master.engine.schema1;

import io.muster.codecs.GameTypes;
import io.muster.codecs.GroupSizeEncodingDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.frame.FrameSchema;
import io.muster.codecs.frame.MessageVisitor;
import org.agrona.DirectBuffer;

import java.util.List;
import java.util.stream.Stream;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

/**
 * The messages that logs and captures of schema 1 contain, and that the schema no longer has. The other retired
 * messages passed only between the console and a master, so no file has them.
 */
public enum RetiredMessage
{
    CREATE_INSTANCE(53, "CreateInstance", Part.USER_ID, Part.REQUEST_SEQ, Part.GAME_TYPE, Part.SEATS_MAX),
    JOIN_INSTANCE(54, "JoinInstance", Part.USER_ID, Part.REQUEST_SEQ, Part.INSTANCE_ID),
    LEAVE_INSTANCE(55, "LeaveInstance", Part.USER_ID, Part.REQUEST_SEQ, Part.INSTANCE_ID),
    REQUEST_REFUSED(86, "RequestRefused", Part.USER_ID, Part.REQUEST_SEQ, Part.EVENT_SEQ, Part.CODE),
    FIND_INSTANCES(120, "FindInstances", Part.QUERY_ID, Part.POSITION, Part.NODE_ID, Part.GAME_TYPE, Part.COUNT_MAX),
    /** A group of instances follows the fields. */
    INSTANCES_FOUND(121, "InstancesFound", Part.QUERY_ID, Part.POSITION);

    private static final int HEADER_BYTES = MessageHeaderDecoder.ENCODED_LENGTH;
    private static final int GROUP_BYTES = GroupSizeEncodingDecoder.ENCODED_LENGTH;
    private static final List<Part> INSTANCE = List.of(Part.INSTANCE_ID, Part.SEATS_TAKEN, Part.SEATS_MAX);
    private static final int INSTANCE_BYTES = INSTANCE.stream().mapToInt((part) -> part.bytes).sum();
    private static final RetiredMessage[] ALL = values();

    private final int templateId;
    private final String messageName;
    private final List<Part> parts;
    private final int blockLength;

    RetiredMessage(final int templateId, final String messageName, final Part... parts)
    {
        this.templateId = templateId;
        this.messageName = messageName;
        this.parts = List.of(parts);
        blockLength = Stream.of(parts).mapToInt((part) -> part.bytes).sum();
    }

    /** Returns the name of the retired message with a template id, or null. */
    public static String nameOf(final int templateId)
    {
        final RetiredMessage message = byId(templateId);
        return message == null ? null : message.messageName;
    }

    private static RetiredMessage byId(final int templateId)
    {
        for (final RetiredMessage message : ALL)
        {
            if (message.templateId == templateId)
            {
                return message;
            }
        }
        return null;
    }

    /** Returns the retired message that a frame is, or null if the frame is not exactly one such message. */
    public static RetiredMessage of(final DirectBuffer buffer, final int offset, final int length)
    {
        final RetiredMessage message = length < HEADER_BYTES ? null : byId(FrameSchema.templateId(buffer, offset));
        return message != null && message.isWhole(buffer, offset, length) ? message : null;
    }

    private boolean isWhole(final DirectBuffer buffer, final int offset, final int length)
    {
        if (uint16(buffer, offset + MessageHeaderDecoder.schemaIdEncodingOffset()) != MessageHeaderDecoder.SCHEMA_ID ||
            uint16(buffer, offset + MessageHeaderDecoder.versionEncodingOffset()) > Schema1Log.VERSION ||
            uint16(buffer, offset) != blockLength)
        {
            return false;
        }
        final int group = offset + HEADER_BYTES + blockLength;
        final int rest = offset + length - group;
        return this != INSTANCES_FOUND ? rest == 0 : rest >= GROUP_BYTES && uint16(buffer, group) == INSTANCE_BYTES &&
            rest == GROUP_BYTES + countOf(buffer, group) * INSTANCE_BYTES;
    }

    /** Passes the fields of a frame to a visitor. {@link #of} has returned this message for the frame. */
    public void visit(final DirectBuffer buffer, final int offset, final MessageVisitor visitor)
    {
        visitor.onMessage(messageName);
        int at = visit(parts, buffer, offset + HEADER_BYTES, visitor);
        if (this == INSTANCES_FOUND)
        {
            final int count = countOf(buffer, at);
            visitor.onGroup("instances", count);
            at += GROUP_BYTES;
            for (int i = 0; i < count; i++)
            {
                visitor.onEntry(i);
                at = visit(INSTANCE, buffer, at, visitor);
                visitor.onEntryEnd();
            }
            visitor.onGroupEnd();
        }
        visitor.onMessageEnd();
    }

    private static int visit(
        final List<Part> fields, final DirectBuffer buffer, final int offset, final MessageVisitor visitor)
    {
        int at = offset;
        for (final Part field : fields)
        {
            field.visit(buffer, at, visitor);
            at += field.bytes;
        }
        return at;
    }

    private static int countOf(final DirectBuffer buffer, final int group)
    {
        return uint16(buffer, group + GroupSizeEncodingDecoder.numInGroupEncodingOffset());
    }

    private static int uint16(final DirectBuffer buffer, final int index)
    {
        return buffer.getShort(index, LITTLE_ENDIAN) & 0xFFFF;
    }

    /** A field of a message. */
    private enum Part
    {
        USER_ID("userId", Long.BYTES),
        REQUEST_SEQ("requestSeq", Long.BYTES),
        EVENT_SEQ("eventSeq", Long.BYTES),
        INSTANCE_ID("instanceId", Long.BYTES),
        QUERY_ID("queryId", Long.BYTES),
        POSITION("position", Long.BYTES),
        NODE_ID("nodeId", Integer.BYTES),
        GAME_TYPE("gameType", GameTypes.LENGTH),
        CODE("code", Short.BYTES),
        SEATS_MAX("seatsMax", Byte.BYTES),
        SEATS_TAKEN("seatsTaken", Byte.BYTES),
        COUNT_MAX("instancesMax", Byte.BYTES);

        private final String field;
        private final int bytes;

        Part(final String field, final int bytes)
        {
            this.field = field;
            this.bytes = bytes;
        }

        private void visit(final DirectBuffer buffer, final int at, final MessageVisitor visitor)
        {
            switch (this)
            {
                case GAME_TYPE ->
                {
                    int length = 0;
                    while (length < bytes && buffer.getByte(at + length) != 0)
                    {
                        length++;
                    }
                    visitor.onText(field, buffer, at, length);
                }
                case CODE ->
                {
                    final RefusalCode code = RefusalCode.get(uint16(buffer, at));
                    visitor.onChoice(field, code == RefusalCode.SBE_UNKNOWN ? null : code.name(), uint16(buffer, at));
                }
                case NODE_ID -> visitor.onNumber(field, buffer.getInt(at, LITTLE_ENDIAN));
                case SEATS_MAX, SEATS_TAKEN, COUNT_MAX -> visitor.onNumber(field, buffer.getByte(at) & 0xFF);
                default -> visitor.onNumber(field, buffer.getLong(at, LITTLE_ENDIAN));
            }
        }
    }
}
