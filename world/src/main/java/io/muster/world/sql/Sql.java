package io.muster.world.sql;

import java.sql.Array;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/** The statements of one transaction. Values are always parameters: a Long, Integer, Boolean, String or byte array. */
public final class Sql
{
    private static final int FETCH_ROWS = 128;
    /**
     * The driver sends all statements before it reads, and the server reads none while it sends rows. So what follows a
     * query must fit into the buffers of the sockets, or both wait for ever. More than this takes the next round trip.
     */
    private static final int BYTES_BEHIND_QUERY_MAX = 8 << 10;
    /** The most that a number, or the frame of another value, takes on the wire. */
    private static final int VALUE_BYTES = 24;
    private static final Map<Class<?>, String> TYPE_NAMES = Map.of(
        Long.class, "int8", Integer.class, "int4", Boolean.class, "bool", String.class, "text", byte[].class, "bytea");

    private final List<String> queuedTexts = new ArrayList<>();
    private final List<Object> queuedValues = new ArrayList<>();
    private final List<RowConsumer> queuedConsumers = new ArrayList<>();
    private final Connection connection;
    private final boolean isSqlite;
    private final Migration migration;

    private int cursors;
    private long bytesBehindQuery;

    /** Converts the present row of a result. */
    @FunctionalInterface
    public interface RowMapper<T>
    {
        T map(ResultSet row) throws SQLException;
    }

    /** Consumes the present row of a result. */
    @FunctionalInterface
    public interface RowConsumer
    {
        void accept(ResultSet row) throws SQLException;
    }

    Sql(final Connection connection, final boolean isSqlite)
    {
        this(connection, isSqlite, null);
    }

    Sql(final Connection connection, final boolean isSqlite, final Migration migration)
    {
        this.migration = migration;
        this.connection = connection;
        this.isSqlite = isSqlite;
    }

    public boolean isSqlite()
    {
        return isSqlite;
    }

    /**
     * True if the database has had a step of its schema. That is so in every transaction that begins after this node
     * has learned of the step's feature level.
     */
    public boolean has(final Schema.Step step) throws SQLException
    {
        return migration.has(this, step);
    }

    /** Returns the clause that locks the rows of a query. SQLite needs none, because a writer locks the whole file. */
    public String forUpdate()
    {
        return isSqlite ? "" : " FOR UPDATE";
    }

    /** Runs a statement without parameters, and ignores its result. */
    public void execute(final String text) throws SQLException
    {
        flush();
        try (Statement statement = connection.createStatement())
        {
            statement.execute(text);
        }
    }

    /** Runs a statement. @return the number of changed rows. */
    public int update(final String text, final Object... values) throws SQLException
    {
        try (PreparedStatement statement = prepare(text))
        {
            return bind(statement, values).executeUpdate();
        }
    }

    /** Runs a statement once for each array of values, in one round trip. */
    public void batch(final String text, final List<Object[]> rows) throws SQLException
    {
        if (rows.isEmpty())
        {
            return;
        }
        try (PreparedStatement statement = prepare(text))
        {
            for (final Object[] values : rows)
            {
                bind(statement, values).addBatch();
            }
            statement.executeBatch();
        }
    }

    /** Returns all rows of a query. */
    public <T> List<T> list(final String text, final RowMapper<T> mapper, final Object... values) throws SQLException
    {
        final List<T> rows = new ArrayList<>();
        forEach(text, (row) -> rows.add(mapper.map(row)), values);
        return rows;
    }

    /** Returns the first row of a query, or null. */
    public <T> T first(final String text, final RowMapper<T> mapper, final Object... values) throws SQLException
    {
        final List<T> rows = list(text, mapper, values);
        return rows.isEmpty() ? null : rows.get(0);
    }

    /** Passes each row of a query to a consumer. */
    public void forEach(final String text, final RowConsumer consumer, final Object... values) throws SQLException
    {
        try (PreparedStatement statement = prepare(text))
        {
            consume(bind(statement, values), consumer);
        }
    }

    /** Passes each row of a query to a consumer, and holds only a few rows in memory. */
    public void stream(final String text, final RowConsumer consumer) throws SQLException
    {
        if (isSqlite)
        {
            forEach(text, consumer);
            return;
        }
        // The driver's own cursors need a named statement, which would outlive the transaction in a pooler's session.
        final String cursor = "rows_" + ++cursors;
        execute("DECLARE " + cursor + " NO SCROLL CURSOR FOR " + text);
        try (Statement statement = connection.createStatement())
        {
            for (int count = FETCH_ROWS; count == FETCH_ROWS;)
            {
                final ResultSet rows = statement.executeQuery("FETCH " + FETCH_ROWS + " FROM " + cursor);
                for (count = 0; rows.next(); count++)
                {
                    consumer.accept(rows);
                }
            }
        }
    }

    /** Runs a query for each array of values, in their order and in one round trip. The values are numbers or texts. */
    public void forEachKey(final String text, final List<Object[]> keys, final RowConsumer consumer)
        throws SQLException
    {
        queueForEachKey(text, keys, consumer);
        flush();
    }

    /**
     * Like {@link #forEachKey}, but the consumer may get its rows as late as the next {@link #flush}. For several keys
     * PostgreSQL gets each parameter as an array, and runs the query in a loop over their elements.
     */
    public void queueForEachKey(final String text, final List<Object[]> keys, final RowConsumer consumer)
        throws SQLException
    {
        if (keys.isEmpty())
        {
            return;
        }
        if (isSqlite)
        {
            final PreparedStatement statement = kept(text);
            for (final Object[] key : keys)
            {
                consume(bind(statement, key), consumer);
            }
            return;
        }
        queueRows(keys.size() == 1 ? text : loopOf(text, keys.get(0).length), keys);
        queuedConsumers.add(consumer);
    }

