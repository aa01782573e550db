package io.muster.replay.release;

import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.WriteOwnerDecoder;
import io.muster.game.spool.Spool;
import io.muster.game.spool.SpoolDirectory;
import io.muster.game.spool.SpoolEntry;
import io.muster.master.engine.settings.FeatureLevel;
import io.muster.world.document.NodeRequests;
import io.muster.world.sql.DatabaseUrl;
import io.muster.world.sql.Schema;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Opens the SQLite files and the spools that killed nodes of 25af58f2 have left. */
class ReleasedSqliteTest
{
    private Release release;

    @BeforeEach
    void unpack(@TempDir final Path dir) throws IOException
    {
        release = new Release("25af58f2", dir, List.of("sqlite.zip"));
    }

    @Test
    void shouldReadEverythingAndKeepTheVersionsBeforeTheUpgradeIsFinal() throws IOException
    {
        try (ReleasedDatabases databases = open(Schema.FIRST_LEVEL))
        {
            databases.assertWhole();
            databases.store.addShard("sqlite:store-2.db");
            databases.store.moveSlots();
        }

        assertEquals(List.of("accounts 1", "store 3", "store 3", "store 3"),
            Stream.of("accounts", "store", "store-1", "store-2")
            .flatMap((name) -> ReleasedDatabases.versionsOf(urlOf(name), "").stream()).toList());
    }

    @Test
    void shouldReadEverythingAfterTheMigration() throws IOException
    {
        try (ReleasedDatabases databases = open(FeatureLevel.NEWEST))
        {
            databases.assertWhole();
        }
    }

    /** Ada's hero has trained once while no world node ran. */
    @ParameterizedTest
    @ValueSource(ints = { Schema.FIRST_LEVEL, FeatureLevel.NEWEST })
    void shouldApplyTheOpenWritesOfTheSpoolsOnce(final int level) throws IOException
    {
        try (ReleasedDatabases databases = open(level))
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

    private ReleasedDatabases open(final int level) throws IOException
    {
        return new ReleasedDatabases(release, urlOf("store"), urlOf("accounts"), "", level);
    }

    private DatabaseUrl urlOf(final String name)
    {
        return DatabaseUrl.ofFile(release.path("data/store/" + name + ".db"));
    }
}
