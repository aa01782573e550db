package io.muster.node.machine;

import io.aeron.CncFileDescriptor;
import io.muster.node.AeronFixture;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import org.agrona.concurrent.SystemEpochClock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** In a container the process that was killed most often had the id of the one that reads its directory. */
class DriverDirectoryTest
{
    private static final String PREFIX = "muster-user-session-1-";
    private static final long HEARTBEAT_NS = TimeUnit.MILLISECONDS.toNanos(20);

    @TempDir
    private Path folder;

    @Test
    void shouldDeleteWhatAKilledProcessWithTheSameIdHasLeft() throws IOException
    {
        final Path own = folder.resolve(PREFIX + 1);
        try (AeronFixture running = new AeronFixture())
        {
            leave(running, own);

            directory(own).delete();
        }

        assertFalse(Files.exists(own));
    }

    /** Without a fixed port the name of the directory ends with the process id, so each restart has another one. */
    @Test
    void shouldDeleteDirectoriesOfTheSameNodeWithoutARecentHeartbeat() throws IOException
    {
        final Path own = folder.resolve(PREFIX + 1);
        final Path abandoned = folder.resolve(PREFIX + 4711);
        final Path recent = folder.resolve(PREFIX + 4712);
        final Path unrelated = folder.resolve(PREFIX + "backup");
        try (AeronFixture running = new AeronFixture())
        {
            for (final Path path : List.of(abandoned, recent, unrelated))
            {
                leave(running, path);
            }
        }
        final long later = System.currentTimeMillis() + 11_000;
        Files.setLastModifiedTime(recent.resolve(CncFileDescriptor.CNC_FILE), FileTime.fromMillis(later));

        new DriverDirectory(own, () -> later, HEARTBEAT_NS).deleteAbandoned(PREFIX);

        assertFalse(Files.exists(abandoned));
        assertTrue(Files.exists(recent));
        assertTrue(Files.exists(unrelated));
    }

    @Test
    void shouldKeepTheDirectoryOfARunningProcessWithTheSameId()
    {
        try (AeronFixture running = new AeronFixture())
        {
            final long nowMs = System.currentTimeMillis();
            final DriverDirectory patient =
                new DriverDirectory(running.settings.aeronDir, () -> nowMs, TimeUnit.MINUTES.toNanos(1));

            final CodedException ex = assertThrows(CodedException.class, patient::delete);

            assertEquals(ErrorCode.DIRECTORY_IN_USE, ex.error());
            assertTrue(Files.exists(running.settings.aeronDir));
        }
    }

    @Test
    void shouldDeleteADirectoryWithoutADriver() throws IOException
    {
        final Path own = Files.createDirectories(folder.resolve("driver"));
        Files.write(own.resolve(CncFileDescriptor.CNC_FILE), new byte[8192]);

        directory(own).delete();

        assertFalse(Files.exists(own));
    }

    /** Copies the files of a running driver, as if it had been killed at this moment. */
    private static void leave(final AeronFixture running, final Path copy) throws IOException
    {
        Files.createDirectories(copy);
        Files.copy(running.settings.aeronDir.resolve(CncFileDescriptor.CNC_FILE),
            copy.resolve(CncFileDescriptor.CNC_FILE));
    }

    private static DriverDirectory directory(final Path path)
    {
        return new DriverDirectory(path, SystemEpochClock.INSTANCE, HEARTBEAT_NS);
    }
}
