package io.muster.world.sql;

import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

class SqlDatabaseTest
{
    private static final Schema.Step FIRST = Schema.Step.of("CREATE TABLE things (id bigint PRIMARY KEY, a bytea)");

    private SqlDatabase database;
    private long id;

    @BeforeEach
    void open(@TempDir final Path directory)
    {
        database = new SqlDatabase(DatabaseUrl.ofFile(directory.resolve("things.db")), "", 1);
        id = database.migrate(new Schema("things", List.of(FIRST)));
        database.write((sql) -> sql.update("INSERT INTO things (id) VALUES (1)"));
    }

    @AfterEach
    void close()
    {
        database.close();
    }

    @Test
    void shouldApplyAllMissingStepsOrNone()
    {
        final Schema.Step second = Schema.Step.of("ALTER TABLE things ADD COLUMN name text DEFAULT 'old'");
        assertThrows(DatabaseException.class,
            () -> database.migrate(new Schema("things", List.of(FIRST, second, Schema.Step.of("nonsense")))));

        assertEquals(id, database.migrate(new Schema("things", List.of(FIRST, second))));
        assertEquals("old", database.read((sql) -> sql.first("SELECT name FROM things", (row) -> row.getString(1))));
    }

    @Test
    void shouldRollBackAfterADuplicateKey()
    {
        final DatabaseException error = assertThrows(DatabaseException.class, () -> database.write((sql) ->
            sql.update("INSERT INTO things (id) VALUES (2)") + sql.update("INSERT INTO things (id) VALUES (1)")));

        assertEquals(DatabaseException.Failure.DUPLICATE_KEY, error.failure());
        assertEquals(List.of(1L), database.read((sql) -> sql.list("SELECT id FROM things", (row) -> row.getLong(1))));
    }

    @Test
    void shouldRepeatATransactionThatHasTimedOutOnlyAfterAPause()
    {
        final AtomicInteger attempts = new AtomicInteger();
        final SqlDatabase.Work<Integer> work = (sql) ->
        {
            sql.update("INSERT INTO things (id) VALUES (2)");
            if (attempts.incrementAndGet() < 3)
            {
                throw new SQLException("Read timed out", "08006");
            }
            return attempts.get();
        };

        assertThrows(DatabaseException.class, () -> database.attempt(true, work, (pausedNs) -> false));
        assertEquals(3, database.attempt(true, work, (pausedNs) -> true));
    }

    @Test
    void shouldTreatAFullDatabaseAsAway()
    {
        final SqlDatabase.Work<Integer> large = (sql) ->
            sql.update("INSERT INTO things VALUES (?, ?)", 2, new byte[1 << 20]);
        database.write((sql) -> sql.first("PRAGMA max_page_count = 20", (row) -> 0));

        assertEquals(DatabaseException.Failure.AWAY,
            assertThrows(DatabaseException.class, () -> database.write(large)).failure());

        database.write((sql) -> sql.first("PRAGMA max_page_count = 2000", (row) -> 0));
        assertEquals(1, database.write(large));
    }

    @Test
    void shouldRefuseABadUrlWithoutQuotingIt()
    {
        for (final String text : List.of("hunter2", "sqlite:", "sqlite::memory:", "mysql://h/hunter2", "postgresql://h",
            "postgresql://me:hunter2@h/d", "postgresql://h/d?user=me&Password=hunter2"))
        {
            final CodedException error = assertThrows(CodedException.class, () -> DatabaseUrl.parse("store.url", text));

            assertEquals(ErrorCode.DATABASE_URL_INVALID, error.error());
            assertFalse(error.report().contains("hunter2"));
        }
    }
}
