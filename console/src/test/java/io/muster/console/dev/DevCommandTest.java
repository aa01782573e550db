package io.muster.console.dev;

import io.muster.console.create.NewCommand;
import io.muster.node.error.CodedException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

import java.nio.file.Files;
import java.nio.file.Path;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class DevCommandTest
{
    /** The check refuses this setting, so no node starts. */
    @Test
    @Timeout(90)
    void shouldBuildANewProjectBeforeTheCheckOfItsSettings(@TempDir final Path directory)
    {
        final Path root = directory.resolve("my-game");
        assertEquals(0, new CommandLine(new NewCommand()).execute(root.toString(), "--bytes"));
        final DevCommand dev = new DevCommand();
        new CommandLine(dev).parseArgs(root.toString(), "--set", "node.id=7");

        final String message = assertThrows(CodedException.class, dev::call).getMessage();

        assertTrue(message.contains("cannot change node.id"), message);
        assertTrue(Files.exists(root.resolve("target/dev/game.jar")));
    }
}
