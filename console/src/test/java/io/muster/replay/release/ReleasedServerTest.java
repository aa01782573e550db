package io.muster.replay.release;

import io.muster.game.saved.SaveAgent;
import io.muster.game.saved.SaveChannel;
import io.muster.game.saved.SavedJars;
import io.muster.game.spool.SpoolDirectory;
import io.muster.master.engine.settings.FeatureLevel;
import io.muster.node.status.Counters;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Opens the folder of a stopped server of 93ca4c75. {@code ServeFromReleaseIT} starts a server on it. */
class ReleasedServerTest
{
    private static Release release;

    @BeforeAll
    static void unpack(@TempDir final Path dir) throws IOException
    {
        release = new Release("93ca4c75", dir, List.of("server.zip"));
    }

    @Test
    void shouldHaveTheSameDigestAfterEachEntryOfTheLog() throws IOException
    {
        ReleaseContract.assertDigests(release, Files.readAllLines(release.path("expected/digests.txt")));
    }

    @ParameterizedTest
    @ValueSource(strings = { "state-end", "journal-voyage", "journal-race" })
    void shouldPrintTheSameContents(final String command) throws IOException
    {
        Release.assertContains(command, release.expected(command), release.actual(command));
    }

    @ParameterizedTest
    @ValueSource(ints = { 7, FeatureLevel.NEWEST })
    void shouldReadTheDocumentsTimersOffersAndNotices(final int level) throws IOException
    {
        try (ReleasedDatabases databases = ReleasedDatabases.ofFiles(release, level))
        {
            databases.assertExports("Ada", "Bob", "Cyd");
            assertTrue(databases.store.audit().isSound());
        }
    }

    @Test
    void shouldRepeatEachCallInTheLedgerWithTheServiceOfItsVersion() throws IOException
    {
        final List<String> calls = Release.values(Files.readString(release.path("facts/export-Ada.json"))).get(0)
            .get("ledger").findValuesAsText("callId");

        assertFalse(calls.isEmpty());
        for (final String call : calls)
        {
            final String output = release.run("replay", "call", call, "data/game-1");
            assertTrue(output.contains("identical to the live call"), output);
        }
    }

    @Test
    void shouldFindTheSavedGamesWithTheirJars()
    {
        final Path folder = release.path("data/spool/game-1/saved");
        final SavedJars jars = new SavedJars(folder);
        final SaveChannel channel = new SaveChannel();
        try (SpoolDirectory disk = new SpoolDirectory(folder))
        {
            new SaveAgent(channel, disk, jars, 1 << 20, () -> 0, new Counters());
        }

        assertEquals(List.of("1 saved", "2 durable"), channel.recovered().stream()
            .map((game) -> game.instanceId + (game.isDurable ? " durable" : " saved")).sorted().toList());
        assertEquals(2, channel.recovered().stream().map((game) -> jars.fileOf(game.version))
            .filter(Files::exists).distinct().count());
    }
}
