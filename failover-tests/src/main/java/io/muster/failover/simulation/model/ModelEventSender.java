package io.muster.failover.simulation.model;

import io.muster.codecs.MessageHeaderEncoder;
import io.muster.failover.simulation.event.EventFields;
import org.agrona.BitUtil;

import java.util.function.IntSupplier;

import static io.muster.codecs.frame.MusterFrames.FRAMES;

/** Sends events to the nodes of the model, and computes their size in the outbox. */
final class ModelEventSender
{
    private static final int RECORD_BYTES = 24;
    private static final int ALIGNMENT = 8;

    private final int bytesMax;
    private final ForeignMessages foreign;
    private final IntSupplier featureLevel;
    private long position;
    private boolean isAnyOverflowed;

    ModelEventSender(final int bytesMax, final ForeignMessages foreign, final IntSupplier featureLevel)
    {
        this.featureLevel = featureLevel;
        this.foreign = foreign;
        this.bytesMax = bytesMax;
    }

    void at(final long logPosition)
    {
        position = logPosition;
    }

    void send(final ModelNode node, final EventFields event)
    {
        send(node, event, 0);
    }

    /** @param textBytes length of the variable data after the block, with the two bytes of each length field. */
    void send(final ModelNode node, final EventFields event, final int textBytes)
    {
        foreign.catchUp();
        if (node.isUp && !node.isOverflowed)
        {
            foreign.onPredicted();
            isAnyOverflowed |= !node.append(event, position, recordBytes(event, textBytes), bytesMax);
        }
    }

    /** Adds an event that the model does not predict. @param length of the event with its header. */
    void addForeign(final ModelNode node, final EventFields event, final int length)
    {
        if (node != null && node.isUp && !node.isOverflowed)
        {
            isAnyOverflowed |= !node.append(event, position, recordBytes(length), bytesMax);
        }
    }

    /** Sends an event that frees a seat or an instance, even if the outbox is full. */
    void sendRequired(final ModelNode node, final EventFields event)
    {
        sendRequired(node, event, 0);
    }

    void sendRequired(final ModelNode node, final EventFields event, final int textBytes)
    {
        foreign.catchUp();
        if (node.isUp && !node.isOverflowed)
        {
            foreign.onPredicted();
            node.append(event, position, recordBytes(event, textBytes), Integer.MAX_VALUE);
        }
    }

    void sendLast(final ModelNode node, final EventFields event)
    {
        foreign.catchUp();
        foreign.onPredicted();
        node.discardEvents();
        node.append(event, position, recordBytes(event, 0), bytesMax);
    }

    private int recordBytes(final EventFields event, final int textBytes)
    {
        final int blockBytes = FRAMES.blockLength(event.template(), featureLevel.getAsInt());
        return recordBytes(MessageHeaderEncoder.ENCODED_LENGTH + blockBytes + textBytes);
    }

    private static int recordBytes(final int length)
    {
        return BitUtil.align(RECORD_BYTES + length, ALIGNMENT);
    }

    boolean takeOverflow()
    {
        final boolean was = isAnyOverflowed;
        isAnyOverflowed = false;
        return was;
    }
}
