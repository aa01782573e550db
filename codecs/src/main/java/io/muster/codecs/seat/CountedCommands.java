package io.muster.codecs.seat;

import io.muster.codecs.InstanceEndedDecoder;
import io.muster.codecs.InstanceOverDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.ReportResultDecoder;
import io.muster.codecs.ReportScoreDecoder;
import io.muster.codecs.RequestGroupTransferDecoder;
import io.muster.codecs.RequestTransferDecoder;
import io.muster.codecs.SeatHandedOverDecoder;
import io.muster.codecs.SeatReleasedDecoder;
import io.muster.codecs.frame.FrameSchema;
import org.agrona.DirectBuffer;

import java.nio.ByteOrder;

/**
 * The commands of an instance that its standby must repeat after a takeover, unless the master has applied them. The
 * master and the standby count them alike. Replies to offers are not among them, since a takeover withdraws all offers,
 * and the new primary describes its instance anyway.
 */
public final class CountedCommands
{
    private CountedCommands()
    {
    }

    /** Returns the instance of a well-formed command that is counted; 0 for any other command. */
    public static long instanceIdOf(final DirectBuffer buffer, final int offset)
    {
        final int fieldOffset = switch (FrameSchema.templateId(buffer, offset))
        {
            case SeatReleasedDecoder.TEMPLATE_ID -> SeatReleasedDecoder.instanceIdEncodingOffset();
            case InstanceOverDecoder.TEMPLATE_ID -> InstanceOverDecoder.instanceIdEncodingOffset();
            case InstanceEndedDecoder.TEMPLATE_ID -> InstanceEndedDecoder.instanceIdEncodingOffset();
            case ReportResultDecoder.TEMPLATE_ID -> ReportResultDecoder.instanceIdEncodingOffset();
            case ReportScoreDecoder.TEMPLATE_ID -> ReportScoreDecoder.instanceIdEncodingOffset();
            case RequestTransferDecoder.TEMPLATE_ID -> RequestTransferDecoder.instanceIdEncodingOffset();
            case RequestGroupTransferDecoder.TEMPLATE_ID -> RequestGroupTransferDecoder.instanceIdEncodingOffset();
            case SeatHandedOverDecoder.TEMPLATE_ID -> SeatHandedOverDecoder.instanceIdEncodingOffset();
            default -> -1;
        };
        return fieldOffset < 0 ? 0 :
            buffer.getLong(offset + MessageHeaderDecoder.ENCODED_LENGTH + fieldOffset, ByteOrder.LITTLE_ENDIAN);
    }
}
