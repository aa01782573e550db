package io.muster.client.call;

import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.RefusalCode;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteOrder;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** A call without a reply. Each attempt sends all of its messages. */
final class Call
{
    private static final int CALL_ID_OFFSET = MessageHeaderEncoder.ENCODED_LENGTH;
    private static final int ATTEMPT_OFFSET = CALL_ID_OFFSET + Long.BYTES;

    final CompletableFuture<DirectBuffer> reply;
    final Attempts attempts = new Attempts();
    final long id;
    final int replyTemplateId;
    final boolean isWrite;

    private final List<UnsafeBuffer> messages;
    private int nextMessage;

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

    void onReconnected()
    {
        nextMessage = 0;
        attempts.onReconnected();
    }

    void giveUp(final RefusalCode code)
    {
        reply.completeExceptionally(new CallRefusedException(code, "", 0, attempts.isSent()));
    }
}
