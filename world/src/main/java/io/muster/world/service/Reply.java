package io.muster.world.service;

import io.muster.codecs.RefusalCode;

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
        return switch (code)
        {
            case STORE_AWAY, STORE_REJECTED, RATE_LIMITED, SERVICES_AWAY, DOCUMENT_IN_PLAY, CALL_FAILED, METHOD_UNKNOWN,
                DOCUMENT_UNREADABLE, OWNER_FULL -> true;
            default -> false;
        };
    }
}
