package io.muster.replay.release;

import io.muster.master.engine.settings.FeatureLevel;
import io.muster.world.sql.DatabaseUrl;
import io.muster.world.sql.LocalPostgres;
import io.muster.world.sql.SqlDatabase;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Opens the dump of a PostgreSQL database in which a release kept its store and its accounts. */
@Tag("databases")
class ReleasedPostgresIT
{
    @ParameterizedTest
    @CsvSource({ "25af58f2, 7, accounts 2, store 4", "93ca4c75, 7, accounts 2, store 4",
        "92ab0af9, 7, accounts 2, store 4" })
    void shouldReadEverythingBeforeAndAfterTheMigration(
        final String commit, final int level, final String accounts, final String store, @TempDir final Path dir)
        throws IOException
    {
        final Release release = new Release(commit, dir, List.of("postgresql.zip"));
        try (LocalPostgres server = new LocalPostgres())
        {
            assertEquals(List.of(accounts, store),
                ReleasedDatabases.versionsOf(loadAndCheck(release, server, level), server.password()));
            loadAndCheck(release, server, FeatureLevel.NEWEST);
        }
    }

    /** Loads the dump into a new database, and reads that at a feature level. Returns the database. */
    private static DatabaseUrl loadAndCheck(final Release release, final LocalPostgres server, final int level)
        throws IOException
    {
        final String dump = Files.readString(release.path("postgresql.sql"));
        final DatabaseUrl url = server.createDatabase("level" + level);
        try (SqlDatabase database = new SqlDatabase(url, server.password(), 1))
        {
            database.write((sql) ->
            {
                sql.execute(dump);
                return null;
            });
        }
        try (ReleasedDatabases databases =
            new ReleasedDatabases(release, url, url, server.passwordFile().toString(), level))
        {
            databases.assertWhole();
        }
        return url;
    }
}
