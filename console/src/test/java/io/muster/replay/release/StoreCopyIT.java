package io.muster.replay.release;

import io.muster.console.Muster;
import io.muster.master.engine.settings.FeatureLevel;
import io.muster.node.Await;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.disk.DurableFiles;
import io.muster.world.sql.DatabaseUrl;
import io.muster.world.sql.LocalPostgres;
import io.muster.world.sql.SqlDatabase;
import io.muster.world.store.DatabaseStore;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Copies the two shards and the accounts that killed nodes of 25af58f2 have left to a real PostgreSQL. */
@Tag("databases")
class StoreCopyIT
{
    private static final int MANY = 150_000;
    private static final String EVENT = "INSERT INTO store_events (sink, owner, time_ms, events, bytes, lines) ";
    private static final Map<String, String> SAMPLES = Map.of("bigint", "9007199254740993",
        "integer", "7", "boolean", "TRUE", "text", "'\u00e4\uD83D\uDE00'", "bytea", "x''");

    private static LocalPostgres server;
    private static int databases;

    private Release release;
    private DatabaseUrl first;
    private DatabaseUrl second;

    @BeforeAll
    static void start()
    {
        server = new LocalPostgres();
    }

    @AfterAll
    static void stop()
    {
        server.close();
    }

    @BeforeEach
    void unpack(@TempDir final Path dir) throws IOException
    {
        release = new Release("25af58f2", dir, List.of("sqlite.zip"));
        first = server.createDatabase("copy" + databases++);
        second = server.createDatabase("copy" + databases++);
    }

    @Test
    void shouldServeEverythingAndTakeTheSpoolsAtTheReleasedVersions() throws IOException
    {
        assertTrue(copy().contains("the ledger explains every balance"));
        assertTrue(copy().contains("Copied    0 rows"));

        assertEquals(List.of("accounts 1", "store 3"), ReleasedDatabases.versionsOf(first, server.password()));
        Files.move(release.path("data/store"), release.path("data/away"));
        try (ReleasedDatabases copy = open(first, first, server.passwordFile().toString()))
        {
            copy.assertWhole();
            final long coins = copy.store.read(copy.ada, 0, null).join().balances().get("coins");
            ReleasedSqliteTest.send(release.path("data/spool/game-1"), copy);
            ReleasedSqliteTest.send(release.path("data/spool/game-2"), copy);
            assertEquals(coins + 1, copy.store.read(copy.ada, 0, null).join().balances().get("coins"));
        }
        Files.move(release.path("data/away"), release.path("data/store"));
        assertRefused(ErrorCode.COPY_TARGET_OCCUPIED, "one side has changed since");
    }

    /** The tables come from the catalogs and each gets a row, so this also covers the tables of later steps. */
    @Test
    void shouldCopyEveryTableOfTheNewestLevelAndContinueEverySequence() throws IOException
    {
        try (ReleasedDatabases migrated = open(file("store"), file("accounts"), ""))
        {
            migrated.assertWhole();
        }
        execute(file("store"), "INSERT INTO store_events VALUES (5000000000, 'a', 1, 1, 1, 1, 'x')");
        execute(file("store"), "DELETE FROM store_events WHERE id = 5000000000");
        final Map<String, List<String>> expected = new TreeMap<>();
        for (final DatabaseUrl source : List.of(file("store"), file("accounts")))
        {
            contentsOf(source).forEach((table, rows) -> fillIfEmpty(source, table, rows));
            contentsOf(source).forEach((table, rows) -> expected.merge(
                table, rows, (a, b) -> Stream.concat(a.stream(), b.stream()).sorted().toList()));
        }
        expected.put("store_shards",
            List.of(expected.get("store_shards").get(0).replace("sqlite:store-1.db", second.toString())));

        copy();

        assertFalse(expected.containsValue(List.of()));
        assertEquals(expected, contentsOf(first));
        assertEquals(contentsOf(file("store-1")), contentsOf(second));
        assertEquals(List.of("5000000000"), query(first, "SELECT last_value FROM pg_sequences"));
    }

    private static void fillIfEmpty(final DatabaseUrl url, final String table, final List<String> rows)
    {
        if (rows.isEmpty())
        {
            execute(url, "INSERT INTO " + table + " VALUES (" + String.join(", ",
                query(url, "SELECT lower(type) FROM pragma_table_info('" + table + "') ORDER BY cid").stream()
                .map(SAMPLES::get).toList()) + ")");
        }
    }

