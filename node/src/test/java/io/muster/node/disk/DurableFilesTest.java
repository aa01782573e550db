package io.muster.node.disk;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The files as readers see them. {@code PowerCutIT} tests what the disk keeps. */
class DurableFilesTest
{
    @TempDir
    private Path dir;

    @Test
    void shouldKeepTheOldFileIfTheNewOneFails() throws IOException
    {
        final Path file = Files.writeString(dir.resolve("file"), "old");

        assertThrows(IOException.class, () -> DurableFiles.write(file, (out) ->
        {
            out.write(new byte[100_000]);
            assertEquals("old", Files.readString(file));
            throw new IOException("No space left on device");
        }));

        assertEquals("old", Files.readString(file));
        assertEquals(List.of("file"), List.of(dir.toFile().list()));
    }

    @Test
    void shouldKeepPermissionsAndLinks() throws IOException
    {
        final Path file = Files.writeString(dir.resolve("file"), "old");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-rw----"));
        final Path link = Files.createSymbolicLink(dir.resolve("link"), file);

        DurableFiles.write(link, "new");

        assertTrue(Files.isSymbolicLink(link));
        assertEquals("new", Files.readString(file));
        assertEquals("rw-rw----", permissionsOf(file));
    }

    @Test
    void shouldHideASecretWhateverAnEarlierRunHasLeft() throws IOException
    {
        final Path file = Files.writeString(dir.resolve("key"), "old");
        Files.writeString(dir.resolve("key.partial"), "an interrupted write");

        DurableFiles.writeSecret(file, "secret");

        assertEquals("secret", Files.readString(file));
        assertEquals("rw-------", permissionsOf(file));
        assertEquals(List.of("key"), List.of(dir.toFile().list()));
    }

    @Test
    void shouldWriteInAnInterruptedThread() throws IOException
    {
        Thread.currentThread().interrupt();
        DurableFiles.write(dir.resolve("file"), "last words");

        assertTrue(Thread.interrupted());
        assertEquals("last words", Files.readString(dir.resolve("file")));
    }

    @Test
    void shouldCopyATree() throws IOException
    {
        DurableFiles.append(DurableFiles.createDirectories(dir.resolve("from/a/b")).resolve("file"), "one");
        DurableFiles.append(dir.resolve("from/a/b/file"), ", two");

        DurableFiles.copy(dir.resolve("from"), dir.resolve("to"));

        assertEquals("one, two", Files.readString(dir.resolve("to/a/b/file")));
    }

    private static String permissionsOf(final Path file) throws IOException
    {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
    }
}
