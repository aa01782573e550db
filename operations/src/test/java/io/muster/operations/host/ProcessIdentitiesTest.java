package io.muster.operations.host;

import io.muster.operations.host.ClusterFile.ProcessEntry;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A step of the clock looks like a file whose start times have moved in the other direction. */
@EnabledOnOs(OS.LINUX)
class ProcessIdentitiesTest
{
    @TempDir
    private Path data;
    private Process process;

    @AfterEach
    void endProcess()
    {
        process.destroyForcibly();
    }

    @ParameterizedTest
    @ValueSource(longs = { 120_000, -120_000, 86_400_370 })
    void shouldFindItsProcessesAfterAStepOfAnySize(final long stepMs) throws IOException
    {
        record(stepMs);

        final ClusterFile read = ClusterFile.read(data).orElseThrow();

        assertTrue(read.supervisor().process().isPresent());
        assertTrue(read.node("game-1").process().isPresent());
    }

    @Test
    void shouldNotTakeAProcessOfALaterBootForItsOwn() throws IOException
    {
        record(120_000);
        final Path identities = ProcessIdentities.fileIn(data);
        assertTrue(Files.readString(identities).matches("\\d+ \\d+@[-0-9a-f]{36}\n"));
        Files.writeString(identities, Files.readString(identities).replaceFirst("@.*", "@earlier"));

        assertFalse(ClusterFile.read(data).orElseThrow().node("game-1").process().isPresent());
    }

    private void record(final long stepMs) throws IOException
    {
        process = new ProcessBuilder("sh", "-c", "echo; read line").start();
        process.inputReader().readLine();
        final ProcessEntry entry = ProcessEntry.of("game-1", process.toHandle());
        new ClusterFile("logs", 0, entry, List.of(entry)).write(data);
        final Path file = data.resolve("cluster.json");
        Files.writeString(file, Files.readString(file).replace("" + entry.beganMs(), "" + (entry.beganMs() - stepMs)));
    }
}