    @Test
    void shouldContinueAfterAKillAndRepairWhatHasChangedOnEitherSide() throws Exception
    {
        execute(file("store"), "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < " + MANY +
            ") " + EVENT + "SELECT 'many', -1, i, 1, 1, 'x' FROM n");
        final List<String> command = Muster.inOwnJvm(List.of());
        command.addAll(arguments());
        final Process process = new ProcessBuilder(command).inheritIO().start();
        try
        {
            Await.until(120, () -> "some events are copied", () ->
                !query(first, "SELECT 1 FROM pg_tables WHERE tablename = 'muster_copy'").isEmpty() &&
                !query(first, "SELECT 1 FROM store_events LIMIT 1").isEmpty());
        }
        finally
        {
            process.destroyForcibly().waitFor();
        }
        final String oldest = "SELECT xmin::text FROM store_events ORDER BY id LIMIT 1";
        final List<String> transaction = query(first, oldest);
        assertTrue(query(first, "SELECT id FROM store_events").size() < MANY);
        assertEquals(ErrorCode.COPY_UNFINISHED,
            assertThrows(CodedException.class, () -> DatabaseStore.open(first, server.password())).error());
        execute(file("store"), "UPDATE store_shard SET revision = 4711");
        execute(first, "UPDATE store_slots SET is_leaving = TRUE WHERE slot = 7");

        assertRefused(ErrorCode.COPY_STOPPED, "store_slots has other values");
        copy();

        assertEquals(transaction, query(first, oldest), "the rows of the killed run stay");
        assertEquals(List.of("4711"), query(first, "SELECT revision FROM store_shard"));
        assertEquals(contentsOf(file("store")).get("store_events"), contentsOf(first).get("store_events"));
    }

    @Test
    void shouldRefuseASourceThatIsInUseOrNotWhole() throws IOException
    {
        try (ReleasedDatabases running = open(file("store"), file("accounts"), ""))
        {
            assertRefused(ErrorCode.COPY_SOURCE_IN_USE, "store.db");
            running.assertWhole();
        }
        assertRefused(ErrorCode.COPY_SOURCE_UNUSABLE, "not the first shard",
            List.of("store", "copy", "--from", file("store-1").toString(), "--to", first.toString()));
        execute(file("store"), "CREATE TABLE notes (line text)");
        assertRefused(ErrorCode.COPY_SOURCE_UNUSABLE, "notes, which is not Muster's");
        execute(file("accounts"), "UPDATE muster_schema SET version = 1000");
        assertRefused(ErrorCode.DATABASE_TOO_NEW, "accounts.db");
        execute(file("store-1"), "UPDATE muster_schema SET id = 1");
        assertRefused(ErrorCode.COPY_SOURCE_UNUSABLE, "is not shard 1");
        Files.delete(file("store-1").file());
        assertRefused(ErrorCode.COPY_SOURCE_UNUSABLE, "there is no file");

        assertEquals(Map.of(), contentsOf(first));
    }

    @Test
    void shouldRefuseATargetThatIsUnusableOrHasOtherData() throws IOException
    {
        assertRefused(ErrorCode.OPTION_INVALID, "2 shards", arguments().subList(0, arguments().size() - 2));
        DurableFiles.writeSecret(release.path("wrong"), "wrong");
        assertRefused(ErrorCode.COPY_TARGET_UNUSABLE, "password",
            arguments("--accounts-password-file", release.path("wrong").toString()));
        assertRefused(ErrorCode.COPY_TARGET_UNUSABLE, "does not exist",
            arguments("--accounts-to", LocalPostgres.url(server.port(), "missing").toString()));
        execute(second, "CREATE TABLE accounts (name text)");
        assertRefused(ErrorCode.COPY_TARGET_OCCUPIED, "table accounts", arguments("--accounts-to", second.toString()));
        DatabaseStore.open(second, server.password()).close();
        assertRefused(ErrorCode.COPY_TARGET_OCCUPIED, "other data");

        assertEquals(Map.of(), contentsOf(first));
    }

