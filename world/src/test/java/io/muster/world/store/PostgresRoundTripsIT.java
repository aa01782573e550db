package io.muster.world.store;

import io.muster.codecs.Keyword;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.world.StoreLimits;
import io.muster.world.sql.DatabaseException;
import io.muster.world.sql.LocalPostgres;
import io.muster.world.sql.Schema;
import io.muster.world.sql.SqlDatabase;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

/** Statements that travel to PostgreSQL together. */
@Tag("databases")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PostgresRoundTripsIT
{
    private static final long HISTORY = Keyword.of("history");

    private LocalPostgres postgres;
    private CuttingProxy proxy;
    private SqlBackend backend;
    private SqlDatabase database;

    @BeforeAll
    void start() throws IOException
    {
        postgres = new LocalPostgres();
        database = new SqlDatabase(postgres.createDatabase("trips"), postgres.password(), 1);
        proxy = new CuttingProxy(postgres.port());
        backend = new SqlBackend(LocalPostgres.url(proxy.port(), "trips"), postgres::password, 0, 0,
            EventOutlets.NONE, () -> Schema.FIRST_LEVEL);
        backend.open();
    }

    @AfterAll
    void stop()
    {
        CloseHelper.closeAll(backend, database, proxy, postgres);
    }

    private static CommitOperation purchase(final int id)
    {
        final Commit commit = Commit.of(1, Change.add("coins", 1, "shop"), Change.add("hat", 1, "shop"),
            Change.put(HISTORY, "all", StoreLimits.ANY_VERSION, new byte[]{ 1 }));
        return new CommitOperation(commit.with(new Commit.Receipt(
            "calls", new Retention(2, Retention.FOR_EVER), new NewEntry(id, new byte[1]))), 1);
    }

    /** Returns the fewest of several runs, since the pool tests a connection that has rested. */
    private int roundTripsOf(final IntFunction<Operation<?>> operations)
    {
        return IntStream.rangeClosed(1, 20).mapToObj(operations).mapToInt((operation) ->
        {
            final int before = proxy.roundTrips();
            backend.run(List.of(operation), operation.kind.isWrite());
            return proxy.roundTrips() - before;
        }).skip(10).min().orElseThrow();
    }

    private static List<Object[]> rowsOf(final Object... values)
    {
        return Stream.of(values).map((it) -> new Object[]{ it }).toList();
    }

    @Test
    void shouldReadAndCommitAPurchaseInFewRoundTrips()
    {
        final ReadOperation read = new ReadOperation(new Read(1, 0, Set.of(HISTORY), null, Set.of(), Map.of()), 1);

        assertEquals(2, roundTripsOf(PostgresRoundTripsIT::purchase));
        assertEquals(2, roundTripsOf((run) -> read));

        assertEquals(RefusalCode.NONE, read.result.code());
        assertEquals(20, read.result.balances().get("hat"));
        assertEquals(List.of(19, 20), database.read((sql) ->
            sql.list("SELECT number FROM store_list_entries ORDER BY number", (row) -> row.getInt(1))));
    }

    @Test
    void shouldKeepThePlanOfAQueryForSeveralKeys()
    {
        final int plans = database.read((sql) ->
        {
            for (int i = 0; i < 30; i++)
            {
                sql.forEachKey("SELECT shard FROM store_slots WHERE slot = ?", rowsOf(i, i + 1), (row) -> {});
            }
            return sql.first("SELECT custom_plans FROM pg_prepared_statements WHERE statement LIKE '%store_slots%'",
                (row) -> row.getInt(1));
        });

        assertEquals(5, plans, "PostgreSQL plans five executions before it keeps a plan");
    }

    @Test
    void shouldStoreQueuedRowsInOrderAndWithTheirTexts()
    {
        final List<String> texts = List.of("", "NULL", "{a,\"b\"}", " \\ ; ? '", "\u00e9\ud83c\udfa9");

        assertEquals(texts, database.write((sql) ->
        {
            sql.execute("CREATE TABLE texts (id serial, line text)");
            sql.queueBatch("INSERT INTO texts (line) VALUES (?)", rowsOf(texts.toArray()));
            return sql.list("SELECT line FROM texts ORDER BY id", (row) -> row.getString(1));
        }));
    }

    @Test
    void shouldRollBackAndRejectIfAQueuedStatementFails()
    {
        database.write((sql) -> sql.update("CREATE TABLE amounts (amount integer CHECK (amount > 0))"));

        final DatabaseException error = assertThrows(DatabaseException.class, () -> database.write((sql) ->
        {
            sql.queueBatch("INSERT INTO amounts VALUES (?)", rowsOf(1, 2));
            sql.queueBatch("INSERT INTO amounts VALUES (?)", rowsOf(0));
            return null;
        }));

        assertEquals(DatabaseException.Failure.REJECTED, error.failure());
        assertEquals(List.of(), database.read((sql) -> sql.list("SELECT * FROM amounts", (row) -> row.getInt(1))));
    }

    @Test
    void shouldNotSendALongStatementWhileTheServerSendsALongResult()
    {
        final int bytes = 16 << 20;
        final List<Integer> lengths = new ArrayList<>();

        assertTimeoutPreemptively(Duration.ofSeconds(30), () -> database.read((sql) ->
        {
            sql.queueForEachKey("SELECT repeat('x', ?)", rowsOf(bytes), (row) -> lengths.add(row.getBytes(1).length));
            sql.queueForEachKey("SELECT length(?)", rowsOf("x".repeat(bytes + 1)), (row) -> lengths.add(row.getInt(1)));
            return null;
        }));

        assertEquals(List.of(bytes, bytes + 1), lengths);
    }
}
