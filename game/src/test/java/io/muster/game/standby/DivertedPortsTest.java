package io.muster.game.standby;

import io.muster.game.instance.InstanceCounters;
import io.muster.game.instance.InstanceHost;
import io.muster.game.instance.InstanceLimits;
import io.muster.game.journal.Journal;
import io.muster.game.output.OutputLimits;
import io.muster.game.worker.WorkerChannel;
import io.muster.node.status.Counters;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertEquals;

class DivertedPortsTest
{
    private final WorkerChannel channel = WorkerChannel.ofBytes(1 << 18, 1 << 20);
    private final InstanceHost host = new InstanceHost(
        new InstanceLimits(1, 1, new OutputLimits(16 * 1024, 16 * 1024, 1 << 20), 1, 1, 1), channel.commands(),
        channel.toPlayers(), Journal.off(), new InstanceCounters(new Counters()), (failure) -> {});

    @Test
    void shouldPassATickThatIsLargerThanItsRingInOrder()
    {
        final DivertedPorts held = DivertedPorts.held(host);
        final List<Integer> nodes = IntStream.rangeClosed(1, 1_000).boxed().toList();
        final List<Integer> drained = new ArrayList<>();

        nodes.forEach((node) -> held.ports.players().forward(node, new UnsafeBuffer(new byte[4_000]), 0, 4 * node));
        held.drain((node, buffer, index, length) -> drained.add(length == 4 * node ? node : 0));
        held.drain((node, buffer, index, length) -> drained.add(node));

        assertEquals(nodes, drained);
    }
}
