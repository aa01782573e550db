package io.muster.replay.release;

import io.muster.game.saved.SaveAgent;
import io.muster.game.saved.SaveChannel;
import io.muster.game.saved.SavedJars;
import io.muster.game.spool.SpoolDirectory;
import io.muster.master.engine.settings.FeatureLevel;
import io.muster.node.status.Counters;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Opens the folders of stopped servers. {@code ServeFromReleaseIT} starts a server on each. */
@ParameterizedClass
@CsvSource(delimiter = '|', textBlock = """
    93ca4c75 | server.zip      | 2 | 1 saved, 2 durable
    92ab0af9 | server.zip      | 2 | 1 saved, 4 saved, 5 durable, 6 durable, 7 durable, 9 saved, 10 durable
    92ab0af9 | unfinalized.zip | 3 | 1 saved, 2 durable, 5 saved, 6 durable, 7 durable
    """)
@Tag("upgrades")
@Tag("clusterless")
class ReleasedServerIT
{
    private final String commit;
    private final String archive;
    private final int savedJars;
    private final String savedGames;

    private Release release;

    ReleasedServerIT(final String commit, final String archive, final int savedJars, final String savedGames)
    {
        this.commit = commit;
        this.archive = archive;
        this.savedJars = savedJars;
        this.savedGames = savedGames;
    }

    @BeforeEach
    void unpack(@TempDir final Path dir) throws IOException
    {
        release = new Release(commit, dir, List.of(archive));
    }

    @Test
    void shouldHaveTheSameDigestAfterEachEntryOfTheLog() throws IOException
    {
        ReleaseContract.assertDigests(release, Files.readAllLines(release.path("expected/digests.txt")));
    }

    /** The commands read the log and the backup, and replay the journal of each instance. */
    @Test
    void shouldPrintTheSameContents() throws IOException
    {
        assertFalse(release.commands().isEmpty());
        for (final String command : release.commands())
        {
            Release.assertContains(command, release.expected(command), release.actual(command));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = { 7, FeatureLevel.NEWEST })
    void shouldReadTheDocumentsTimersOffersAndNotices(final int level) throws IOException
    {
        try (ReleasedDatabases databases = ReleasedDatabases.ofFiles(release, level))
        {
            databases.assertExports();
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

        assertEquals(savedGames, channel.recovered().stream().sorted(Comparator.comparing((game) -> game.instanceId))
            .map((game) -> game.instanceId + (game.isDurable ? " durable" : " saved"))
            .collect(Collectors.joining(", ")));
        assertEquals(savedJars, channel.recovered().stream().map((game) -> jars.fileOf(game.version))
            .filter(Files::exists).distinct().count());
    }
}
