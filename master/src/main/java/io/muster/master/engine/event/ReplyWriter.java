package io.muster.master.engine.event;

import io.muster.codecs.BooleanType;
import io.muster.codecs.GameTypes;
import io.muster.codecs.Keyword;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.RefusedEncoder;
import io.muster.codecs.ReplyKind;
import io.muster.codecs.SeatClosedEncoder;
import io.muster.codecs.SeatGrantedEncoder;
import io.muster.codecs.SeatReason;
import io.muster.codecs.frame.RefusalSentences;
import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.directory.GameTypeDirectory;
import io.muster.master.engine.mailbox.MailboxMessage;
import io.muster.master.engine.settings.FeatureLevel;
import org.agrona.DirectBuffer;

import java.nio.charset.StandardCharsets;
import java.util.stream.Stream;

/**
 * Encodes replies and lost seats into a {@link MailboxMessage}, whose numbers are set before. The sentence of a refusal
 * is part of the message and therefore replicated state: a build with another sentence has another result.
 */
public final class ReplyWriter
{
    private static final int HEADER_BYTES = MessageHeaderEncoder.ENCODED_LENGTH;
    private static final byte[][] SENTENCES = Stream.of(RefusalCode.values())
        .map((code) -> RefusalSentences.of(code).getBytes(StandardCharsets.UTF_8)).toArray(byte[][]::new);

    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final SeatGrantedEncoder seatGranted = new SeatGrantedEncoder();
    private final SeatClosedEncoder seatClosed = new SeatClosedEncoder();
    private final RefusedEncoder refused = new RefusedEncoder();
    private final GameTypeDirectory gameTypes;
    private final FeatureLevel level;

    public ReplyWriter(final Directories directories)
    {
        gameTypes = directories.gameTypes();
        level = directories.settings().level();
    }

    /** Encodes the grant of a seat in a room without a code. @param type the number of the game type. */
    public void seatGranted(
        final MailboxMessage message, final long instanceId, final int type, final int seat, final int seatsMax)
    {
        seatGranted(message, instanceId, type, seat, seatsMax, Keyword.NONE, false);
    }

    void seatGranted(
        final MailboxMessage message,
        final long instanceId,
        final int type,
        final int seat,
        final int seatsMax,
        final long code,
        final boolean keepsTicket)
    {
        seatGranted.wrapAndApplyHeader(message.buffer(), 0, header)
            .requestSeq(message.requestSeq())
            .eventSeq(message.eventSeq())
            .instanceId(instanceId)
            .seat((short)seat)
            .seatsMax((short)seatsMax)
            .keepsTicket(keepsTicket ? BooleanType.TRUE : BooleanType.FALSE)
            .code(code);
        GameTypes.put(message.buffer(), HEADER_BYTES + SeatGrantedEncoder.gameTypeEncodingOffset(),
            gameTypes.head(type), gameTypes.tail(type));
        finish(message, MailboxMessage.ORDERED, seatGranted.encodedLength());
    }

    /** Encodes the end of a seat. Without a request it is a lost seat. */
    public void seatClosed(final MailboxMessage message, final long instanceId, final SeatReason reason)
    {
        seatClosed(message, instanceId, reason, CauseText.NONE);
    }

    void seatClosed(
        final MailboxMessage message, final long instanceId, final SeatReason reason, final DirectBuffer text)
    {
        seatClosed.wrapAndApplyHeader(message.buffer(), 0, header)
            .requestSeq(message.requestSeq())
            .eventSeq(message.eventSeq())
            .instanceId(instanceId)
            .reason(reason)
            .putText(text, 0, text.capacity());
        finish(message, message.requestSeq() == 0 ? MailboxMessage.SEAT_LOST : MailboxMessage.ORDERED,
            seatClosed.encodedLength());
    }

    /** Encodes a refusal. */
    public void refused(final MailboxMessage message, final RefusalCode code)
    {
        refused(message, code, CauseText.NONE);
    }

    /** @param text replaces the sentence of the code, unless it is empty. */
    void refused(final MailboxMessage message, final RefusalCode code, final DirectBuffer text)
    {
        refused.wrapAndApplyHeader(message.buffer(), 0, header)
            .requestSeq(message.requestSeq())
            .queryId(0)
            .eventSeq(message.eventSeq())
            .code(code);
        if (text.capacity() == 0)
        {
            refused.putSentence(SENTENCES[code.ordinal()], 0, SENTENCES[code.ordinal()].length);
        }
        else
        {
            refused.putSentence(text, 0, text.capacity());
        }
        finish(message, MailboxMessage.ORDERED, refused.encodedLength());
    }

    /** Returns the length of a reply in bytes, header included, without encoding it. */
    int lengthOf(final ReplyKind kind, final RefusalCode code)
    {
        return HEADER_BYTES + switch (kind)
        {
            case SEATED -> level.blockLength(SeatGrantedEncoder.TEMPLATE_ID, SeatGrantedEncoder.BLOCK_LENGTH);
            case LEFT -> level.blockLength(SeatClosedEncoder.TEMPLATE_ID, SeatClosedEncoder.BLOCK_LENGTH) +
                (level.hasRooms() ? SeatClosedEncoder.textHeaderLength() : 0);
            default -> level.blockLength(RefusedEncoder.TEMPLATE_ID, RefusedEncoder.BLOCK_LENGTH) +
                RefusedEncoder.sentenceHeaderLength() + SENTENCES[code.ordinal()].length;
        };
    }

    /** Completes a message, and converts it to the feature level. */
    void finish(final MailboxMessage message, final int topic, final int encodedLength)
    {
        final int length = HEADER_BYTES + encodedLength;
        message.set(message.eventSeq(), message.requestSeq(), topic,
            level.isOlder() ? level.convert(message.buffer(), length, message.buffer()) : length);
    }
}
