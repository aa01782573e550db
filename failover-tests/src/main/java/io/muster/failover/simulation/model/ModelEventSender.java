package io.muster.failover.simulation.model;

import io.muster.codecs.CommandsAppliedEncoder;
import io.muster.codecs.CommandsWantedEncoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.NodeDownEncoder;
import io.muster.codecs.NodeDrainingEncoder;
import io.muster.codecs.NodeGoneEncoder;
import io.muster.codecs.NodeRegisteredEncoder;
import io.muster.codecs.NodeUpEncoder;
import io.muster.codecs.OfferSeatEncoder;
import io.muster.codecs.StartInstanceEncoder;
import io.muster.codecs.StopInstanceEncoder;
import io.muster.codecs.UserEnteredEncoder;
import io.muster.codecs.UserLeftEncoder;
import io.muster.codecs.UserMessageEncoder;
import io.muster.codecs.UserMovedEncoder;
import io.muster.codecs.UserRefusedEncoder;
import io.muster.codecs.UserSeatedEncoder;
import io.muster.codecs.UserUnseatedEncoder;
import io.muster.codecs.VacateSeatEncoder;
import io.muster.failover.simulation.event.EventFields;
import org.agrona.BitUtil;

/** Sends events to the nodes of the model, and computes their size in the outbox. */
final class ModelEventSender
{
    private static final int TEMPLATES = 256;
    private static final int RECORD_BYTES = 24;
    private static final int ALIGNMENT = 8;

    private final int[] blocks = new int[TEMPLATES];
    private final int bytesMax;
    private final ForeignMessages foreign;
    private long position;
    private boolean isAnyOverflowed;

    ModelEventSender(final int bytesMax, final ForeignMessages foreign)
    {
        this.foreign = foreign;
        this.bytesMax = bytesMax;
        blocks[NodeRegisteredEncoder.TEMPLATE_ID] = NodeRegisteredEncoder.BLOCK_LENGTH;
        blocks[CommandsAppliedEncoder.TEMPLATE_ID] = CommandsAppliedEncoder.BLOCK_LENGTH;
        blocks[CommandsWantedEncoder.TEMPLATE_ID] = CommandsWantedEncoder.BLOCK_LENGTH;
        blocks[NodeDownEncoder.TEMPLATE_ID] = NodeDownEncoder.BLOCK_LENGTH;
        blocks[NodeUpEncoder.TEMPLATE_ID] = NodeUpEncoder.BLOCK_LENGTH;
        blocks[NodeDrainingEncoder.TEMPLATE_ID] = NodeDrainingEncoder.BLOCK_LENGTH;
        blocks[NodeGoneEncoder.TEMPLATE_ID] = NodeGoneEncoder.BLOCK_LENGTH;
        blocks[UserEnteredEncoder.TEMPLATE_ID] = UserEnteredEncoder.BLOCK_LENGTH;
        blocks[UserRefusedEncoder.TEMPLATE_ID] = UserRefusedEncoder.BLOCK_LENGTH;
        blocks[UserMovedEncoder.TEMPLATE_ID] = UserMovedEncoder.BLOCK_LENGTH;
        blocks[UserLeftEncoder.TEMPLATE_ID] = UserLeftEncoder.BLOCK_LENGTH;
        blocks[UserSeatedEncoder.TEMPLATE_ID] = UserSeatedEncoder.BLOCK_LENGTH;
        blocks[UserUnseatedEncoder.TEMPLATE_ID] = UserUnseatedEncoder.BLOCK_LENGTH;
        blocks[UserMessageEncoder.TEMPLATE_ID] = UserMessageEncoder.BLOCK_LENGTH;
        blocks[StartInstanceEncoder.TEMPLATE_ID] = StartInstanceEncoder.BLOCK_LENGTH;
        blocks[StopInstanceEncoder.TEMPLATE_ID] = StopInstanceEncoder.BLOCK_LENGTH;
        blocks[OfferSeatEncoder.TEMPLATE_ID] = OfferSeatEncoder.BLOCK_LENGTH;
        blocks[VacateSeatEncoder.TEMPLATE_ID] = VacateSeatEncoder.BLOCK_LENGTH;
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
        foreign.catchUp();
        if (node.isUp && !node.isOverflowed)
        {
            foreign.onPredicted();
            node.append(event, position, recordBytes(event, 0), Integer.MAX_VALUE);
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
        return recordBytes(MessageHeaderEncoder.ENCODED_LENGTH + blocks[event.template()] + textBytes);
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
