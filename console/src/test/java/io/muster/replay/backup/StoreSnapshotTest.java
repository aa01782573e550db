package io.muster.replay.backup;

import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class StoreSnapshotTest
{
    /** More pages than SQLite copies in one step. */
    private static final int PADDING_BYTES = 1 << 20;

    @TempDir
    private Path folder;

    /** Opens a database as a world node does, and creates its tables if they are missing. */
    static Connection open(final Path file, final long id) throws IOException, SQLException
    {
        Files.createDirectories(file.getParent());
        final Connection connection = DriverManager.getConnection("jdbc:sqlite:" + file.toUri());
        execute(connection, "PRAGMA journal_mode = WAL", "PRAGMA synchronous = OFF",
            "CREATE TABLE IF NOT EXISTS muster_schema AS SELECT " + id + " AS id",
            "CREATE TABLE IF NOT EXISTS balance AS SELECT 0 AS coins");
        return connection;
    }

    static void execute(final Connection connection, final String... statements)
    {
        for (final String sql : statements)
        {
            try (Statement statement = connection.createStatement())
            {
                statement.execute(sql);
            }
            catch (final SQLException ex)
            {
                throw new IllegalStateException(sql, ex);
            }
        }
    }

    static long coinsIn(final Path file) throws IOException, SQLException
    {
        try (Connection connection = open(file, 0); Statement statement = connection.createStatement())
        {
            return statement.executeQuery("SELECT coins FROM balance").getLong(1);
        }
    }

    @Test
    void shouldCopyAllShardsAsOfOneMomentWhileTheyAreWritten() throws IOException, SQLException
    {
        final StoreFiles store = StoreFiles.in(folder.resolve("a ?'b"));
        final Path copy = folder.resolve("c ?'d");
        try (Connection first = open(store.dir().resolve("store.db"), 7);
            Connection second = open(store.dir().resolve("store.shard-1"), 8))
        {
            Files.writeString(store.dir().resolve("notes.txt"), "no database");
            execute(first, "UPDATE balance SET coins = 100",
                "CREATE TABLE padding AS SELECT randomblob(" + PADDING_BYTES + ")");

            final Set<Long> ids = StoreSnapshot.copy(store, copy, (step) ->
            {
                execute(first, "UPDATE balance SET coins = coins - 1");
                execute(second, "UPDATE balance SET coins = coins + 1");
            });

            assertEquals(Set.of(7L, 8L), ids);
        }
        try (Stream<Path> files = Files.list(copy))
        {
            assertEquals(List.of(copy.resolve("store.db"), copy.resolve("store.shard-1")), files.sorted().toList());
        }
        assertEquals(100, coinsIn(copy.resolve("store.db")));
        assertEquals(0, coinsIn(copy.resolve("store.shard-1")));
        assertEquals(4, coinsIn(store.dir().resolve("store.shard-1")));
    }

    @Test
    void shouldRefuseADamagedDatabase() throws IOException, SQLException
    {
        final StoreFiles store = StoreFiles.in(folder);
        final Path file = store.dir().resolve("store.db");
        try (Connection connection = open(file, 7))
        {
            execute(connection, "CREATE TABLE padding AS SELECT randomblob(" + PADDING_BYTES + ")");
        }
        final byte[] bytes = Files.readAllBytes(file);
        Arrays.fill(bytes, bytes.length / 2, bytes.length, (byte)0);
        Files.write(file, bytes);

        final CodedException error =
            assertThrows(CodedException.class, () -> StoreSnapshot.copy(store, folder.resolve("copy"), (step) -> {}));

        assertEquals(ErrorCode.STORE_NOT_COPIED, error.error());
        assertTrue(error.getMessage().contains("store.db is damaged"), error::getMessage);
    }
}
