package io.muster.failover.operate;

import io.muster.failover.MusterProcess;
import io.muster.failover.upgrade.MusterBuilds;
import io.muster.master.conversion.DataCopy;
import io.muster.master.engine.settings.FeatureLevel;
import io.muster.node.Await;
import io.muster.node.BuildVersion;
import io.muster.node.error.ErrorCode;
import io.muster.operations.local.PortBlock;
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
    private static final String SOCIAL = "bots --profile social --game arena --players 8 --readers 2 --seconds 10";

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
    @ValueSource(booleans = { false, true })
    @Timeout(value = 20, unit = TimeUnit.MINUTES) // May build the release.
    void shouldRollFromTheLastReleaseAndFinalizeWhilePlayersPlay(final boolean isStrict) throws IOException
    {
        final Path release = MusterBuilds.released(MusterBuilds.LAST_RELEASE);
        operator.runWith(release,
            Operator.upCommand(ports, Operator.PATIENT) + (isStrict ? " --set master.strict=true" : ""));
        MusterBuilds.installPresent(operator.data().resolve("builds/present"));
        final HeroAccount hero = new HeroAccount(operator);
        hero.earnACoin();

        operator.whilePlayersPlay(() ->
        {
            operator.runWith(release, "snapshot");
            operator.run("roll --all --build present" + QUICKLY);
            hero.earnACoin();
            operator.run("backup run --to backups");
            final String end =
                operator.run("upgrade finalize " + BuildVersion.NAME + " --confirm " + BuildVersion.NAME);
            assertTrue(end.contains("feature level " + FeatureLevel.NEWEST), end);
        });

        hero.earnACoin();
        assertEquals(3, hero.coins());
        operator.runWith(release, SOCIAL + " --nodes " + String.join(",", operator.cluster().playerEndpoints()));
        operator.cluster().nodes().forEach((node) -> assertEquals(0, operator.restarts(node.name()), node::name));
        operator.expectError(2, ErrorCode.SETTING_UNKNOWN.code(), "settings set master.strict false");
    }

    @Test
    @Timeout(value = 20, unit = TimeUnit.MINUTES) // May build the release.
    void shouldRefuseARollFromAnEarlierReleaseAndConvertItAfterAFullStop() throws IOException
    {
        final Path release = MusterBuilds.released(MusterBuilds.EARLIER_RELEASE);
        operator.runWith(release, Operator.upCommand(ports, Operator.PATIENT));
        MusterBuilds.installPresent(operator.data().resolve("builds/present"));
        operator.runWith(release, SOCIAL);
        operator.runWith(release, "leaderboard put cup --rewards 1:cups=1");

        for (final String node : List.of(operator.follower().name(), "game-1", "world-1"))
        {
            operator.runWith(release, "stop " + node + " --now --yes");
            MusterProcess.start(operator.folder(), List.of(release.toString(), "start", node, "--build", "present"))
                .awaitEnd(COMMAND_S);
            Await.until(COMMAND_S, () -> logOf(node), () -> logOf(node).contains(ErrorCode.CLUSTER_TOO_OLD.code()));
            operator.runWith(release, "restart " + node + " --now --yes --build default");
        }
        operator.runWith(release, "down");
        operator.up(ports);

        assertTrue(operator.run("upgrade status").contains("feature level " + FeatureLevel.NEWEST));
        assertTrue(operator.run("leaderboard list").contains("cup"));
        assertTrue(Files.exists(DataCopy.in(operator.data().resolve("master-0")).resolve("cluster/recording.log")));
        final HeroAccount hero = new HeroAccount(operator);
        hero.earnACoin();
        assertEquals(1, hero.coins());
        operator.cluster().nodes().forEach((node) -> assertEquals(0, operator.restarts(node.name()), node::name));
        operator.run("down");
        operator.run("replay verify data/master-0 data/master-1 data/master-2");
    }

    private String logOf(final String name)
    {
        return operator.cluster().nodes().stream().filter((it) -> it.name().equals(name)).findFirst().orElseThrow()
            .logText();
    }
}
