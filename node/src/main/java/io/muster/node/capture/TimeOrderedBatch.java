package io.muster.node.capture;

import io.muster.codecs.CapturedDecoder;
import org.agrona.DirectBuffer;

import java.util.Arrays;
import java.util.Comparator;

/**
 * Iterates over the messages of a batch in the order of their times. A batch stores them thread by thread. Messages
 * with the same time keep their stored order.
 */
final class TimeOrderedBatch
{
    private final CapturedDecoder captured = new CapturedDecoder();
    private final Comparator<Integer> byTime = Comparator.comparingLong(this::timeOf);
    private int[] offsets = {};
    private long[] times = {};
    /** Indexes of the messages in stored order; the sort is stable, and fast for data that is mostly sorted. */
    private Integer[] numbers = {};
    private int count;
    private int next;
    private boolean isWellFormed = true;

    /** Removes all messages. */
    void clear()
    {
        count = 0;
        next = 0;
        isWellFormed = true;
    }

    private long timeOf(final Integer number)
    {
        return times[number];
    }

    /** Reads the messages of a batch up to the first malformed one. */
    void load(final CaptureFileReader file)
    {
        final int blockLength = file.batch().capturedBlockLength();
        final DirectBuffer buffer = file.buffer();
        int offset = file.messagesOffset();
        clear();
        while (isWellFormed && offset < file.batchEnd())
        {
            final int room = file.batchEnd() - offset - blockLength;
            captured.wrap(buffer, offset, blockLength, file.version());
            isWellFormed = blockLength >= CapturedDecoder.BLOCK_LENGTH && room >= 0 &&
                captured.length() >= 0 && captured.length() <= room;
            if (isWellFormed)
            {
                add(offset, captured.timeNs());
                offset += blockLength + captured.length();
            }
        }
        Arrays.sort(numbers, 0, count, byTime);
    }

    private void add(final int offset, final long timeNs)
    {
        if (count == offsets.length)
        {
            final int capacity = Math.max(1_000, 2 * count);
            offsets = Arrays.copyOf(offsets, capacity);
            times = Arrays.copyOf(times, capacity);
            numbers = Arrays.copyOf(numbers, capacity);
        }
        offsets[count] = offset;
        times[count] = timeNs;
        numbers[count] = count;
        count++;
    }

    boolean hasNext()
    {
        return next < count;
    }

    /** Returns the offset of the next message, which begins with its {@code Captured} block. */
    int next()
    {
        return offsets[numbers[next++]];
    }

    /** True if all messages are well-formed. */
    boolean isWellFormed()
    {
        return isWellFormed;
    }
}
