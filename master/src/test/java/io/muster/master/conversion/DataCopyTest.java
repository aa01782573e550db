package io.muster.master.conversion;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;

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

    private void write(final String name, final String text) throws IOException
    {
        Files.createDirectories(dir.resolve(name).getParent());
        Files.writeString(dir.resolve(name), text);
    }
}
