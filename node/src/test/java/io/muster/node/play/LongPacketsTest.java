package io.muster.node.play;

import io.muster.codecs.world.StoreLimits;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;

import static org.junit.jupiter.api.Assertions.assertEquals;

class LongPacketsTest
{
    private static final long STEP_NS = TimeUnit.MILLISECONDS.toNanos(10);

    private final Random random = new Random(1);
    private final List<Map.Entry<Integer, DirectBuffer>> network = new ArrayList<>();
    private final List<LongPackets> nodes = List.of(new LongPackets(0, this::post), new LongPackets(1, this::post));
    private final List<DirectBuffer> received = new ArrayList<>();
    private long nowNs;

    @Test
    void shouldDeliverPacketsWholeWhilePartsAreLostAndRepeated()
    {
        final List<DirectBuffer> sent = List.of(send(StoreLimits.MESSAGE_BYTES_MAX + 1), send(4 << 16), send(500_001));
        assertEquals(1, network.size());

        run(() -> List.of(0, 1, 1, 1, 1, 2).get(random.nextInt(6)));

        assertEquals(sent, received);
    }

    @Test
    void shouldGiveUpAPacketForASilentNode()
    {
        send(200_000);
        run(() -> 0);
        final DirectBuffer later = send(200_000);

        run(() -> 1);

        assertEquals(List.of(later), received);
    }

    private DirectBuffer send(final int length)
    {
        final UnsafeBuffer packet = new UnsafeBuffer(new byte[length]);
        random.nextBytes(packet.byteArray());
        nodes.get(0).send(1, packet, 0, length);
        return packet;
    }

    private void post(final int nodeId, final DirectBuffer buffer, final int offset, final int length)
    {
        final byte[] copy = new byte[length];
        buffer.getBytes(offset, copy);
        network.add(Map.entry(nodeId, new UnsafeBuffer(copy)));
    }

    private void run(final IntSupplier copies)
    {
        for (int step = 0; step < 600; step++, nowNs += STEP_NS)
        {
            nodes.forEach((it) -> it.poll(nowNs));
            final List<Map.Entry<Integer, DirectBuffer>> arriving = List.copyOf(network);
            network.clear();
            arriving.stream().flatMap((it) -> Collections.nCopies(copies.getAsInt(), it).stream())
                .map((it) -> nodes.get(it.getKey()).receive(it.getValue(), 0)).filter(Objects::nonNull)
                .forEach(received::add);
        }
    }
}
