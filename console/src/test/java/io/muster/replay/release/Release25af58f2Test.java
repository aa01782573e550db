package io.muster.replay.release;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

class Release25af58f2Test extends ReleaseContract
{
    @Override
    String commit()
    {
        return "25af58f2";
    }

    @Test
    void shouldHaveTheSameDigestsInALogWithBans(@TempDir final Path dir) throws IOException
    {
        final Release bans = new Release(commit(), dir, List.of("bans.zip"));

        assertDigests(bans, Files.readAllLines(bans.path("expected/digests.txt")));
    }
}
