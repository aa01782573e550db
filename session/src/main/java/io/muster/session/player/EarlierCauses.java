package io.muster.session.player;

import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.RefusedEncoder;
import io.muster.codecs.SeatClosedEncoder;
import io.muster.codecs.SeatReason;
import io.muster.codecs.TicketEndedEncoder;
import io.muster.codecs.frame.FrameSchema;
import io.muster.codecs.frame.MusterFrames;
import io.muster.codecs.seat.Causes;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

import java.nio.ByteOrder;

/**
 * Gives players of a version before 5 the codes that they know. The master stores one message for each event, whichever
 * client receives it, so the code is replaced in the copy for the connection. Sentences and texts stay exact.
 */
final class EarlierCauses
{
    private static final int BODY = MessageHeaderEncoder.ENCODED_LENGTH;

    private EarlierCauses()
    {
    }

    /** Returns the code that a player gets for a cause. */
    static RefusalCode codeFor(final Player player, final RefusalCode code)
    {
        return player.schemaVersion < Causes.SINCE_VERSION ? Causes.earlier(code) : code;
    }

    /**
     * True if a client would disconnect because of a mailbox message of a later version, from 5 on. Other players
     * can cause such a message, such as an invitation to a party.
     */
    static boolean isUnknown(final Player player, final DirectBuffer buffer, final int offset)
    {
        return player.schemaVersion < MessageHeaderEncoder.SCHEMA_VERSION &&
            MusterFrames.FRAMES.sinceVersion(FrameSchema.templateId(buffer, offset)) >
            Math.max(player.schemaVersion, Causes.SINCE_VERSION - 1);
    }

    /** Replaces the cause in a mailbox message, if the player does not know it. */
    static void rewrite(final Player player, final MutableDirectBuffer buffer, final int offset)
    {
        if (player.schemaVersion >= Causes.SINCE_VERSION)
        {
            return;
        }

        switch (FrameSchema.templateId(buffer, offset))
        {
            case SeatClosedEncoder.TEMPLATE_ID ->
                rewriteReason(buffer, offset + BODY + SeatClosedEncoder.reasonEncodingOffset());
            case RefusedEncoder.TEMPLATE_ID -> rewriteCode(buffer, offset + BODY + RefusedEncoder.codeEncodingOffset());
            case TicketEndedEncoder.TEMPLATE_ID ->
                rewriteCode(buffer, offset + BODY + TicketEndedEncoder.codeEncodingOffset());
            default ->
            {
                // No other message of the mailbox has a cause.
            }
        }
    }

    private static void rewriteReason(final MutableDirectBuffer buffer, final int index)
    {
        final SeatReason reason = SeatReason.get((short)Byte.toUnsignedInt(buffer.getByte(index)));
        if (Causes.earlier(reason) != reason)
        {
            buffer.putByte(index, (byte)Causes.earlier(reason).value());
        }
    }

    private static void rewriteCode(final MutableDirectBuffer buffer, final int index)
    {
        final RefusalCode code = RefusalCode.get(Short.toUnsignedInt(buffer.getShort(index, ByteOrder.LITTLE_ENDIAN)));
        if (Causes.earlier(code) != code)
        {
            buffer.putShort(index, (short)Causes.earlier(code).value(), ByteOrder.LITTLE_ENDIAN);
        }
    }
}