    private static String loopOf(final String text, final int parameters)
    {
        final String[] parts = text.split("\\?", -1);
        final StringBuilder query = new StringBuilder(parts[0]);
        final List<String> columns = new ArrayList<>();
        for (int i = 0; i < parameters; i++)
        {
            columns.add("key" + i);
            query.append("key").append(i).append(parts[i + 1]);
        }
        // OFFSET keeps the planner from replacing the loop by a scan of the table.
        return "SELECT found.* FROM " + unnest(parameters) + " AS keys(" + String.join(", ", columns) +
            "), LATERAL (" + query + " OFFSET 0) AS found";
    }

    /** The subqueries hide the length of the arrays. A planner that sees a short array plans each execution anew. */
    private static String unnest(final int arrays)
    {
        return "unnest((SELECT ?)" + ", (SELECT ?)".repeat(arrays - 1) + ")";
    }

    /** Like {@link #batch}, but the statement may run and fail as late as the next {@link #flush}. No value is null. */
    public void queueBatch(final String text, final List<Object[]> rows) throws SQLException
    {
        if (rows.isEmpty())
        {
            return;
        }
        if (isSqlite)
        {
            final PreparedStatement statement = kept(text);
            for (final Object[] row : rows)
            {
                bind(statement, row).addBatch();
            }
            statement.executeBatch();
            return;
        }
        final int columns = rows.get(0).length;
        final String values = "VALUES (?" + ", ?".repeat(columns - 1) + ")";
        if (rows.size() == 1)
        {
            queueRows(text, rows);
        }
        else if (text.contains(values))
        {
            // The text does not depend on the number of rows, so a connection has few statements to prepare.
            queueRows(text.replace(values, "SELECT * FROM " + unnest(columns)), rows);
        }
        else
        {
            batch(text, rows);
        }
    }

    /** Like {@link #execute}, as late as the next {@link #flush}. The statement must return no rows. */
    void queue(final String text) throws SQLException
    {
        if (isSqlite)
        {
            kept(text).execute();
        }
        else
        {
            queuedTexts.add(text);
        }
    }

    private void queueRows(final String text, final List<Object[]> rows) throws SQLException
    {
        if (!queuedConsumers.isEmpty())
        {
            bytesBehindQuery += text.length() + bytesOf(rows);
            if (bytesBehindQuery > BYTES_BEHIND_QUERY_MAX)
            {
                flush();
            }
        }
        queuedTexts.add(text);
        for (int i = 0; i < rows.get(0).length; i++)
        {
            queuedValues.add(rows.size() == 1 ? rows.get(0)[i] : arrayOf(rows, i));
        }
    }

    private static long bytesOf(final List<Object[]> rows)
    {
        long bytes = 0;
        for (final Object[] row : rows)
        {
            for (final Object value : row)
            {
                bytes += VALUE_BYTES +
                    (value instanceof String text ? 3 * text.length() : value instanceof byte[] data ? data.length : 0);
            }
        }
        return bytes;
    }

    private Array arrayOf(final List<Object[]> rows, final int column) throws SQLException
    {
        final Class<?> type = rows.get(0)[column].getClass();
        final Object[] values = (Object[])java.lang.reflect.Array.newInstance(type, rows.size());
        Arrays.setAll(values, (i) -> rows.get(i)[column]);
        return connection.createArrayOf(TYPE_NAMES.get(type), values);
    }

    /**
     * Runs the queued statements in their order and in one round trip. Each is a statement of its own, so it sees what
     * was committed while an earlier one waited for a lock. Any other statement flushes first, and so does the commit.
     */
    public void flush() throws SQLException
    {
        if (queuedTexts.isEmpty())
        {
            return;
        }
        final String text = String.join("; ", queuedTexts);
        final Object[] values = queuedValues.toArray();
        final List<RowConsumer> consumers = List.copyOf(queuedConsumers);
        queuedTexts.clear();
        queuedValues.clear();
        queuedConsumers.clear();
        bytesBehindQuery = 0;
        try (PreparedStatement statement = connection.prepareStatement(text))
        {
            boolean hasRows = bind(statement, values).execute();
            for (final RowConsumer consumer : consumers)
            {
                while (!hasRows && statement.getUpdateCount() != -1)
                {
                    hasRows = statement.getMoreResults();
                }
                for (final ResultSet rows = statement.getResultSet(); rows.next();)
                {
                    consumer.accept(rows);
                }
                hasRows = statement.getMoreResults();
            }
        }
    }

    private PreparedStatement kept(final String text) throws SQLException
    {
        final PreparedStatement statement = connection.unwrap(SqliteConnection.class).kept(text);
        statement.clearBatch();
        return statement;
    }

    private PreparedStatement prepare(final String text) throws SQLException
    {
        flush();
        return connection.prepareStatement(text);
    }

    private static void consume(final PreparedStatement statement, final RowConsumer consumer) throws SQLException
    {
        try (ResultSet rows = statement.executeQuery())
        {
            while (rows.next())
            {
                consumer.accept(rows);
            }
        }
    }

    private static PreparedStatement bind(final PreparedStatement statement, final Object[] values) throws SQLException
    {
        for (int i = 0; i < values.length; i++)
        {
            statement.setObject(i + 1, values[i]);
        }
        return statement;
    }
}
