package io.muster.master.engine.schema1;

import io.muster.codecs.CommandBatchDecoder;
import io.muster.codecs.CommandBatchEncoder;
import io.muster.codecs.CreateDecoder;
import io.muster.codecs.JoinDecoder;
import io.muster.codecs.LeaveDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.UserAckEncoder;
import io.muster.codecs.UserEnterDecoder;
import io.muster.codecs.UserRequestEncoder;
import io.muster.codecs.frame.Flow;
import io.muster.codecs.frame.FrameSchema;
import io.muster.master.engine.directory.UserDirectory;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import static io.muster.codecs.RefusalCode.NONE;
import static io.muster.codecs.frame.MusterFrames.FRAMES;
import static java.nio.ByteOrder.LITTLE_ENDIAN;

/** Converts a CommandBatch of schema 1 into batches of the present schema, each with at most one command. */
final class Schema1Batch
{
    private static final int HEADER_BYTES = MessageHeaderDecoder.ENCODED_LENGTH;
    private static final Flow COMMANDS = Flow.of("node>master");

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final MessageHeaderEncoder headerEncoder = new MessageHeaderEncoder();
    private final CommandBatchDecoder batch = new CommandBatchDecoder();
    private final CommandBatchEncoder batchEncoder = new CommandBatchEncoder();
    private final UserRequestEncoder userRequest = new UserRequestEncoder();
    private final UserAckEncoder userAck = new UserAckEncoder();
    private final UnsafeBuffer old = new UnsafeBuffer(0, 0);
    private final ExpandableArrayBuffer request = new ExpandableArrayBuffer();
    private final ExpandableArrayBuffer command = new ExpandableArrayBuffer();
    private final ExpandableArrayBuffer converted = new ExpandableArrayBuffer();
    private final UserDirectory users;

    private CommandBatchDecoder.CommandsDecoder commands;
    private long commandSeq;

    Schema1Batch(final UserDirectory users)
    {
        this.users = users;
    }

    /** Reads a whole CommandBatch. @return false if one of its commands is malformed. */
    boolean wrap(final DirectBuffer buffer, final int offset)
    {
        for (final CommandBatchDecoder.CommandsDecoder it : batch.wrapAndApplyHeader(buffer, offset, header).commands())
        {
            it.wrapMessage(old);
            if (requestIdOf(old) == 0 && FRAMES.check(COMMANDS, old, 0, old.capacity()) != NONE)
            {
                return false;
            }
        }
        commandSeq = batch.firstCommandSeq();
        commands = batch.sbeRewind().commands();
        return true;
    }

    /** Returns the template id of the player's request that a retired command stands for, or 0. */
    private static int requestIdOf(final DirectBuffer message)
    {
        final RetiredMessage retired = RetiredMessage.of(message, 0, message.capacity());
        return retired == null ? 0 : switch (retired)
        {
            case CREATE_INSTANCE -> CreateDecoder.TEMPLATE_ID;
            case JOIN_INSTANCE -> JoinDecoder.TEMPLATE_ID;
            case LEAVE_INSTANCE -> LeaveDecoder.TEMPLATE_ID;
            default -> 0;
        };
    }

    int nodeId()
    {
        return batch.nodeId();
    }

    long incarnation()
    {
        return batch.incarnation();
    }

    boolean hasNext()
    {
        return commands.hasNext();
    }

    /** Writes a batch with the next command into {@link #converted}, or a heartbeat. @return its length. */
    int convertNext()
    {
        final CommandBatchEncoder.CommandsEncoder group = batchEncoder.wrapAndApplyHeader(converted, 0, headerEncoder)
            .incarnation(incarnation())
            .firstCommandSeq(commandSeq++)
            .ackedEventSeq(0)
            .nodeId(nodeId())
            .commandsCount(hasNext() ? 1 : 0);
        if (hasNext())
        {
            commands.next().wrapMessage(old);
            final int requestId = requestIdOf(old);
            final int length = requestId == 0 ? copyCommand() : convertRequest(requestId);
            group.next().putMessage(command, 0, length);
        }
        return batchEncoder.limit();
    }

    DirectBuffer converted()
    {
        return converted;
    }

    /** A player that resumes acknowledges nothing: the old release kept the last reply until the next request. */
    private int copyCommand()
    {
        command.putBytes(0, old, 0, old.capacity());
        if (FrameSchema.templateId(old, 0) == UserEnterDecoder.TEMPLATE_ID)
        {
            command.putLong(HEADER_BYTES + UserEnterDecoder.eventSeqEncodingOffset(), 0);
        }
        return old.capacity();
    }

    /** Converts a retired command, whose fields are the user's id and those of the player's request in schema 1. */
    private int convertRequest(final int requestId)
    {
        final int fields = HEADER_BYTES + Long.BYTES;
        final long userId = old.getLong(HEADER_BYTES, LITTLE_ENDIAN);
        final long requestSeq = old.getLong(fields, LITTLE_ENDIAN);
        final int user = users.byId(userId);
        if (user != UserDirectory.NONE)
        {
            // The old release did not limit the rate of new instances.
            users.replies().setCreatesUntilMs(user, 0);
            if (users.isPending(user) && requestSeq > users.requestSeq(user))
            {
                // It refused such a request without using up its number. This command changes nothing either.
                return userAck.wrapAndApplyHeader(command, 0, headerEncoder).userId(userId).eventSeq(0).limit();
            }
        }
        final int blockLength = old.capacity() - fields;
        headerEncoder.wrap(request, 0).blockLength(blockLength).templateId(requestId)
            .schemaId(MessageHeaderDecoder.SCHEMA_ID).version(Schema1Log.VERSION);
        request.putBytes(HEADER_BYTES, old, fields, blockLength);
        return userRequest.wrapAndApplyHeader(command, 0, headerEncoder).userId(userId).requestSeq(requestSeq)
            .ackedEventSeq(0).putMessage(request, 0, HEADER_BYTES + blockLength).limit();
    }
}
