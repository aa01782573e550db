package io.muster.node.machine;

import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import static org.junit.jupiter.api.Assertions.assertEquals;

class LogoutCleanerTest
{
    @TempDir
    private Path root;

    @ParameterizedTest
    @CsvSource({
        "1000, system.slice, bob, /dev/shm/muster-ada-game-1, true",
        "999, system.slice, bob, /dev/shm/muster-ada-game-1, false",
        "1000, user.slice, bob, /dev/shm/muster-ada-game-1, false",
        "1000, system.slice, ada, /dev/shm/muster-ada-game-1, false",
        "1000, system.slice, bob, /run/muster-ada-game-1, false" })
    void shouldWarnOnlyAServiceOfAnOrdinaryUserThatDoesNotLinger(
        final int userId, final String slice, final String lingering, final Path buffers, final boolean warns)
        throws IOException
    {
        final Path self = Files.createDirectories(root.resolve("proc/self"));
        Files.writeString(self.resolve("status"), "Name:\tjava\nUid:\t" + userId + "\t" + userId + "\n");
        Files.writeString(self.resolve("cgroup"), "0::/" + slice + "/game.service\n");
        Files.createDirectories(root.resolve("run/systemd/system"));
        Files.createDirectories(root.resolve("var/lib/systemd/linger").resolve(lingering));

        assertEquals(warns, new LogoutCleaner(root).warningOf(buffers, "ada").isPresent());
    }
}
