package io.muster.master.engine;

import io.muster.codecs.CommandBatchDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.RegisterNodeDecoder;
import io.muster.codecs.frame.Flow;
import io.muster.codecs.frame.FrameSchema;
import org.agrona.DirectBuffer;

import static io.muster.codecs.frame.MusterFrames.FRAMES;

/**
 * A CommandBatch that is completely checked before its first command is applied, so that no command can fail halfway.
 * <p>
 * After {@link #wrap} the commands are read in order: {@link #next()}, then offset and length.
 */
final class CommandBatchReader
{
    private static final Flow RECEIVED = Flow.of("node>master");

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final CommandBatchDecoder batch = new CommandBatchDecoder();

    private CommandBatchDecoder.CommandsDecoder commands;
    private int senders;
    private boolean isRegistering;
    private int offset;
    private int length;

    /**
     * Checks a message.
     *
     * @return false if it is no valid CommandBatch, contains commands that no node may send, or has numbers out of
     *         range.
     */
    boolean wrap(final DirectBuffer source, final int sourceOffset, final int sourceLength)
    {
        if (FRAMES.check(RECEIVED, source, sourceOffset, sourceLength) != RefusalCode.NONE ||
            FrameSchema.templateId(source, sourceOffset) != CommandBatchDecoder.TEMPLATE_ID)
        {
            return false;
        }
        batch.wrapAndApplyHeader(source, sourceOffset, header);
        rewind();
        return areNumbersInRange() && areCommandsValid();
    }

    private boolean areNumbersInRange()
    {
        return batch.nodeId() > 0 &&
            batch.incarnation() > 0 &&
            batch.firstCommandSeq() > 0 &&
            batch.firstCommandSeq() <= Long.MAX_VALUE - count() &&
            batch.ackedEventSeq() >= 0;
    }

    private boolean areCommandsValid()
    {
        senders = RECEIVED.senders();
        isRegistering = false;
        for (int i = 0; i < count(); i++)
        {
            next();
            if (FRAMES.check(RECEIVED, buffer(), offset, length) != RefusalCode.NONE || !isInPlace(i))
            {
                return false;
            }
            senders &= FRAMES.flowOf(FrameSchema.templateId(buffer(), offset)).senders();
        }
        return true;
    }

    /** True if RegisterNode is exactly the first command of an incarnation. Batches must not be nested. */
    private boolean isInPlace(final int index)
    {
        final boolean isRegister = FrameSchema.templateId(buffer(), offset) == RegisterNodeDecoder.TEMPLATE_ID;
        final boolean isFirst = batch.firstCommandSeq() + index == 1;
        isRegistering |= isRegister;
        final boolean isBatch = FrameSchema.templateId(buffer(), offset) == CommandBatchDecoder.TEMPLATE_ID;
        return isRegister == isFirst && !isBatch;
    }

    /** Moves before the first command. */
    void rewind()
    {
        commands = batch.sbeRewind().commands();
    }

    /** Moves to the next command, which must exist. */
    void next()
    {
        commands.next();
        offset = batch.limit() + CommandBatchDecoder.CommandsDecoder.messageHeaderLength();
        length = commands.skipMessage();
    }

    /** Returns the buffer that contains the commands. */
    DirectBuffer buffer()
    {
        return batch.buffer();
    }

    /** Returns the offset of the command, header first. */
    int offset()
    {
        return offset;
    }

    /** Returns the length of the command, header included. */
    int length()
    {
        return length;
    }

    /** True if nodes of this kind may send all commands of the batch. */
    boolean mayBeSentBy(final Flow sender)
    {
        return (senders & sender.senders()) != 0;
    }

    /** True if the first command is RegisterNode. */
    boolean isRegistering()
    {
        return isRegistering;
    }

    /** Returns the number of commands; 0 for a heartbeat. */
    int count()
    {
        return commands.count();
    }

    int nodeId()
    {
        return batch.nodeId();
    }

    long incarnation()
    {
        return batch.incarnation();
    }

    long firstCommandSeq()
    {
        return batch.firstCommandSeq();
    }

    long lastCommandSeq()
    {
        return batch.firstCommandSeq() + count() - 1;
    }

    long ackedEventSeq()
    {
        return batch.ackedEventSeq();
    }
}
