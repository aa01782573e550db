package io.muster.codecs;

import com.sun.management.ThreadMXBean;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.lang.management.ManagementFactory;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Messages nested in a batch, the encoding of commands on the hot path. */
class CommandBatchTest
{
    private static final int COMMANDS = 20;
    private static final int ROUNDS = 5;
    private static final int BATCHES = 20_000;

    private final MutableDirectBuffer batch = new UnsafeBuffer(new byte[4096]);
    private final MutableDirectBuffer command = new UnsafeBuffer(new byte[128]);
    private final DirectBuffer view = new UnsafeBuffer(0, 0);

    private final MessageHeaderEncoder headerEncoder = new MessageHeaderEncoder();
    private final CommandBatchEncoder batchEncoder = new CommandBatchEncoder();
    private final UserDetachEncoder detachEncoder = new UserDetachEncoder();
    private final MessageHeaderDecoder headerDecoder = new MessageHeaderDecoder();
    private final CommandBatchDecoder batchDecoder = new CommandBatchDecoder();
    private final UserDetachDecoder detachDecoder = new UserDetachDecoder();

    @Test
    void shouldDecodeNestedCommandsInOrder()
    {
        encode();

        assertEquals(IntStream.rangeClosed(1, COMMANDS).sum(), sumOfUserIds());
    }

    /** Takes the best of several rounds: the JIT compiler may allocate in one of them, but not in all. */
    @Test
    void shouldAllocateNothing()
    {
        final ThreadMXBean threads = (ThreadMXBean)ManagementFactory.getThreadMXBean();
        long least = Long.MAX_VALUE;
        for (int round = 0; round < ROUNDS; round++)
        {
            final long before = threads.getCurrentThreadAllocatedBytes();
            for (int i = 0; i < BATCHES; i++)
            {
                encodeAndDecode();
            }
            least = Math.min(least, threads.getCurrentThreadAllocatedBytes() - before);
        }
        assertEquals(0, least);
    }

    private void encodeAndDecode()
    {
        encode();
        sumOfUserIds();
    }

    private void encode()
    {
        batchEncoder.wrapAndApplyHeader(batch, 0, headerEncoder)
            .incarnation(1).firstCommandSeq(1).ackedEventSeq(0).nodeId(1);
        final CommandBatchEncoder.CommandsEncoder commands = batchEncoder.commandsCount(COMMANDS);
        for (int userId = 1; userId <= COMMANDS; userId++)
        {
            detachEncoder.wrapAndApplyHeader(command, 0, headerEncoder).userId(userId).connectionId(1);
            commands.next().putMessage(
                command, 0, MessageHeaderEncoder.ENCODED_LENGTH + detachEncoder.encodedLength());
        }
    }

    private long sumOfUserIds()
    {
        long sum = 0;
        batchDecoder.wrapAndApplyHeader(batch, 0, headerDecoder);
        for (final CommandBatchDecoder.CommandsDecoder next : batchDecoder.commands())
        {
            next.wrapMessage(view);
            sum += detachDecoder.wrapAndApplyHeader(view, 0, headerDecoder).userId();
        }
        return sum;
    }
}
