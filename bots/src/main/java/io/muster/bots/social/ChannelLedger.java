package io.muster.bots.social;

import org.agrona.collections.LongArrayList;

import java.util.BitSet;

/**
 * Compares what the senders of one channel were promised with what each reader has received. A message is known by an
 * index in its text, and not by the number from the cluster. So a message that got two numbers counts as duplicated.
 */
final class ChannelLedger
{
    private final LongArrayList numbers = new LongArrayList();
    private final LongArrayList dueTimesNs = new LongArrayList();
    private final BitSet acknowledged = new BitSet();
    private final SocialCounts counts;
    private int unanswered;

    ChannelLedger(final SocialCounts counts)
    {
        this.counts = counts;
    }

    /** Records a message that is about to be sent. @return its index. */
    int onSending(final long dueNs)
    {
        unanswered++;
        numbers.addLong(0);
        dueTimesNs.addLong(dueNs);

        return numbers.size() - 1;
    }

    void onAcknowledged(final int index, final long number)
    {
        unanswered--;
        acknowledged.set(index);
        counts.chatSent++;
        counts.chatReordered += agrees(index, number) ? 0 : 1;
    }

    void onRefused(final boolean hasTimedOut)
    {
        counts.chatTimedOut += hasTimedOut ? 1 : 0;
        unanswered--;
    }

    /** True if the index is that of a message which was sent. */
    boolean has(final int index)
    {
        return index >= 0 && index < numbers.size();
    }

    long dueNs(final int index)
    {
        return dueTimesNs.getLong(index);
    }

    /** Returns a reader that must receive each message that is sent from now on. */
    ChannelReader newReader()
    {
        return new ChannelReader();
    }

    /** True if the number is the first one that was seen for the message. */
    private boolean agrees(final int index, final long number)
    {
        if (numbers.getLong(index) == 0)
        {
            numbers.setLong(index, number);
        }

        return numbers.getLong(index) == number;
    }

    final class ChannelReader
    {
        private final BitSet received = new BitSet();
        private final int firstIndex = numbers.size();
        private long lastNumber;

        /** @return false if the reader has received the message before. */
        boolean onMessage(final int index, final long number)
        {
            if (received.get(index))
            {
                counts.chatDuplicated++;
                return false;
            }

            received.set(index);
            counts.chatDelivered++;
            counts.chatReordered += agrees(index, number) && number > lastNumber ? 0 : 1;
            lastNumber = Math.max(lastNumber, number);

            return true;
        }

        /** True if each sender has its reply, and this reader has all that was acknowledged. */
        boolean isComplete()
        {
            return unanswered == 0 && missing() == 0;
        }

        /** Counts the messages that the reader still lacks as lost. */
        void conclude()
        {
            counts.chatLost += missing();
        }

        private int missing()
        {
            final BitSet missing = (BitSet)acknowledged.clone();
            missing.clear(0, firstIndex);
            missing.andNot(received);

            return missing.cardinality();
        }
    }
}
