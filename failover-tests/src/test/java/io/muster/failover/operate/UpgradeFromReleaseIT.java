package io.muster.failover.operate;

import com.fasterxml.jackson.databind.JsonNode;
import io.muster.bots.PlayerSimulation;
import io.muster.failover.MusterProcess;
import io.muster.failover.upgrade.MusterBuilds;
import io.muster.master.engine.settings.FeatureLevel;
import io.muster.node.Await;
import io.muster.node.BuildVersion;
import io.muster.node.key.Encryption;
import io.muster.operations.local.LocalCluster;
import io.muster.operations.local.LocalNode;
import io.muster.operations.local.PortBlock;
import io.muster.operations.local.ProcessKind;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

import static io.muster.failover.operate.Operator.COMMAND_S;
import static io.muster.failover.operate.Operator.QUICKLY;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A cluster that a release has started, with the settings files and JVM flags of that release, gets this build. */
@Tag("upgrades")
class UpgradeFromReleaseIT
{
    private static final String LEASE = "47s";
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

    @ParameterizedTest
    @ValueSource(strings = { MusterBuilds.LAST_RELEASE, MusterBuilds.EARLIER_RELEASE })
    @Timeout(value = 20, unit = TimeUnit.MINUTES) // May build the release.
    void shouldRollFromAReleaseAndFinalizeWhilePlayersPlay(final String commit) throws IOException
    {
        final Path release = MusterBuilds.released(commit);
        operator.runWith(release, Operator.upCommand(ports, Operator.PATIENT));
        MusterBuilds.installPresent(operator.data().resolve("builds/present"));
        final HeroAccount hero = new HeroAccount(operator);
        hero.earnACoin();

        operator.whilePlayersPlay(() ->
        {
            operator.runWith(release, "snapshot");
            operator.run("roll --all --build present" + QUICKLY);
            hero.earnACoin();
            operator.run("backup run --to backups");
            if (commit.equals("25af58f2"))
            {
                // The host agent of that release gives the masters 640 MiB, so this is the step of the upgrade notes.
                operator.run("settings set master.usersMax 800000");
            }
            final String end =
                operator.run("upgrade finalize " + BuildVersion.NAME + " --confirm " + BuildVersion.NAME);
            assertTrue(end.contains("feature level " + FeatureLevel.NEWEST), end);
        });

        hero.earnACoin();
        assertEquals(3, hero.coins());
        operator.runWith(release, "bots --profile social --game arena --players 8 --readers 2 --seconds 10 --nodes " +
            String.join(",", operator.cluster().playerEndpoints()));
        operator.cluster().nodes().forEach((node) -> assertEquals(0, operator.restarts(node.name()), node::name));

        encryptAndReplaceTheKey();
        hero.earnACoin();
        assertEquals(4, hero.coins());
    }

    /** Each change of the secrets comes with another step of encryption, which shows that all nodes have read it. */
    private void encryptAndReplaceTheKey() throws IOException
    {
        final LocalCluster nodes = operator.cluster();
        final String old = Files.readString(nodes.clusterKeyFile());
        final String fresh = "5a".repeat(32) + "\n";
        operator.whilePlayersPlay(() ->
        {
            KeyFileSteps.take(nodes, old, Encryption.ACCEPT, Encryption.SEND);
            KeyFileSteps.take(nodes, old + fresh, Encryption.REQUIRE);
            KeyFileSteps.take(nodes, fresh + old, Encryption.SEND);
            KeyFileSteps.take(nodes, fresh, Encryption.REQUIRE);
        });
    }

    @Test
    @Timeout(value = 15, unit = TimeUnit.MINUTES) // May build the release, and starts two clusters.
    void shouldRollFrom85d26faToThisBuildWhilePlayersPlay() throws IOException
    {
        final Path release = MusterBuilds.released("85d26fa");
        operator.runWith(release, "up --first-port " + ports.port(0));
        // That release cannot start with patient timeouts, so on a busy machine its masters may reply too late.
        Await.until(COMMAND_S, () -> "the change of a setting", () -> MusterProcess
            .start(operator.folder(), List.of(release.toString(), "settings", "set", "master.lease", LEASE))
            .awaitEnd(COMMAND_S).exitStatus() == 0);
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
        Await.until(COMMAND_S, () -> "this build on all nodes", () -> ofThisBuild(cluster).equals(cluster.nodes()));
        // A replica whose digest differs from that of the others would stop, and its host would count a restart.
        cluster.nodes().forEach((node) -> assertEquals(0, operator.restarts(node.name()), node::name));
        cluster.nodes(ProcessKind.MASTER).forEach((master) -> assertEquals(LEASE, leaseOf(cluster, master)));

        final List<String> masters =
            cluster.nodes(ProcessKind.MASTER).stream().map((master) -> "data/" + master.name()).toList();
        operator.run("down");
        operator.run("replay verify " + String.join(" ", masters));
        gainWorldNodesAndFinalize();
        operator.run("down");
        operator.run("replay verify " + String.join(" ", masters));
    }

    /** A roll adds no nodes, so the world nodes come with the next start. They wait, and are in nobody's way. */
    private void gainWorldNodesAndFinalize()
    {
        final String up = operator.up(ports);
        assertTrue(up.contains("Waiting for a higher feature level: world-1, world-2."), up);
        final String status = operator.run("status");
        assertEquals(ProcessKind.WORLD.count(),
            status.lines().filter((it) -> it.contains(" waiting ")).count(), status);
        operator.run("roll world" + QUICKLY);
        operator.whilePlayersPlay(() ->
        {
            final String next = operator.run("upgrade status");
            assertTrue(next.contains("feature level 4. All processes support " + FeatureLevel.NEWEST), next);
            operator.run("backup run --to backups");
            new SocialVisitor(operator).expectRefusals();
            operator.run("upgrade finalize " + BuildVersion.NAME + " --confirm " + BuildVersion.NAME);
            operator.awaitReady();
        });

        final HeroAccount hero = new HeroAccount(operator);
        hero.earnACoin();
        assertEquals(1, hero.coins());
        final String social = operator.run("bots --profile social --game arena --players 8 --readers 2 --seconds 10");
        assertTrue(social.contains("Guilds: 1. Parties: 2, "), social);
        operator.cluster().nodes().forEach((node) -> assertEquals(0, operator.restarts(node.name()), node::name));
    }

    private static String leaseOf(final LocalCluster cluster, final LocalNode master)
    {
        final List<JsonNode> settings = new ArrayList<>();
        Await.until(COMMAND_S, () -> "the settings of " + master, () ->
        {
            cluster.page(master, "/settings").ifPresent((page) -> page.forEach(settings::add));
            return !settings.isEmpty();
        });
        return settings.stream().filter((setting) -> setting.path("name").asText().equals("master.lease"))
            .findFirst().orElseThrow().path("value").asText();
    }

    /** The builds may have the same version, but the release does not serve this page. */
    private static List<LocalNode> ofThisBuild(final LocalCluster cluster)
    {
        return cluster.nodes().stream().filter((node) -> cluster.probe(node, "/health")).toList();
    }
}
