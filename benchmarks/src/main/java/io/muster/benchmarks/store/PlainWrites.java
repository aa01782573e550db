package io.muster.benchmarks.store;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;

/**
 * The reference: plain JDBC with one transaction for each write, and one thread for each connection. It has only the
 * statements that the write needs: no slots, fences or limits, and no query before a change.
 */
final class PlainWrites implements WriteLoad.Target, AutoCloseable
{
    private static final String MARK = "INSERT INTO marks VALUES (?, 1, ?) ON CONFLICT (owner, writer) " +
        "DO UPDATE SET number = excluded.number WHERE marks.number < excluded.number";
    private static final String DOCUMENT = "INSERT INTO documents VALUES (?, 'bench', 'save', 1, ?) " +
        "ON CONFLICT (owner, collection, name) " +
        "DO UPDATE SET version = documents.version + 1, contents = excluded.contents";
    private static final String BALANCE = "INSERT INTO balances VALUES (?, 'coins', 1) ON CONFLICT (owner, asset) " +
        "DO UPDATE SET amount = balances.amount + 1 RETURNING amount";
    private static final String ENTRY = "INSERT INTO ledger VALUES (?, ?, ?, 'coins', 1, ?, 'mint', 'bench', 1)";

    private final BlockingQueue<Statements> idle = new LinkedBlockingQueue<>();
    private final List<Connection> connections;
    private final ExecutorService threads;

    private record Statements(
        Connection connection, PreparedStatement mark, PreparedStatement document, PreparedStatement balance,
        PreparedStatement entry)
    {
    }

    /** @param connections to an empty database. The caller closes them. */
    PlainWrites(final List<Connection> connections, final boolean isSqlite) throws SQLException
    {
        this.connections = connections;
        createTables(connections.get(0), isSqlite ? " WITHOUT ROWID" : "");
        for (final Connection it : connections)
        {
            it.setAutoCommit(false);
            idle.add(new Statements(it, it.prepareStatement(MARK), it.prepareStatement(DOCUMENT),
                it.prepareStatement(BALANCE), it.prepareStatement(ENTRY)));
        }
        threads = Executors.newFixedThreadPool(connections.size());
    }

    /** The keys and the layout are those of the store's tables. */
    private static void createTables(final Connection connection, final String clustered) throws SQLException
    {
        try (Statement statement = connection.createStatement())
        {
            statement.execute(
                "CREATE TABLE marks (owner bigint, writer bigint, number bigint, PRIMARY KEY (owner, writer))" +
                clustered);
            statement.execute("CREATE TABLE documents (owner bigint, collection text, name text, version bigint, " +
                "contents bytea, PRIMARY KEY (owner, collection, name))");
            statement.execute("CREATE TABLE balances (owner bigint, asset text, amount bigint CHECK (amount >= 0), " +
                "PRIMARY KEY (owner, asset))" + clustered);
            statement.execute("CREATE TABLE ledger (owner bigint, entry bigint, time_ms bigint, asset text, " +
                "delta bigint, balance bigint, counter_account text, reason text, instance_id bigint, " +
                "PRIMARY KEY (owner, entry))" + clustered);
        }
    }

    @Override
    public CompletableFuture<?> write(final long owner, final long number)
    {
        return CompletableFuture.runAsync(() ->
        {
            final Statements statements = idle.remove();
            try
            {
                transact(statements, owner, number);
            }
            catch (final SQLException ex)
            {
                throw new CompletionException(ex);
            }
            finally
            {
                idle.add(statements);
            }
        }, threads);
    }

    private static void transact(final Statements statements, final long owner, final long number) throws SQLException
    {
        if (bind(statements.mark, owner, number).executeUpdate() == 1)
        {
            bind(statements.document, owner, WriteBenchmark.contentsOf(number)).executeUpdate();
            final long balance;
            try (ResultSet row = bind(statements.balance, owner).executeQuery())
            {
                row.next();
                balance = row.getLong(1);
            }
            bind(statements.entry, owner, number, System.currentTimeMillis(), balance).executeUpdate();
        }
        statements.connection.commit();
    }

    static PreparedStatement bind(final PreparedStatement statement, final Object... values) throws SQLException
    {
        for (int i = 0; i < values.length; i++)
        {
            statement.setObject(i + 1, values[i]);
        }
        return statement;
    }

    /** Returns the number of entries in the ledger. No write may be in flight. */
    long entries() throws SQLException
    {
        try (Statement statement = connections.get(0).createStatement();
            ResultSet row = statement.executeQuery("SELECT count(*) FROM ledger"))
        {
            row.next();
            return row.getLong(1);
        }
    }

    @Override
    public void close()
    {
        threads.shutdownNow();
    }
}
