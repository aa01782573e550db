package io.muster.session.frame;

import io.muster.codecs.CallRefusedEncoder;
import io.muster.codecs.ClosingEncoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.RefusedEncoder;
import io.muster.codecs.frame.RefusalSentences;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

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

    /** The text of a refusal that has its standard sentence. */
    public static final DirectBuffer NO_TEXT = new UnsafeBuffer(new byte[0]);

    private static final DirectBuffer[] SENTENCES = Stream.of(RefusalCode.values())
        .map((code) -> RefusalSentences.of(code).getBytes(StandardCharsets.UTF_8))
        .map(UnsafeBuffer::new).toArray(DirectBuffer[]::new);

    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final RefusedEncoder refused = new RefusedEncoder();
    private final ClosingEncoder closing = new ClosingEncoder();
    private final CallRefusedEncoder callRefused = new CallRefusedEncoder();
    private final RefusalCounters counters;

    public RefusalPublisher(final RefusalCounters counters)
    {
        this.counters = counters;
    }

    /** Returns the text of a game or an operator, or the standard sentence of a code if the text is empty. */
    public static DirectBuffer sentenceOf(final RefusalCode code, final DirectBuffer text)
    {
        return text.capacity() > 0 ? text : SENTENCES[code.ordinal()];
    }

    /** Returns the length of {@code Refused} with a code and a text, header included. */
    public static int refusedLength(final RefusalCode code, final DirectBuffer text)
    {
        return MessageHeaderEncoder.ENCODED_LENGTH + RefusedEncoder.BLOCK_LENGTH +
            RefusedEncoder.sentenceHeaderLength() + sentenceOf(code, text).capacity();
    }

    /** Writes {@code Refused} and counts it. The caller sets the number of the request or query. */
    public RefusedEncoder refused(
        final MutableDirectBuffer buffer, final int offset, final RefusalCode code, final DirectBuffer text)
    {
        final DirectBuffer sentence = sentenceOf(code, text);
        counters.count(code);
        return refused.wrapAndApplyHeader(buffer, offset, header)
            .requestSeq(0)
            .queryId(0)
            .eventSeq(0)
            .code(code)
            .putSentence(sentence, 0, sentence.capacity());
    }

    /** Writes the fields of {@code CallRefused} and counts it. The caller appends the detail. */
    public CallRefusedEncoder callRefused(
        final MutableDirectBuffer buffer, final int offset, final RefusalCode code, final long callId)
    {
        counters.count(code);
        return callRefused.wrapAndApplyHeader(buffer, offset, header).callId(callId).untilMs(0).code(code);
    }

    /** Writes {@code Closing}, counts it, and returns its length with the header. */
    public int closing(
        final MutableDirectBuffer buffer, final int offset, final RefusalCode code, final DirectBuffer text)
    {
        final DirectBuffer sentence = sentenceOf(code, text);
        counters.countClosing(code);
        return closing.wrapAndApplyHeader(buffer, offset, header)
            .code(code)
            .putSentence(sentence, 0, sentence.capacity())
            .limit() - offset;
    }
}
