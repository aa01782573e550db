package io.muster.node.disk;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;

class OpenFileWatchTest
{
    private final List<String> failures = new ArrayList<>();

    @TempDir
    private Path dir;

    private OpenFileWatch watch(final Path file)
    {
        return new OpenFileWatch(List.of(file), (failure) -> failures.add(failure.getMessage()));
    }

    @Test
    void shouldReportOnceThatTheDirectoryOfAFileWasMoved() throws IOException
    {
        final Path file = Files.createFile(Files.createDirectory(dir.resolve("spool")).resolve("lock"));
        final OpenFileWatch watch = watch(file);
        Files.writeString(file, "a write changes no identity");
        watch.check();
        assertEquals(List.of(), failures);

        Files.move(file.getParent(), dir.resolve("elsewhere"));
        watch.check();
        watch.check();

        assertEquals(List.of("M0880 " + file + " was deleted or moved while this process used it"), failures);
    }

    @Test
    void shouldReportACopyInPlaceOfAFileThatAppearedLater() throws IOException
    {
        final Path file = dir.resolve("log");
        final OpenFileWatch watch = watch(file);
        Files.createFile(file);
        watch.check();

        Files.move(Files.copy(file, dir.resolve("copy")), file, StandardCopyOption.REPLACE_EXISTING);
        watch.check();

        assertEquals(List.of("M0880 " + file + " was replaced while this process used it"), failures);
    }

    @Test
    void shouldLetAProcessDeleteItsFilesAfterTheWatchIsClosed() throws IOException
    {
        final Path file = Files.createFile(dir.resolve("cnc.dat"));
        final OpenFileWatch watch = watch(file);

        watch.close();
        Files.delete(file);
        watch.check();

        assertEquals(List.of(), failures);
    }
}
