package io.muster.failover.shared;

import io.muster.failover.MusterProcess;
import io.muster.failover.node.TestPlayer;
import io.muster.failover.operate.Operator;
import io.muster.operations.local.ProcessKind;
import org.junit.jupiter.api.Test;

import java.util.List;

import static org.junit.jupiter.api.Assertions.assertTrue;

@OnSharedCluster
class SnapshotAndReplayTest
{
    @Test
    void shouldReplayTheLogOfEachMasterToTheStateOfItsSnapshot(final SharedCluster cluster)
    {
        final Operator operator = cluster.operator;
        final TestPlayer ray = cluster.players.login("ray");
        ray.player().rooms().create("lobby");
        cluster.players.await(ray::isSeated, ray);
        final List<String> replicas = operator.cluster().nodes(ProcessKind.MASTER).stream()
            .map((master) -> "data/" + master.name()).toList();

        operator.run("snapshot");

        final String verdict = operator.run("replay verify " + String.join(" ", replicas));
        assertTrue(verdict.contains("ok: all replicas have the same entries and the same state"), verdict);
        final MusterProcess replay = MusterProcess.run(
            operator.folder(), Operator.COMMAND_S, "replay", replicas.get(0), "--command", "find users name=ray");
        assertTrue(replay.out().contains(" ray "), replay::text);
    }
}
