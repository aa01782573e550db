package io.muster.console.load;

import io.muster.bots.PlayerSimulationResult;
import io.muster.bots.PlayerSimulationSettings;
import io.muster.client.SessionNode;
import io.muster.node.Await;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.machine.Endpoint;
import io.muster.operations.find.Records;
import io.muster.operations.find.Replicas;
import io.muster.operations.local.LocalCluster;
import io.muster.operations.local.LocalNode;
import io.muster.operations.local.ProcessKind;
import io.muster.operations.operate.Operation;
import io.muster.operations.operate.OperationProgress;
import io.muster.operations.operate.node.HostedNodes;
import io.muster.operations.operate.node.NodeDrill;
import io.muster.operations.operate.node.NodeOperation;
import io.muster.operations.operate.node.NodeSteps;

import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** Kills a node of a running cluster while simulated players play the sample games, and reports what they observe. */
public final class KillDrill implements NodeDrill
{
    private static final int PLAYERS = 20;
    private static final long PLAY_MS = 2_000;

    /** @throws CodedException ENDED_OTHERWISE if the verdict is not ok. */
    @Override
    public String run(
        final HostedNodes control, final LocalNode node, final Operation operation, final OperationProgress progress)
    {
        try (PlayerSimulationThread players = new PlayerSimulationThread(settings(control.cluster())))
        {
            players.start();
            await(progress, "players begin to play", () -> players.live().instances() > 0);
            NodeOperation.requireSafe(control, node, operation);
            progress.phase("kill " + node);
            players.recordKill();
            control.kill(node);
            new NodeSteps(control, progress, NodeOperation.TIMEOUT).awaitReady(node);
            Await.delay(PLAY_MS);
            players.stopPlaying();
            await(progress, "players finish", players::isDone);
            return verdictOf(players.result());
        }
    }

    private static PlayerSimulationSettings settings(final LocalCluster cluster)
    {
        final PlayerSimulationSettings settings = new PlayerSimulationSettings();
        settings.sessionNodes = new Records(new Replicas(cluster, cluster.nodes(ProcessKind.MASTER)))
            .all("nodes", "kind=session up=yes").stream()
            .map((row) -> SessionNode.of(Endpoint.of(row.path("playerHost").asText(), row.path("tcpPort").asInt())))
            .toList();
        settings.players = PLAYERS;
        settings.gamesMin = 0;
        settings.finishMaxNs = TimeUnit.MILLISECONDS.toNanos(PLAY_MS);
        settings.seed = System.nanoTime();
        return settings;
    }

    private static void await(final OperationProgress progress, final String phase, final BooleanSupplier condition)
    {
        progress.phase("wait until " + phase);
        if (!Await.within(NodeOperation.TIMEOUT.toMillis(), () -> progress.isCancelled() || condition.getAsBoolean()) ||
            progress.isCancelled())
        {
            throw new CodedException(ErrorCode.ENDED_OTHERWISE, "no verdict: the drill ended before " + phase);
        }
    }

    private static String verdictOf(final PlayerSimulationResult result)
    {
        if (!result.passed())
        {
            throw new CodedException(ErrorCode.ENDED_OTHERWISE, result.verdict());
        }
        return "ok: " + result.commandsAcknowledged() + " acknowledged, " + result.commandsAcknowledgedLost() +
            " lost, control gap " + result.controlGapMs() + " ms, play gap " + result.playGapMs() + " ms";
    }
}
