package io.muster.deploy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The command line of the backup in a unit, a compose service or a pod. {@link BackupIT} runs it. */
record PackagedBackup(List<String> command)
{
    String option(final String name)
    {
        assertTrue(command.contains(name), () -> command + " lacks " + name);
        return command.get(command.indexOf(name) + 1);
    }

    /** Checks that the backup reads the databases of a world node, and writes where an admin process reads. */
    void checkDirectories(final PackagedProcess world, final PackagedProcess admin)
    {
        assertEquals(admin.settings().get("admin.backupDir"), option("--to"));
        for (final String setting : List.of("store.url", "accounts.url"))
        {
            assertEquals(Path.of(option("--state"), "store"),
                Path.of(world.settings().get(setting).replaceFirst("^sqlite:", "")).getParent());
        }
    }

    /** Checks that the backup finds the ratings of a match node. */
    void checkRatings(final PackagedProcess match)
    {
        final String file = match.settings().get("match.ratingFile");
        assertTrue(file.matches(option("--state") + "/match-\\d+/ratings\\.txt"), file);
    }

    /** Checks that the image has the script at the path of the command. */
    void checkInImage() throws IOException
    {
        final Path script = Path.of(command.get(0));
        assertTrue(Archive.text("Dockerfile").lines().anyMatch((line) ->
            line.matches("COPY .*\\b" + script.getFileName() + " .*" + script.getParent() + "/")), script::toString);
    }

    /** Returns the command with the script of the archive, and with another directory for /var/lib/muster. */
    List<String> relocated(final Path state)
    {
        final List<String> words = new ArrayList<>(command);
        words.replaceAll((word) -> word.replace("/var/lib/muster", state.toString()));
        words.set(0, Archive.path(Path.of(command.get(0)).getFileName().toString()));
        return words;
    }
}
