package io.muster.world.service;

import io.muster.codecs.RefusalCode;
import io.muster.codecs.frame.RefusalSentences;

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
    private static final int HEAD_BYTES = 2 * Long.BYTES + Short.BYTES;

    static Reply of(final RefusalCode code)
    {
        return new Reply(code, "", 0, false, false);
    }

    /** Reads a receipt. It is of another call if the digest differs. */
    static Reply of(final byte[] receipt, final long digest)
    {
        final ByteBuffer head = ByteBuffer.wrap(receipt);
        if (head.getLong() != digest)
        {
            return new Reply(RefusalCode.WRITE_DIVERGED, "", 0, false, true);
        }
        final long callId = head.getLong();
        final RefusalCode code = RefusalCode.get(head.getShort());
        return new Reply(code, new String(receipt, HEAD_BYTES, receipt.length - HEAD_BYTES, StandardCharsets.UTF_8),
            callId, code == RefusalCode.NONE, true);
    }

    byte[] toReceipt(final long digest)
    {
        final byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(HEAD_BYTES + bytes.length).putLong(digest).putLong(callId)
            .putShort((short)code.value()).put(bytes).array();
    }

    /** True if the method may not have run for lack of a database, a game node or room. */
    public boolean isAway()
    {
        return code == RefusalCode.STORE_AWAY || code == RefusalCode.SERVICES_AWAY || code == RefusalCode.RATE_LIMITED;
    }

    /** True if the call would have another outcome once the cluster or the code is repaired. */
    public boolean mayPass()
    {
        return isAway() || isFault() || code == RefusalCode.STORE_REJECTED || code == RefusalCode.DOCUMENT_IN_PLAY ||
            code == RefusalCode.OWNER_FULL;
    }

    /** True for a fault of a release, as opposed to a decision of its author or a state of the account. */
    boolean isFault()
    {
        return isMisfit() || code == RefusalCode.CALL_FAILED || code == RefusalCode.METHOD_UNKNOWN ||
            code == RefusalCode.DOCUMENT_UNREADABLE;
    }

    /** True if the arguments or the effects have a wrong form, or are beyond a limit. */
    public boolean isMisfit()
    {
        return switch (code)
        {
            case ARGUMENTS_INVALID, WRITE_MALFORMED, PAYLOAD_TOO_LARGE, DOCUMENT_TOO_LARGE, ACCOUNT_REQUIRED -> true;
            default -> false;
        };
    }

    /** Returns the detail of a refusal by Muster, or else the sentence of its code. */
    public String explanation()
    {
        return text.isEmpty() ? RefusalSentences.of(code) : text;
    }
}
