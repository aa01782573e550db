package io.muster.game.standby;

import io.muster.game.instance.InstanceCounters;
import io.muster.game.instance.InstanceHost;
import io.muster.game.instance.InstanceLimits;
import io.muster.game.instance.MasterPublisher;
import io.muster.game.journal.Journal;
import io.muster.game.output.OutputLimits;
import io.muster.game.worker.WorkerChannel;
import io.muster.node.status.Counters;
import org.junit.jupiter.api.Test;

import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;

class DivertedPortsTest
{
    private final WorkerChannel channel = WorkerChannel.ofBytes(1 << 18, 1 << 20);
    private final InstanceHost host = new InstanceHost(
        new InstanceLimits(1, 1, new OutputLimits(16 * 1024, 16 * 1024, 1 << 20), 1, 1, 1), channel.commands(),
        channel.toPlayers(), Journal.off(), new InstanceCounters(new Counters()), (failure) -> {});
    private final List<MasterPublisher> diverted =
        List.of(DivertedPorts.held(host).ports.master(), DivertedPorts.muted(host).ports.master());

    @Test
    void shouldFollowTheLevelOfTheMaster()
    {
        host.master().level(5);
        assertEquals(List.of(5, 5), levels());

        host.master().level(7);
        assertEquals(List.of(7, 7), levels());
    }

    @Test
    void shouldHaveTheFirstLevelOfSavedGamesBeforeAnyEvent()
    {
        assertEquals(List.of(6, 6), levels());
    }

    private List<Integer> levels()
    {
        return diverted.stream().map(MasterPublisher::level).toList();
    }
}
