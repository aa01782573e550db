package io.muster.failover.shared;

import io.muster.failover.node.TestCluster;
import io.muster.failover.node.TestPlayer;
import io.muster.failover.operate.Operator;
import io.muster.node.Await;
import io.muster.operations.local.ProcessKind;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Test;

import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;

@OnSharedCluster
class GameFromJarTest
{
    @Test
    void shouldLetAGameFindTheServicesOfItsJarLiveAndInAReplay(final SharedCluster cluster)
    {
        final TestCluster players = cluster.players;
        final TestPlayer ivy = players.login("Ivy");
        ivy.player().rooms().create(Puppet.NAME);
        players.await(ivy::isSeated, ivy);
        final long instanceId = ivy.player().instanceId();

        final DirectBuffer orders = Puppet.bytesOf("rank 7=1; services; release 0 Goodbye");
        ivy.player().input(orders, 0, orders.capacity());
        players.await(() -> ivy.outputs() > 0 && !ivy.isSeated(), ivy);

        assertEquals("[puppet]", ivy.shown());
        Await.until(60, () -> "an identical replay of three actions: " + replays(cluster, instanceId),
            () -> replays(cluster, instanceId).stream()
                .anyMatch((replay) -> replay.exitStatus() == 0 && replay.out().contains(" 3 outputs ")));
    }

    /** Replays an instance from the capture of each game node, of which only one has it. */
    private static List<Operator.CommandOutput> replays(final SharedCluster cluster, final long instanceId)
    {
        return cluster.operator.cluster().nodes(ProcessKind.GAME).stream().map((node) -> cluster.operator.execute(
            "replay instance data/" + node.name() + " --games " + cluster.puppetJar + " --instance " + instanceId))
            .toList();
    }
}
