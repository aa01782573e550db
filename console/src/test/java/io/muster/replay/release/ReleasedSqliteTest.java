package io.muster.replay.release;

import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.WriteOwnerDecoder;
import io.muster.game.spool.Spool;
import io.muster.game.spool.SpoolDirectory;
import io.muster.game.spool.SpoolEntry;
import io.muster.master.engine.settings.FeatureLevel;
import io.muster.world.document.NodeRequests;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import static io.muster.replay.release.ReleasedDatabases.urlOf;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** Opens the SQLite files and the spools that killed nodes of a release have left. */
class ReleasedSqliteTest
{
    @TempDir
    private Path dir;
    private Release release;

    @ParameterizedTest
    @CsvSource({ "25af58f2, 7, accounts 2, store 4", "93ca4c75, 7, accounts 2, store 4",
        "92ab0af9, 7, accounts 2, store 4" })
    void shouldReadEverythingAndMigrateToTheVersionsOfTheLastRelease(
        final String commit, final int level, final String accounts, final String store) throws IOException
    {
        try (ReleasedDatabases databases = open(commit, level))
        {
            databases.assertWhole();
            databases.store.addShard("sqlite:store-2.db");
            databases.store.moveSlots();
        }

        assertEquals(List.of(accounts, store, store, store),
            Stream.of("accounts", "store", "store-1", "store-2")
            .flatMap((name) -> ReleasedDatabases.versionsOf(urlOf(release, name), "").stream()).toList());
    }

    @ParameterizedTest
    @ValueSource(strings = { "25af58f2", "93ca4c75", "92ab0af9" })
    void shouldReadEverythingAfterTheMigration(final String commit) throws IOException
    {
        try (ReleasedDatabases databases = open(commit, FeatureLevel.NEWEST))
        {
            databases.assertWhole();
        }
    }

    /** Ada has won one coin in a game while no world node ran. */
    @ParameterizedTest
    @CsvSource({ "25af58f2, 7", "25af58f2, " + FeatureLevel.NEWEST, "93ca4c75, 7", "93ca4c75, " + FeatureLevel.NEWEST,
        "92ab0af9, 7", "92ab0af9, " + FeatureLevel.NEWEST })
    void shouldApplyTheOpenWritesOfTheSpoolsOnce(final String commit, final int level) throws IOException
    {
        try (ReleasedDatabases databases = open(commit, level))
        {
            final long coins = databases.store.read(databases.ada, 0, null).join().balances().get("coins");

            for (final String node : List.of("game-1", "game-2", "game-1", "game-2"))
            {
                send(release.path("data/spool/" + node), databases);
            }

            assertEquals(coins + 1, databases.store.read(databases.ada, 0, null).join().balances().get("coins"));
        }
    }

    static void send(final Path directory, final ReleasedDatabases databases) throws IOException
    {
        try (SpoolDirectory disk = new SpoolDirectory(directory))
        {
            final List<SpoolEntry> entries = new ArrayList<>();
            final Spool spool = new Spool(disk, 1 << 20, entries);
            for (final SpoolEntry entry : entries.stream().filter((it) -> !it.isDeferred()).toList())
            {
                assertEquals(databases.store.storeId(), entry.storeId());
                new NodeRequests(databases.store, databases.outbox).on(new WriteOwnerDecoder()
                    .wrapAndApplyHeader(new UnsafeBuffer(spool.read(entry)), 0, new MessageHeaderDecoder()));
                databases.awaitReply();
            }
        }
    }

    private ReleasedDatabases open(final String commit, final int level) throws IOException
    {
        release = new Release(commit, dir, List.of("sqlite.zip"));
        return ReleasedDatabases.ofFiles(release, level);
    }
}
