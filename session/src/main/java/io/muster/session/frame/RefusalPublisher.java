package io.muster.session.frame;

import io.muster.codecs.CallRefusedEncoder;
import io.muster.codecs.ClosingEncoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.RefusedEncoder;
import io.muster.codecs.frame.RefusalSentences;
import org.agrona.MutableDirectBuffer;

import java.nio.charset.StandardCharsets;
import java.util.stream.Stream;

/**
 * Writes {@code Refused} and {@code Closing} with their sentences, and counts each code.
 * <p>
 * Each instance belongs to one thread: one to each event loop, and one to the agent. Allocates nothing.
 */
public final class RefusalPublisher
{
    /** The length of {@code CallRefused} without a detail, header included. */
    public static final int CALL_REFUSED_BYTES = MessageHeaderEncoder.ENCODED_LENGTH +
        CallRefusedEncoder.BLOCK_LENGTH + CallRefusedEncoder.detailHeaderLength();

    private static final byte[][] SENTENCES = Stream.of(RefusalCode.values())
        .map((code) -> RefusalSentences.of(code).getBytes(StandardCharsets.UTF_8)).toArray(byte[][]::new);

    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final RefusedEncoder refused = new RefusedEncoder();
    private final ClosingEncoder closing = new ClosingEncoder();
    private final CallRefusedEncoder callRefused = new CallRefusedEncoder();
    private final RefusalCounters counters;

    public RefusalPublisher(final RefusalCounters counters)
    {
        this.counters = counters;
    }

    /** Returns the length of {@code Refused} with a code, header included. */
    public static int refusedLength(final RefusalCode code)
    {
        return MessageHeaderEncoder.ENCODED_LENGTH + RefusedEncoder.BLOCK_LENGTH +
            RefusedEncoder.sentenceHeaderLength() + sentenceOf(code).length;
    }

    /** Returns the length of {@code Closing} with a code, header included. */
    public static int closingLength(final RefusalCode code)
    {
        return MessageHeaderEncoder.ENCODED_LENGTH + ClosingEncoder.BLOCK_LENGTH +
            ClosingEncoder.sentenceHeaderLength() + sentenceOf(code).length;
    }

    /**
     * Writes {@code Refused} and counts it. The caller sets the number of the request or query.
     */
    public RefusedEncoder refused(final MutableDirectBuffer buffer, final int offset, final RefusalCode code)
    {
        final byte[] sentence = sentenceOf(code);
        counters.count(code);
        return refused.wrapAndApplyHeader(buffer, offset, header)
            .requestSeq(0)
            .queryId(0)
            .eventSeq(0)
            .code(code)
            .putSentence(sentence, 0, sentence.length);
    }

    /** Writes the fields of {@code CallRefused} and counts it. The caller appends the detail. */
    public CallRefusedEncoder callRefused(
        final MutableDirectBuffer buffer, final int offset, final RefusalCode code, final long callId)
    {
        counters.count(code);
        return callRefused.wrapAndApplyHeader(buffer, offset, header).callId(callId).untilMs(0).code(code);
    }

    /** Writes {@code Closing} and counts it. */
    public void closing(final MutableDirectBuffer buffer, final int offset, final RefusalCode code)
    {
        final byte[] sentence = sentenceOf(code);
        closing.wrapAndApplyHeader(buffer, offset, header)
            .code(code)
            .putSentence(sentence, 0, sentence.length);
        counters.countClosing(code);
    }

    private static byte[] sentenceOf(final RefusalCode code)
    {
        return SENTENCES[code.ordinal()];
    }
}
