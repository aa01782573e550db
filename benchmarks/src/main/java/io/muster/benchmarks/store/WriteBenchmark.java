package io.muster.benchmarks.store;

import io.muster.benchmarks.OpenResources;
import io.muster.codecs.Keyword;
import io.muster.codecs.WriteResult;
import io.muster.codecs.world.StoreLimits;
import io.muster.node.error.ErrorCode;
import io.muster.operations.progress.ProgressLine;
import io.muster.world.sql.DatabaseUrl;
import io.muster.world.sql.LocalPostgres;
import io.muster.world.store.Change;
import io.muster.world.store.DatabaseStore;
import io.muster.world.store.LedgerAudit;
import io.muster.world.store.Write;
import io.muster.world.store.WriteOutcome;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Measures the same writes through the store and through plain JDBC, in turns, on databases that begin empty. */
final class WriteBenchmark
{
    static final int DOCUMENT_BYTES = 256;

    /** The connections on which the store writes to one PostgreSQL database. SQLite has one writer at a time. */
    private static final int POSTGRES_CONNECTIONS = 4;
    private static final int ROUNDS = 4;
    private static final int WARM_UP_ROUNDS = 2;
    private static final long COLLECTION = Keyword.of("bench");

    private final long roundNs;
    private final ProgressLine progress;

    /** The two measurements on one kind of database. */
    record Comparison(WriteLoad store, WriteLoad plain)
    {
        double ratio()
        {
            return store.writesPerSecond() / plain.writesPerSecond();
        }
    }

    WriteBenchmark(final int seconds, final ProgressLine progress)
    {
        roundNs = TimeUnit.SECONDS.toNanos(seconds) / ROUNDS;
        this.progress = progress;
    }

    /** Returns contents that differ from those of the owner's last write, so that no database can skip them. */
    static byte[] contentsOf(final long number)
    {
        return ByteBuffer.allocate(DOCUMENT_BYTES).putLong(number).array();
    }

    Comparison onSqlite(final Path directory)
    {
        try (DatabaseStore store = DatabaseStore.open(DatabaseUrl.ofFile(directory.resolve("store.db")), "");
            Connection connection = DriverManager.getConnection("jdbc:sqlite:" + directory.resolve("plain.db") +
                "?journal_mode=WAL&synchronous=FULL&jdbc.get_generated_keys=false");
            PlainWrites plain = new PlainWrites(List.of(connection), true))
        {
            return compare("SQLite", store, plain);
        }
        catch (final SQLException ex)
        {
            throw ErrorCode.LOAD_ENDED.exception("SQLite failed: " + ex.getMessage(), ex);
        }
    }

    Comparison onPostgres()
    {
        progress.begin("starting PostgreSQL");
        try (OpenResources resources = new OpenResources())
        {
            final LocalPostgres server = resources.add(new LocalPostgres());
            server.createDatabase("plain");
            final List<Connection> connections = new ArrayList<>();
            for (int i = 0; i < POSTGRES_CONNECTIONS; i++)
            {
                connections.add(resources.add(server.connect("plain")));
            }
            return compare("PostgreSQL",
                resources.add(DatabaseStore.open(server.createDatabase("store"), server.password())),
                resources.add(new PlainWrites(connections, false)));
        }
        catch (final SQLException ex)
        {
            throw ErrorCode.LOAD_ENDED.exception("PostgreSQL failed: " + ex.getMessage(), ex);
        }
    }

    private Comparison compare(final String name, final DatabaseStore store, final PlainWrites plain)
        throws SQLException
    {
        final Comparison loads =
            new Comparison(new WriteLoad((owner, number) -> write(store, owner, number)), new WriteLoad(plain));
        for (int round = 0; round < WARM_UP_ROUNDS + ROUNDS; round++)
        {
            progress.update(name + ": rounds of writes", round, WARM_UP_ROUNDS + ROUNDS);
            for (final WriteLoad load : List.of(loads.store, loads.plain))
            {
                if (round == WARM_UP_ROUNDS)
                {
                    load.reset();
                }
                load.run(roundNs);
            }
        }

        progress.begin(name + ": checking the ledgers");
        final LedgerAudit audit = store.audit();
        if (!audit.isSound() || audit.entries() != loads.store.writes() || plain.entries() != loads.plain.writes())
        {
            throw ErrorCode.BENCH_LEDGER_WRONG.exception("the ledgers in " + name + " have " + audit.entries() +
                " and " + plain.entries() + " entries for " + loads.store.writes() + " and " + loads.plain.writes() +
                " writes, and " + audit.mismatches() + " wrong balances");
        }
        return loads;
    }

    private static CompletableFuture<?> write(final DatabaseStore store, final long owner, final long number)
    {
        return store.write(new Write(owner, 1, number, 0, 1, false, List.of(
            Change.put(COLLECTION, "save", StoreLimits.ANY_VERSION, contentsOf(number)),
            Change.add("coins", 1, "bench")))).thenAccept(WriteBenchmark::requireStored);
    }

    private static void requireStored(final WriteOutcome outcome)
    {
        if (outcome.result() != WriteResult.STORED)
        {
            throw new IllegalStateException("the store replied " + outcome.code());
        }
    }
}
