package io.muster.client.call;

import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.RefusalCode;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteOrder;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** A call without a reply. Each attempt sends all of its messages. */
final class Call
{
    private static final int CALL_ID_OFFSET = MessageHeaderEncoder.ENCODED_LENGTH;
    private static final int ATTEMPT_OFFSET = CALL_ID_OFFSET + Long.BYTES;

    final CompletableFuture<DirectBuffer> reply;
    final Attempts attempts = new Attempts();
    final int replyTemplateId;
    final boolean isWrite;

    long id;
    Function<DirectBuffer, PendingCalls.Encoding> onPart = (frame) -> null;

    /** True if a replica's refusal is temporary. Other calls pass it to the application. */
    boolean outlastsReplicas;

    List<UnsafeBuffer> messages;
    private int nextMessage;
    private boolean isContinued;

    Call(
        final long id,
        final int replyTemplateId,
        final boolean isWrite,
        final List<UnsafeBuffer> messages,
        final CompletableFuture<DirectBuffer> reply)
    {
        this.reply = reply;
        this.id = id;
        this.replyTemplateId = replyTemplateId;
        outlastsReplicas = id > PendingCalls.QUERY_ID_BASE;
        this.isWrite = isWrite;
        this.messages = messages;
    }

    /** Sends one message at most, so that a long document leaves room for inputs. */
    void sendNext(final CallChannel channel, final long nowNs)
    {
        final UnsafeBuffer message = messages.get(nextMessage);
        message.putLong(CALL_ID_OFFSET, id, ByteOrder.LITTLE_ENDIAN);
        if (id < PendingCalls.QUERY_ID_BASE)
        {
            message.putByte(ATTEMPT_OFFSET, (byte)attempts.next());
        }
        if (channel.offer(message) && ++nextMessage == messages.size())
        {
            nextMessage = 0;
            attempts.onSent(nowNs);
        }
    }

    /** Asks for the next part of the reply. The new id drops the repeats of the last part. */
    void continueWith(final long newId, final UnsafeBuffer message)
    {
        id = newId;
        messages = List.of(message);
        isContinued = true;
        attempts.onPart();
    }

    void onReconnected()
    {
        nextMessage = 0;
        attempts.onReconnected();
    }

    void giveUp(final RefusalCode code)
    {
        reply.completeExceptionally(new CallRefusedException(code, "", 0, isContinued || attempts.isSent()));
    }
}
