package io.muster.master.conversion;

import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

class DataCopyTest
{
    private final List<String> progress = new ArrayList<>();

    @TempDir
    private Path dir;

    @Test
    void shouldReplaceAnEarlierCopyAndTheRestOfAKilledOne() throws IOException
    {
        write("archive/0-0.rec", "log");
        write("lock", "");
        write("before-upgrade/archive/9-0.rec", "outdated");
        write("before-upgrade.partial/archive/0-0.rec", "l");

        DataCopy.make(dir, List.of("archive", "missing"), progress::add);

        try (Stream<Path> files = Files.walk(dir))
        {
            assertEquals(List.of("archive/0-0.rec", "before-upgrade/archive/0-0.rec", "lock"),
                files.filter(Files::isRegularFile).map((it) -> dir.relativize(it).toString()).sorted().toList());
        }
        assertEquals("log", Files.readString(DataCopy.in(dir).resolve("archive/0-0.rec")));
        assertEquals(1, progress.size());
    }

    @Test
    void shouldCopyThroughLinksAndNeverDeleteThroughOne() throws IOException
    {
        write("disk/0-0.rec", "log");
        Files.createSymbolicLink(Files.createDirectory(dir.resolve("master")).resolve("archive"), dir.resolve("disk"));
        Files.createSymbolicLink(Files.createDirectory(DataCopy.in(dir)).resolve("mine"), dir.resolve("disk"));

        DataCopy.make(dir, List.of("master"), progress::add);
        assertEquals("log", Files.readString(dir.resolve("disk/0-0.rec")));
        write("disk/0-0.rec", "converted");

        assertEquals("log", Files.readString(DataCopy.in(dir).resolve("master/archive/0-0.rec")));
    }

    @Test
    void shouldRefuseALinkInThePlaceOfTheCopy() throws IOException
    {
        write("disk/mine.txt", "mine");
        Files.createSymbolicLink(DataCopy.in(dir), dir.resolve("disk"));

        assertEquals(ErrorCode.DIRECTORY_UNWRITABLE,
            assertThrows(CodedException.class, () -> DataCopy.make(dir, List.of(), progress::add)).error());

        assertEquals("mine", Files.readString(DataCopy.in(dir).resolve("mine.txt")));
    }

    private void write(final String name, final String text) throws IOException
    {
        Files.createDirectories(dir.resolve(name).getParent());
        Files.writeString(dir.resolve(name), text);
    }
}
