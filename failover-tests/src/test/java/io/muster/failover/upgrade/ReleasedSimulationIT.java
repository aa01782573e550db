package io.muster.failover.upgrade;

import io.muster.codecs.RefusalCode;
import io.muster.failover.MusterProcess;
import io.muster.failover.simulation.Simulation;
import io.muster.failover.simulation.SimulationFocus;
import io.muster.master.engine.Engine;
import io.muster.master.engine.settings.FeatureLevel;
import io.muster.operations.local.JvmCommandLine;
import io.muster.replay.build.BuildLoader;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Below its own feature level, this build's engine has the digests and the snapshots of the last release. */
@Tag("upgrades")
@Tag("clusterless")
@Timeout(value = 25, unit = TimeUnit.MINUTES) // May build the release.
class ReleasedSimulationIT
{
    private static final int SIMULATION_S = 900;

    @Test
    void shouldAgreeWithTheReleaseInTheReleasesSimulation(@TempDir final Path folder) throws IOException
    {
        final Path release = MusterBuilds.released(MusterBuilds.LAST_RELEASE).getParent();
        // The release must not find the resources of this build, which would change the rules of its games.
        final List<String> command = JvmCommandLine.java(List.of("-XX:+UseSerialGC", "-cp", String.join(
            File.pathSeparator, release + "/console/target/lib/*", release + "/replay-tools/target/lib/*",
            release + "/failover-tests/target/classes", locationOf(ReleasedSimulation.class).toString())));
        command.add(ReleasedSimulation.class.getName());
        command.add(locationOf(Engine.class) + File.pathSeparator + locationOf(RefusalCode.class));

        final MusterProcess run = MusterProcess.start(folder, command).awaitEnd(SIMULATION_S);

        assertEquals(0, run.exitStatus(), run::text);
        assertTrue(run.out().matches("(?s)schema " + FeatureLevel.FLOOR + ", .* \\d{3,} equal.*"), run::text);
    }

    /** Nodes and players of this build write their version and their new fields into the log of a released master. */
    @ParameterizedTest
    @EnumSource(SimulationFocus.class)
    void shouldAgreeWithTheReleaseOnTheMessagesOfThisBuild(final SimulationFocus focus) throws IOException
    {
        final Path release = MusterBuilds.released(MusterBuilds.LAST_RELEASE).getParent();
        try (BuildLoader build = BuildLoader.of(
            release + "/master/target/classes" + File.pathSeparator + release + "/codecs/target/classes"))
        {
            final NextReleaseAgrees check = new NextReleaseAgrees(build);
            for (long seed = 1; seed <= ReleasedSimulation.SEEDS; seed++)
            {
                Simulation.of(focus, seed, ReleasedSimulation.STEPS, check).atLevel(FeatureLevel.FLOOR).run();
            }
            assertTrue(check.entries() > 100, check.entries() + " entries");
        }
    }

    private static Path locationOf(final Class<?> type)
    {
        return Path.of(URI.create(type.getProtectionDomain().getCodeSource().getLocation().toString()));
    }
}
