package io.muster.server.page;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class GzipCopiesTest
{
    private final List<Runnable> slowTasks = new ArrayList<>();

    @TempDir
    private Path folder;
    private GzipCopies copies;

    @BeforeEach
    void open()
    {
        copies = new GzipCopies(folder.resolve("copies"), Runnable::run, Runnable::run, slowTasks::add);
    }

    @Test
    void shouldLetNoReplyWaitForALargeFileAndBeginNoCopyBeyondTheLimit() throws IOException
    {
        final Path large = folder.resolve("large");
        try (RandomAccessFile sparse = new RandomAccessFile(large.toFile(), "rw"))
        {
            sparse.setLength(128 << 20);
        }

        assertEquals(Optional.empty(), copies.of(large, "first", 0).getNow(null));
        assertTrue(copyOf("small", 0).isPresent());
        List.of("first", "second", "third").forEach((hash) -> copies.of(large, hash, 0));
        assertEquals(2, slowTasks.size());
    }

    @Test
    void shouldDeleteUnusedCopiesAndThoseOfAnEarlierRun() throws IOException
    {
        final Path earlier = Files.createFile(Files.createDirectory(folder.resolve("copies")).resolve("earlier"));
        final Path unused = copyOf("unused", 0).orElseThrow();
        final Path used = copyOf("used", 0).orElseThrow();
        copyOf("used", 20);

        copyOf("new", 25);

        assertFalse(Files.exists(earlier) || Files.exists(unused));
        assertTrue(Files.exists(used));
    }

    @Test
    void shouldReplaceADeletedCopyAndKeepNoneOfAChangedFile() throws IOException
    {
        Files.delete(copyOf("script", 0).orElseThrow());
        assertTrue(Files.exists(copyOf("script", 0).orElseThrow()));

        assertEquals(Optional.empty(), copies.of(folder.resolve("script"), "earlier", 0).join());
        assertFalse(Files.exists(folder.resolve("copies/earlier")));
    }

    private Optional<Path> copyOf(final String name, final int hour) throws IOException
    {
        final Path file = Files.writeString(folder.resolve(name), name.repeat(1_000));
        return copies.of(file, ContentHashes.copy(file, OutputStream.nullOutputStream()), TimeUnit.HOURS.toNanos(hour))
            .join();
    }
}
