package io.muster.world.store;

import io.muster.node.Await;
import io.muster.node.error.ErrorCode;
import io.muster.node.metrics.MetricsText;
import io.muster.node.status.Counters;
import io.muster.world.sql.DatabaseException;
import io.muster.world.sql.DatabaseUrl;
import io.muster.world.sql.Schema;
import io.muster.world.sql.Sql;
import io.muster.world.sql.SqlDatabase;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class SqliteStoreTest extends SqlStoreContract
{
    @TempDir
    static Path directory;

    @Override
    DatabaseUrl create(final String name)
    {
        return DatabaseUrl.ofFile(directory.resolve("a directory #1 100%").resolve(name + ".db"));
    }

    @Override
    String password()
    {
        return "";
    }

    @Override
    void rejectPoison(final Sql sql) throws SQLException
    {
        sql.execute("CREATE TRIGGER poison BEFORE INSERT ON store_ledger WHEN NEW.reason = 'poison' " +
            "BEGIN SELECT RAISE(ABORT, 'poison'); END");
    }

    @Test
    void shouldCommitDurablyToAWriteAheadLog()
    {
        final SqlDatabase database = sqlOf((DatabaseStore)store);

        assertEquals("wal", database.read((sql) -> sql.first("PRAGMA journal_mode", (row) -> row.getString(1))));
        assertEquals(2, valueOf(database, "PRAGMA synchronous"));
    }

    @Test
    void shouldGiveACopyTheSameIdButAnotherLocation() throws IOException
    {
        final DatabaseUrl url = newDatabase();
        final DatabaseStore original = node(url);
        original.write(grant(1, 1)).join();
        original.close();

        final DatabaseStore copy = node(DatabaseUrl.ofFile(Files.copy(url.file(), directory.resolve("copy.db"))));
        final Path link = Files.createSymbolicLink(directory.resolve("link"), url.file().getParent());

        assertEquals(Map.of("coins", 1L), copy.read(1, 0, null).join().balances());
        assertEquals(original.storeId(), copy.storeId());
        assertNotEquals(original.locationId(), copy.locationId());
        assertEquals(original.locationId(), node(DatabaseUrl.ofFile(link.resolve(url.file().getFileName())))
            .locationId());
    }

    @Test
    void shouldLeaveAForeignFileAsItIs() throws IOException
    {
        final Path text = Files.writeString(directory.resolve("notes.txt"), "not a database ".repeat(100));
        final Path accounts = directory.resolve("accounts.db");
        try (SqlDatabase database = new SqlDatabase(DatabaseUrl.ofFile(accounts), "", 1))
        {
            database.migrate(new Schema("accounts", List.of(Schema.Step.of("CREATE TABLE accounts (id bigint)"))));
        }

        for (final Path file : List.of(text, accounts))
        {
            final byte[] before = Files.readAllBytes(file);
            assertEquals(ErrorCode.DATABASE_UNUSABLE, errorOf(() -> node(DatabaseUrl.ofFile(file))));
            assertArrayEquals(before, Files.readAllBytes(file));
        }
    }

    @Test
    void shouldCommitNothingWhileTheFileIsNotInItsPlace() throws IOException
    {
        final Path file = directory.resolve("moved.db");
        try (SqlDatabase database = new SqlDatabase(DatabaseUrl.ofFile(file), "", 1))
        {
            database.migrate(new Schema("notes", List.of(Schema.Step.of("CREATE TABLE notes (id bigint)"))));
            database.write((sql) -> sql.update("INSERT INTO notes VALUES (1)"));

            final Path elsewhere = Files.move(file, directory.resolve("elsewhere.db"));
            final DatabaseException away = assertThrows(DatabaseException.class,
                () -> database.write((sql) -> sql.update("INSERT INTO notes VALUES (2)")));
            Files.move(elsewhere, file);

            assertEquals(DatabaseException.Failure.AWAY, away.failure());
            assertTrue(away.getMessage().startsWith("M0880 " + file), away::getMessage);
            assertEquals(1, valueOf(database, "SELECT count(*) FROM notes"));
        }
    }

    @Test
    void shouldNotReplaceAMissingShardByAnEmptyOne() throws IOException
    {
        final DatabaseUrl url = newDatabase();
        final DatabaseStore before = node(url);
        before.addShard("sqlite:lost.db");
        before.moveSlots();
        before.close();
        Files.delete(url.file().resolveSibling("lost.db"));

        final DatabaseStore after = node(url);

        Await.until(30, () -> "the shard is away", () -> after.status().shards().get(1).isAway());
        assertEquals(ErrorCode.STORE_AWAY, errorOf(after::moveSlots));
        assertFalse(Files.exists(url.file().resolveSibling("lost.db")));
    }

    @Test
    void shouldGroupTheWritesThatWaitAndCountThem()
    {
        final DatabaseStore node = node(newDatabase());

        joinAll(sqlOf(node).write((holdingTheFile) ->
            LongStream.rangeClosed(1, 200).mapToObj((each) -> node.write(grant(each, 1))).toList()));

        final MetricsText text = new MetricsText();
        node.writeTo(text);
        assertTrue(node.shards.get(0).statistics.groups.sum() <= 2);
        assertEquals(Map.of("stored", 200L), node.status().shards().get(0).operations().get(0).results());
        assertTrue(text.toString().contains("muster_store_wait_seconds_count{shard=\"0\",operation=\"write\"} 200\n"));
    }

    @Test
    void shouldNotQueueARepeatAndRefuseBeyondTheLimit()
    {
        final DatabaseStore node = node(newDatabase());

        final List<CompletableFuture<WriteOutcome>> repeats = sqlOf(node).write((holdingTheFile) ->
        {
            final List<CompletableFuture<WriteOutcome>> futures =
                Stream.generate(() -> node.write(grant(1, 1))).limit(2_000).toList();
            assertEquals(1, node.status().queued());
            LongStream.rangeClosed(2, Lanes.OPERATIONS_MAX).forEach((each) -> node.write(grant(each, 1)));
            assertEquals(WriteOutcome.UNKNOWN, node.write(grant(1, 2)).join());
            return futures;
        });

        joinAll(repeats).forEach((outcome) -> assertEquals(Map.of("coins", 1L), outcome.balances()));
    }

    @Test
    void shouldLogASlowOperationWithoutItsContents()
    {
        final List<String> lines = new ArrayList<>();
        try (DatabaseStore node = new DatabaseStore(new StoreSettings(newDatabase(), "", 1, 0), nowMs::get,
            new Counters(), lines::add, Throwable::printStackTrace).awaitOpen())
        {
            node.write(writeOf(WRITER, 1, put("a", 0, "secret"))).join();
            node.read(owner, 0, null).join();

            assertEquals(List.of("read", "write"),
                node.status().slowOperations().stream().map(StoreStatus.SlowOperation::operation).toList());
            assertEquals(1, lines.size());
            assertTrue(lines.get(0).matches("slow write of owner " + owner + " in shard 0: \\d+ ms in the queue, " +
                "\\d+ ms in the database; 1 slow operations since the start"), lines.get(0));
        }
    }
}
