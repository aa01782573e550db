package io.muster.replay.release;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

class Release92ab0af9Test extends ReleaseContract
{
    @Override
    String commit()
    {
        return "92ab0af9";
    }

    @Test
    void shouldReplayTheDepositsOfAClusterThatWasNotStrict(@TempDir final Path dir) throws IOException
    {
        final Release release = new Release(commit(), dir, List.of("not-strict.zip"));

        assertDigests(release, Files.readAllLines(release.path("expected/digests.txt")));
        for (final String command : release.commands())
        {
            Release.assertContains(command, release.expected(command), release.actual(command));
        }
    }
}
