package io.muster.failover.operate;

import io.muster.failover.upgrade.MusterBuilds;
import io.muster.master.engine.settings.FeatureLevel;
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

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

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

    @Test
    @Timeout(value = 20, unit = TimeUnit.MINUTES) // May build the release.
    void shouldRollFromTheLastReleaseAndFinalizeWhilePlayersPlay() throws IOException
    {
        final Path release = MusterBuilds.released(MusterBuilds.LAST_RELEASE);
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
}
