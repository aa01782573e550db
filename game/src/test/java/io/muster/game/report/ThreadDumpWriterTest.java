package io.muster.game.report;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class ThreadDumpWriterTest
{
    @Test
    void shouldKeepOnlyTheLatestDumpsOfAYearOfRestarts(@TempDir final Path dir) throws IOException
    {
        final Path ofAnotherNode = Files.createFile(dir.resolve("game-10-5-threads-1.txt"));
        Files.setLastModifiedTime(ofAnotherNode, FileTime.fromMillis(0));
        for (int day = 1; day <= 365; day++)
        {
            Files.setLastModifiedTime(Files.createFile(dir.resolve("game-1-" + day + "-threads-2.txt")),
                FileTime.from(day, TimeUnit.DAYS));
        }

        final Path dump = Path.of(new ThreadDumpWriter(dir, "game-1").write(Thread.currentThread().getName()));

        assertTrue(Files.readString(dump).startsWith('"' + Thread.currentThread().getName()));
        assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(dump)));
        assertEquals(ThreadDumpWriter.KEPT_MAX + 1, dir.toFile().list().length);
        assertTrue(Files.exists(ofAnotherNode) && Files.exists(dir.resolve("game-1-365-threads-2.txt")));
        assertFalse(Files.exists(dir.resolve("game-1-1-threads-2.txt")));
    }
}
