package io.muster.game.instance;

import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.ReportResultDecoder;
import io.muster.codecs.SeatAcceptedDecoder;
import io.muster.codecs.SeatReason;
import io.muster.game.worker.WorkerChannel;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.ringbuffer.OneToOneRingBuffer;
import org.agrona.concurrent.ringbuffer.RingBuffer;
import org.agrona.concurrent.ringbuffer.RingBufferDescriptor;
import org.junit.jupiter.api.Test;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

class MasterPublisherTest
{
    /** Players of 10,000 instances with 150 seats each. */
    private static final int PLAYERS = 1_500_000;

    private final RingBuffer ring = new OneToOneRingBuffer(new UnsafeBuffer(
        ByteBuffer.allocateDirect(1024 * 1024 + RingBufferDescriptor.TRAILER_LENGTH)));
    private final MasterPublisher publisher = new MasterPublisher(ring);

    @Test
    void shouldQueueTheCommandsOfAllInstancesWhileTheMasterIsAway()
    {
        for (int userId = 1; userId <= PLAYERS; userId++)
        {
            publisher.seatReleased(7, userId, 0, SeatReason.REMOVED_BY_GAME, "");
        }
        assertFalse(publisher.sendWaiting());

        int sent = 0;
        while (ring.size() > 0)
        {
            sent += ring.read((typeId, buffer, index, length) -> {});
            publisher.sendWaiting();
        }
        assertEquals(PLAYERS, sent);
    }

    @Test
    void shouldFitAResultOfTwoHundredPlayersIntoOneCommand()
    {
        final long[] userIds = LongStream.rangeClosed(1, 200).toArray();
        final int[] ranks = IntStream.rangeClosed(1, 200).toArray();
        publisher.reportResult(7, false, userIds, ranks, Arrays.copyOf(Arrays.copyOf(userIds, 112), 200), ranks);

        final List<Integer> reported = new ArrayList<>();
        ring.read((typeId, buffer, index, length) ->
        {
            final ReportResultDecoder result =
                new ReportResultDecoder().wrapAndApplyHeader(buffer, index, new MessageHeaderDecoder());
            result.seats().forEach((seat) -> reported.add((int)seat.rank()));
            result.players().forEach((player) -> reported.add((int)player.rank()));
        });
        reported.removeIf((rank) -> rank == 0);
        assertEquals(Arrays.stream(ranks).boxed().toList(), reported);
    }

    /** Some messages are shorter than the others, and fit into a ring buffer that is full for those. */
    @Test
    void shouldKeepTheOrderWhileTheRingBufferIsFull()
    {
        final RingBuffer small = WorkerChannel.ofBytes(1024, 1024).commands();
        final MasterPublisher ordered = new MasterPublisher(small);
        for (long id = 0; id < 64; id++)
        {
            if (id % 2 == 0 && id > 32)
            {
                ordered.instanceRemoved(id);
            }
            else
            {
                ordered.seatAccepted(id, 7, 0);
            }
        }
        final List<Long> received = new ArrayList<>();
        while (small.size() > 0)
        {
            small.read((typeId, buffer, index, length) -> received.add(typeId == MasterPublisher.INSTANCE_REMOVED ?
                buffer.getLong(index) :
                new SeatAcceptedDecoder().wrapAndApplyHeader(buffer, index, new MessageHeaderDecoder()).instanceId()));
            ordered.sendWaiting();
        }
        assertEquals(LongStream.range(0, 64).boxed().toList(), received);
    }
}