    @Test
    void shouldCopyTheAccountsAlone()
    {
        run(0, List.of("store", "copy", "--accounts-from", file("accounts").toString(), "--to", first.toString(),
            "--password-file", server.passwordFile().toString()));

        assertEquals(contentsOf(file("accounts")), contentsOf(first));
    }

    @Test
    void shouldReportALedgerThatWasWrongInTheSource()
    {
        Stream.of("store", "store-1")
            .forEach((name) -> execute(file(name), "UPDATE store_balances SET amount = amount + 1"));

        assertRefused(ErrorCode.COPY_LEDGER_UNSOUND, "but postings of");
    }

    @Test
    void shouldNeverPrintAPasswordInAUrl()
    {
        for (final String url : List.of("postgresql://u:hunter2@127.0.0.1/d", first + "&password=hunter2"))
        {
            for (final List<String> given : List.of(arguments("--to", url), arguments("--accounts-to", url),
                arguments(url), arguments("--too=" + url), arguments("--accounts-to", "--to=" + url)))
            {
                assertFalse(run(2, given).contains("hunter2"), given::toString);
            }
        }
    }

    private ReleasedDatabases open(final DatabaseUrl store, final DatabaseUrl accounts, final String passwordFile)
        throws IOException
    {
        return new ReleasedDatabases(release, store, accounts, passwordFile, FeatureLevel.NEWEST);
    }

    private DatabaseUrl file(final String name)
    {
        return DatabaseUrl.ofFile(release.path("data/store/" + name + ".db"));
    }

    private List<String> arguments(final String... further)
    {
        return Stream.concat(Stream.of("store", "copy", "--data", release.path("data").toString(), "--password-file",
            server.passwordFile().toString(), "--to", first.toString(), "--to", second.toString()), Stream.of(further))
            .toList();
    }

    private void assertRefused(final ErrorCode code, final String text)
    {
        assertRefused(code, text, arguments());
    }

    private static void assertRefused(final ErrorCode code, final String text, final List<String> arguments)
    {
        final String output = run(code.exitStatus(), arguments);
        assertTrue(output.contains(code.code()) && output.contains(text), output);
    }

    private String copy()
    {
        return run(0, arguments());
    }

    private static String run(final int status, final List<String> arguments)
    {
        final StringWriter text = new StringWriter();
        final PrintWriter out = new PrintWriter(text, true);
        assertEquals(status, Muster.run(out, out, arguments.toArray(String[]::new)), text::toString);
        assertFalse(text.toString().contains(server.password()));
        return text.toString();
    }

    private static Map<String, List<String>> contentsOf(final DatabaseUrl url)
    {
        final Map<String, List<String>> contents = new TreeMap<>();
        query(url, url.product() == DatabaseUrl.Product.SQLITE ?
            "SELECT name FROM sqlite_schema WHERE type = 'table' AND name <> 'sqlite_sequence'" :
            "SELECT tablename FROM pg_tables WHERE schemaname = 'public'")
            .forEach((table) -> contents.put(table, query(url, "SELECT * FROM " + table).stream().sorted().toList()));
        return contents;
    }

    private static List<String> query(final DatabaseUrl url, final String text)
    {
        try (SqlDatabase database = patient(url))
        {
            return database.read((sql) -> sql.list(text, (row) ->
            {
                final List<String> values = new ArrayList<>();
                for (int i = 1; i <= row.getMetaData().getColumnCount(); i++)
                {
                    final Object value = row.getObject(i);
                    values.add(value instanceof byte[] bytes ? "x" + HexFormat.of().formatHex(bytes) :
                        String.valueOf(value instanceof Boolean isTrue ? (Object)(isTrue ? 1 : 0) : value));
                }
                return String.join("|", values);
            }));
        }
    }

    private static void execute(final DatabaseUrl url, final String text)
    {
        try (SqlDatabase database = patient(url))
        {
            database.write((sql) -> sql.update(text));
        }
    }

    /** On a busy machine, the test needs seconds for the rows of one query. */
    private static SqlDatabase patient(final DatabaseUrl url)
    {
        return new SqlDatabase(url.product() == DatabaseUrl.Product.SQLITE ? url : DatabaseUrl.parse("url",
            url + "&connectTimeout=60&socketTimeout=120&options=-c%20idle_in_transaction_session_timeout=0"),
            server.password(), 1);
    }
}
