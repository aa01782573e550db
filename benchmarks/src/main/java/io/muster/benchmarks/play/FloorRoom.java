package io.muster.benchmarks.play;

import io.muster.codecs.samples.ArenaStateEncoder;
import io.muster.codecs.samples.MessageHeaderEncoder;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.PooledByteBufAllocator;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** An arena of the floor, whose round never ends. Each tick encodes the state once and writes it to every seat. */
final class FloorRoom
{
    private static final int STATE_BYTES_MAX = 512;

    private final List<FloorSeat> seats = new ArrayList<>();
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[STATE_BYTES_MAX]);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final ArenaStateEncoder state = new ArenaStateEncoder();

    FloorRoom(final ScheduledExecutorService eventLoop)
    {
        buffer.putByte(0, ReferenceArenaClient.ROOM_DATA_BYTES);
        buffer.putByte(1, ReferenceArenaClient.MESSAGE_TYPE);
        eventLoop.scheduleAtFixedRate(this::tick, ArenaLoad.TICK_NS, ArenaLoad.TICK_NS, TimeUnit.NANOSECONDS);
    }

    void add(final FloorSeat seat)
    {
        seats.add(seat);
    }

    private void tick()
    {
        final ArenaStateEncoder.AvatarsEncoder avatars = state
            .wrapAndApplyHeader(buffer, ReferenceArenaClient.PREFIX_BYTES, header)
            .ticksLeft(1)
            .avatarsCount(seats.size());
        seats.forEach((seat) -> seat.encode(avatars.next()));
        final ByteBuf output =
            PooledByteBufAllocator.DEFAULT.directBuffer(state.limit()).writeBytes(buffer.byteArray(), 0, state.limit());
        seats.forEach((seat) -> seat.send(output.retainedDuplicate()));
        output.release();
    }
}
