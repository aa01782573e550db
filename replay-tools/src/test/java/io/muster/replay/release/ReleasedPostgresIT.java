package io.muster.replay.release;

import io.muster.master.engine.settings.FeatureLevel;
import io.muster.world.sql.DatabaseUrl;
import io.muster.world.sql.LocalPostgres;
import io.muster.world.sql.Schema;
import io.muster.world.sql.SqlDatabase;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Opens the dump of a PostgreSQL database in which 25af58f2 kept its store and its accounts. */
@Tag("databases")
class ReleasedPostgresIT
{
    @ParameterizedTest
    @ValueSource(ints = { Schema.FIRST_LEVEL, FeatureLevel.NEWEST })
    void shouldReadEverythingBeforeAndAfterTheMigration(final int level, @TempDir final Path dir) throws IOException
    {
        final Release release = new Release("25af58f2", dir, List.of("postgresql.zip"));
        final String dump = Files.readString(release.path("postgresql.sql"));
        try (LocalPostgres server = new LocalPostgres())
        {
            final DatabaseUrl url = server.createDatabase("muster");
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

            if (level == Schema.FIRST_LEVEL)
            {
                assertEquals(List.of("accounts 1", "store 3"), ReleasedDatabases.versionsOf(url, server.password()));
            }
        }
    }
}
