package io.muster.match;

import io.muster.codecs.world.SlotTable;
import io.muster.match.rating.AccountRatings;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayDeque;
import java.util.function.Consumer;

/** Messages that wait, in their order, for the rating of an account. */
final class HeldMessages
{
    /** After this time a message is passed on without the rating. It allows one repeat to another world node. */
    private static final long WAIT_NS = SlotTable.REPEAT_NS * 3 / 2;
    /** Beyond this number the oldest message is passed on early. */
    private static final int MESSAGES_MAX = 16_384;

    private final ArrayDeque<HeldMessage> messages = new ArrayDeque<>();
    private final AccountRatings ratings;
    private final Consumer<DirectBuffer> receiver;

    private record HeldMessage(DirectBuffer copy, long queue, long accountId, long untilNs)
    {
    }

    HeldMessages(final AccountRatings ratings, final Consumer<DirectBuffer> receiver)
    {
        this.ratings = ratings;
        this.receiver = receiver;
    }

    boolean isEmpty()
    {
        return messages.isEmpty();
    }

    /** Copies a message. @param accountId 0 or less if the message only keeps its place in the order. */
    void add(
        final DirectBuffer buffer,
        final int offset,
        final int length,
        final long queue,
        final long accountId,
        final long nowNs)
    {
        final byte[] copy = new byte[length];
        buffer.getBytes(offset, copy);
        messages.add(new HeldMessage(new UnsafeBuffer(copy), queue, accountId, nowNs + WAIT_NS));
    }

    /** Passes on the messages that need not wait any longer. */
    int poll(final long nowNs)
    {
        int work = 0;
        for (; !messages.isEmpty() && !mustWait(messages.peek(), nowNs); work++)
        {
            receiver.accept(messages.poll().copy);
        }
        return work;
    }

    private boolean mustWait(final HeldMessage message, final long nowNs)
    {
        return messages.size() <= MESSAGES_MAX && nowNs - message.untilNs < 0 && message.accountId > 0 &&
            ratings.isExpected(message.queue, message.accountId);
    }

    void clear()
    {
        messages.clear();
    }
}
