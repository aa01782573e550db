package io.muster.world.service;

import io.muster.codecs.RefusalCode;
import io.muster.codecs.frame.RefusalSentences;
import io.muster.game.limit.CallRules;
import io.muster.world.store.PackedText;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * The outcome of a call.
 *
 * @param code     NONE, or the refusal. After STORE_AWAY the call may or may not be applied.
 * @param text     the JSON of the result, or the detail of the refusal.
 * @param callId   of the run that was stored.
 * @param isRepeat true if an earlier attempt was stored.
 */
public record Reply(RefusalCode code, String text, long callId, boolean changesBalances, boolean isRepeat)
{
    /** The reply for work that is over. */
    static final Reply OVER = of(RefusalCode.NONE);

    /** The reply for work that was done, replaced or cancelled since it was read. */
    static final Reply DONE_ELSEWHERE = new Reply(RefusalCode.NONE, "", 0, false, true);

    private static final int HEAD_BYTES = 2 * Long.BYTES + Short.BYTES;

    /** Begins a compressed text in a receipt. No UTF-8 has this byte. */
    private static final byte GZIP = -1;

    /** Creates a reply that changes no balance, and is no repeat. */
    Reply(final RefusalCode code, final String text, final long callId)
    {
        this(code, text, callId, false, false);
    }

    static Reply of(final RefusalCode code)
    {
        return new Reply(code, "", 0, false, false);
    }

    /** Reads a receipt. It is of another call if the digest differs, and empty if it is of a hook. */
    static Reply of(final byte[] receipt, final long digest)
    {
        if (receipt.length == 0)
        {
            return DONE_ELSEWHERE;
        }
        final ByteBuffer head = ByteBuffer.wrap(receipt);
        if (head.getLong() != digest)
        {
            return new Reply(RefusalCode.WRITE_DIVERGED, "", 0, false, true);
        }
        final long callId = head.getLong();
        final RefusalCode code = RefusalCode.get(head.getShort());
        return new Reply(code, textOf(receipt), callId, code == RefusalCode.NONE, true);
    }

    private static String textOf(final byte[] receipt)
    {
        if (receipt.length == HEAD_BYTES || receipt[HEAD_BYTES] != GZIP)
        {
            return new String(receipt, HEAD_BYTES, receipt.length - HEAD_BYTES, StandardCharsets.UTF_8);
        }
        return PackedText.unpack(receipt, HEAD_BYTES + 1);
    }

    /** Compresses a long text: an account keeps hundreds of receipts, and each may have a whole inventory. */
    byte[] toReceipt(final long digest)
    {
        final byte[] plain = text.getBytes(StandardCharsets.UTF_8);
        final byte[] bytes = plain.length > ResultParts.PART_BYTES_MAX ? PackedText.pack(text, GZIP) : plain;
        return ByteBuffer.allocate(HEAD_BYTES + bytes.length).putLong(digest).putLong(callId)
            .putShort((short)code.value()).put(bytes).array();
    }

    /** See {@link CallRules#isAway}. */
    public boolean isAway()
    {
        return CallRules.isAway(code.name());
    }

    /** See {@link CallRules#mayPass}. */
    public boolean mayPass()
    {
        return CallRules.mayPass(code.name());
    }

    /** See {@link CallRules#isFault}. */
    boolean isFault()
    {
        return CallRules.isFault(code.name());
    }

    /** See {@link CallRules#isMisfit}. */
    public boolean isMisfit()
    {
        return CallRules.isMisfit(code.name());
    }

    /** Returns the detail of a refusal by Muster, or else the sentence of its code. */
    public String explanation()
    {
        return text.isEmpty() ? RefusalSentences.of(code) : text;
    }
}
