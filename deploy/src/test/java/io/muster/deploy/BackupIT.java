package io.muster.deploy;

import com.fasterxml.jackson.databind.JsonNode;
import io.muster.node.Await;
import io.muster.node.settings.Settings;
import io.muster.operations.local.ClusterPlan;
import io.muster.operations.local.LocalCluster;
import io.muster.operations.local.ProcessKind;
import io.muster.replay.backup.BackupMetrics;
import io.muster.replay.backup.BackupText;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Runs the backup command of each package against a real cluster, with the settings and JVM flags of the archive. */
@Tag("packages")
class BackupIT
{
    private static final int WAIT_S = 180;

    @TempDir
    private Path folder;

    @Test
    void shouldBackUpAndPruneWithTheCommandOfEachPackage() throws Exception
    {
        final ClusterPlan plan = ClusterPlan.temporary().mastersOnly().storing();
        try (LocalCluster cluster = new LocalCluster(plan, true))
        {
            cluster.start();
            final Map<String, String> environment = install(cluster.node(ProcessKind.MASTER, 0).spec().config());

            final Map<String, String> withServer = new HashMap<>(environment);
            withServer.put("MUSTER_STORE_URL", "postgresql://localhost/store");
            final JsonNode alone = backUp(KubernetesIT.backup(), withServer, folder.resolve("without databases"));
            assertEquals(0, alone.get("databases").size());

            Files.createFile(Files.createDirectory(plan.data().resolve("match-1")).resolve("ratings.txt"));
            for (final PackagedBackup backup : List.of(SystemdIT.backup(), DockerIT.backup()))
            {
                final JsonNode whole = backUp(backup, environment, plan.data());
                assertEquals(2, whole.get("databases").size(), whole::toString);
                assertTrue(Files.exists(Path.of(whole.get("directory").asText(), "ratings", "ratings.txt")));
            }
        }
    }

    /** Copies the archive's settings, gives them the secrets of a master, and returns the variables of a package. */
    private Map<String, String> install(final Path masterConfig) throws IOException
    {
        final Settings master = Settings.of(masterConfig, Map.of());
        for (final String file : List.of("node.conf", "cluster.conf", "master.jvm"))
        {
            // With the byte order mark that an editor of Windows may add.
            Files.writeString(folder.resolve(file), '\uFEFF' + Archive.text("conf/" + file)
                .replace("/etc/muster/secrets/cluster.key", master.text("node.clusterKeyFile", "", ""))
                .replace("/etc/muster/secrets/status.token", master.text("node.statusTokenFile", "", "")));
        }
        return Map.of("MUSTER_CONF", folder.toString(), "MUSTER_MEMBERS", master.text("master.members", "", ""),
            "MUSTER_JVM", "-XX:TieredStopAtLevel=1");
    }

    /** Runs a command on a directory that has all the backups to keep, and returns the description of the new one. */
    private JsonNode backUp(final PackagedBackup backup, final Map<String, String> environment, final Path state)
        throws Exception
    {
        final List<String> command = backup.relocated(state);
        final Path backups = Path.of(new PackagedBackup(command).option("--to"));
        final int keep = Integer.parseInt(backup.option("--keep"));
        for (int i = 0; i < keep; i++)
        {
            Files.createDirectories(backups.resolve(1900 + i + "-01-01T000000Z"));
        }

        run(command, environment, backups.resolve("1900-01-01T000000Z"));

        final List<? extends JsonNode> listed = BackupText.list(backups);
        assertEquals(keep, listed.size());
        assertEquals(Optional.empty(), BackupMetrics.read(backups).problem());
        return listed.get(keep - 1);
    }

    /** Waits until the command has ended or, if it repeats, until it waits for its next run. */
    private void run(final List<String> command, final Map<String, String> environment, final Path oldest)
        throws IOException
    {
        final Path log = folder.resolve("backup.log");
        final ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().putAll(environment);
        final Process script = builder.redirectOutput(log.toFile()).start();
        final boolean isRepeated = command.contains("--every");
        try
        {
            Await.until(WAIT_S, () -> textOf(log), () -> !script.isAlive() || isRepeated && isAsleep(script));
            assertEquals(isRepeated, script.isAlive(), () -> textOf(log));
            assertTrue(isRepeated || script.exitValue() == 0, () -> textOf(log));
            assertTrue(textOf(log).contains("Deleted " + oldest), () -> textOf(log));
        }
        finally
        {
            Stream.concat(Stream.of(script.toHandle()), script.descendants()).toList()
                .forEach(ProcessHandle::destroyForcibly);
        }
    }

    private static boolean isAsleep(final Process script)
    {
        Await.delay(200);
        return script.children().anyMatch((child) -> child.info().commandLine().orElse("").matches(".*sleep \\d+"));
    }

    private static String textOf(final Path log)
    {
        return assertDoesNotThrow(() -> Files.readString(log));
    }
}
