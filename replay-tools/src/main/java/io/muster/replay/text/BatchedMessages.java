package io.muster.replay.text;

import io.muster.codecs.CommandBatchDecoder;
import io.muster.codecs.EventBatchDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.frame.FrameSchema;
import org.agrona.DirectBuffer;

import static io.muster.codecs.frame.MusterFrames.FRAMES;

/**
 * Iterates over the messages of a CommandBatch or an EventBatch: call {@link #wrapCommands} or {@link #wrapEvents},
 * then {@link #next} before each message. The batch is complete; its messages may be any bytes.
 */
public final class BatchedMessages
{
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final CommandBatchDecoder commandBatch = new CommandBatchDecoder();
    private final EventBatchDecoder eventBatch = new EventBatchDecoder();

    private CommandBatchDecoder.CommandsDecoder commands;
    private EventBatchDecoder.EventsDecoder events;
    private DirectBuffer buffer;
    private boolean areCommands;
    private boolean isSingle;
    private int nodeId;
    private long incarnation;
    private long firstSeq;
    private long ackedSeq;
    private int count;
    private int index;
    private int offset;
    private int length;

    /** @return false if the bytes are not a complete CommandBatch. */
    public boolean wrapCommands(final DirectBuffer source, final int at, final int bytes)
    {
        if (!wrap(CommandBatchDecoder.TEMPLATE_ID, source, at, bytes))
        {
            return false;
        }
        commandBatch.wrapAndApplyHeader(source, at, header);
        nodeId = commandBatch.nodeId();
        incarnation = commandBatch.incarnation();
        firstSeq = commandBatch.firstCommandSeq();
        ackedSeq = commandBatch.ackedEventSeq();
        commands = commandBatch.commands();
        count = commands.count();
        areCommands = true;
        return true;
    }

    /**
     * Wraps an entry of the log. A command of an operator is an entry of its own, which has the node 0 and no number.
     *
     * @return false for a probe, and for bytes that are no complete message.
     */
    public boolean wrapEntry(final DirectBuffer source, final int at, final int bytes)
    {
        if (wrapCommands(source, at, bytes))
        {
            return true;
        }
        isSingle = FRAMES.isWhole(source, at, bytes) && ProbeEntries.idOf(source, at, bytes) == 0;
        count = isSingle ? 1 : 0;
        nodeId = 0;
        incarnation = 0;
        firstSeq = 0;
        offset = at;
        length = bytes;

        return isSingle;
    }

    /** @return false if the bytes are not a complete EventBatch. */
    public boolean wrapEvents(final DirectBuffer source, final int at, final int bytes)
    {
        if (!wrap(EventBatchDecoder.TEMPLATE_ID, source, at, bytes))
        {
            return false;
        }
        eventBatch.wrapAndApplyHeader(source, at, header);
        nodeId = eventBatch.nodeId();
        incarnation = eventBatch.incarnation();
        firstSeq = eventBatch.firstEventSeq();
        ackedSeq = eventBatch.appliedCommandSeq();
        events = eventBatch.events();
        count = events.count();
        areCommands = false;
        return true;
    }

    private boolean wrap(final int templateId, final DirectBuffer source, final int at, final int bytes)
    {
        buffer = source;
        count = 0;
        index = -1;
        isSingle = false;
        return FRAMES.isWhole(source, at, bytes) && FrameSchema.templateId(source, at) == templateId;
    }

    /** Moves to the next message. @return false if there is none. */
    public boolean next()
    {
        if (index + 1 >= count)
        {
            return false;
        }
        index++;
        if (isSingle)
        {
            return true;
        }
        if (areCommands)
        {
            commands.next();
            offset = commandBatch.limit() + CommandBatchDecoder.CommandsDecoder.messageHeaderLength();
            length = commands.skipMessage();
        }
        else
        {
            events.next();
            offset = eventBatch.limit() + EventBatchDecoder.EventsDecoder.messageHeaderLength();
            length = events.skipMessage();
        }
        return true;
    }

    /** True if the batch is of commands, false if it is of events. */
    public boolean areCommands()
    {
        return areCommands;
    }

    /** The node that sent the commands, or receives the events. */
    public int nodeId()
    {
        return nodeId;
    }

    public long incarnation()
    {
        return incarnation;
    }

    /** The last event that a batch of commands acknowledges, or the last applied command in a batch of events. */
    public long ackedSeq()
    {
        return ackedSeq;
    }

    /** Number of messages in the batch; 0 for a heartbeat. */
    public int count()
    {
        return count;
    }

    /** Sequence number of the message among all commands or events of the incarnation. */
    public long seq()
    {
        return firstSeq + index;
    }

    /** Buffer of the message. */
    public DirectBuffer buffer()
    {
        return buffer;
    }

    /** Offset of the message, which begins with its header. */
    public int offset()
    {
        return offset;
    }

    /** Length of the message in bytes. */
    public int length()
    {
        return length;
    }

    /** Template id of the message, or 0 if it is shorter than a header. */
    public int templateId()
    {
        return length < MessageHeaderDecoder.ENCODED_LENGTH ? 0 : FrameSchema.templateId(buffer, offset);
    }
}
