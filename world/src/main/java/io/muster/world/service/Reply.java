package io.muster.world.service;

import io.muster.codecs.RefusalCode;
import io.muster.codecs.frame.RefusalSentences;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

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

    /** Begins a compressed text in a receipt. No UTF-8 has this byte. */
    private static final byte GZIP = -1;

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
        return new Reply(code, textOf(receipt), callId, code == RefusalCode.NONE, true);
    }

    private static String textOf(final byte[] receipt)
    {
        if (receipt.length == HEAD_BYTES || receipt[HEAD_BYTES] != GZIP)
        {
            return new String(receipt, HEAD_BYTES, receipt.length - HEAD_BYTES, StandardCharsets.UTF_8);
        }
        try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(receipt, HEAD_BYTES + 1, receipt.length)))
        {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    byte[] toReceipt(final long digest)
    {
        final byte[] plain = text.getBytes(StandardCharsets.UTF_8);
        final byte[] bytes = plain.length > ResultParts.PART_BYTES_MAX ? compressed(plain) : plain;
        return ByteBuffer.allocate(HEAD_BYTES + bytes.length).putLong(digest).putLong(callId)
            .putShort((short)code.value()).put(bytes).array();
    }

    /** An account keeps hundreds of receipts, and a menu may ask for a whole inventory each time that it opens. */
    private static byte[] compressed(final byte[] plain)
    {
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        bytes.write(GZIP);
        try (OutputStream out = new GZIPOutputStream(bytes))
        {
            out.write(plain);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
        return bytes.toByteArray();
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
