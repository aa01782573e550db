package io.muster.failover.operate;

import io.muster.client.simulation.PlayerSimulation;
import io.muster.console.local.LocalCluster;
import io.muster.console.local.LocalNode;
import io.muster.console.local.PortBlock;
import io.muster.console.local.ProcessKind;
import io.muster.failover.upgrade.MusterBuilds;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

import static io.muster.failover.operate.Operator.QUICKLY;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A cluster that a release has started, with the settings files and JVM flags of that release, gets this build. */
@Tag("upgrades")
class UpgradeFromReleaseIT
{
    private static final String RELEASE = "85d26fa";
    private static final int MATCHED_PLAYERS = 8;

    private final PortBlock ports = PortBlock.claim();

    private Operator operator;

    @BeforeEach
    void createOperator(@TempDir(cleanup = CleanupMode.ON_SUCCESS) final Path folder)
    {
        operator = new Operator(folder);
    }

    @AfterEach
    void stop()
    {
        try (ports)
        {
            operator.downIfUp();
        }
    }

    @Test
    void shouldRollFromTheReleaseToThisBuildWhilePlayersPlay() throws IOException
    {
        final Path release = MusterBuilds.released(RELEASE);
        operator.runWith(release, "up --first-port " + ports.port(0));
        operator.runWith(release, "settings set master.grace 47s");
        MusterBuilds.installPresent(operator.data().resolve("builds/present"));
        final LocalCluster cluster = operator.cluster();
        assertEquals(List.of(), ofThisBuild(cluster));

        operator.whilePlayersPlay(() -> operator.whilePlayersPlay(MATCHED_PLAYERS, PlayerSimulation.KNOWN_GAMES, () ->
        {
            // The new masters restore a snapshot of the release, and apply its log after it.
            operator.runWith(release, "snapshot");
            operator.run("roll --all --build present" + QUICKLY);
        }));

        operator.awaitReady();
        assertEquals(cluster.nodes(), ofThisBuild(cluster));
        // A replica whose digest differs from that of the others would stop, and its host would count a restart.
        cluster.nodes().forEach((node) -> assertEquals(0, operator.restarts(node.name()), node::name));
        final String settings = operator.run("settings list");
        assertTrue(settings.lines().anyMatch((line) -> line.matches(".*master\\.grace +47s.*")), settings);

        final List<String> masters =
            cluster.nodes(ProcessKind.MASTER).stream().map((master) -> "data/" + master.name()).toList();
        operator.run("down");
        operator.run("replay verify " + String.join(" ", masters));
    }

    /** The builds may have the same version, but the release does not serve this page. */
    private static List<LocalNode> ofThisBuild(final LocalCluster cluster)
    {
        return cluster.nodes().stream().filter((node) -> cluster.probe(node, "/health")).toList();
    }
}
