package io.muster.world.sql;

import java.sql.Array;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/** The statements of one transaction. Values are always parameters: a Long, Integer, Boolean, String or byte array. */
public final class Sql
{
    private static final int FETCH_ROWS = 128;

    private final Connection connection;
    private final boolean isSqlite;
    private final Migration migration;

    private int cursors;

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
        try (Statement statement = connection.createStatement())
        {
            statement.execute(text);
        }
    }

    /** Runs a statement. @return the number of changed rows. */
    public int update(final String text, final Object... values) throws SQLException
    {
        try (PreparedStatement statement = connection.prepareStatement(text))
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
        try (PreparedStatement statement = connection.prepareStatement(text))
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
        try (PreparedStatement statement = connection.prepareStatement(text))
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

    /**
     * Runs a query for each array of values, in their order and in one round trip. The values are numbers or texts.
     * PostgreSQL gets each parameter as an array, and runs the query in a loop over their elements.
     */
    public void forEachKey(final String text, final List<Object[]> keys, final RowConsumer consumer)
        throws SQLException
    {
        if (keys.isEmpty())
        {
            return;
        }
        if (isSqlite)
        {
            try (PreparedStatement statement = connection.prepareStatement(text))
            {
                for (final Object[] key : keys)
                {
                    consume(bind(statement, key), consumer);
                }
            }
            return;
        }
        final Object[] arrays = new Object[keys.get(0).length];
        final String[] parts = text.split("\\?", -1);
        final StringBuilder query = new StringBuilder(parts[0]);
        final List<String> columns = new ArrayList<>();
        for (int i = 0; i < arrays.length; i++)
        {
            arrays[i] = arrayOf(keys, i);
            columns.add("key" + i);
            query.append("key").append(i).append(parts[i + 1]);
        }
        // OFFSET keeps the planner from replacing the loop by a scan of the table.
        forEach("SELECT found.* FROM unnest(?" + ", ?".repeat(arrays.length - 1) + ") AS keys(" +
            String.join(", ", columns) + "), LATERAL (" + query + " OFFSET 0) AS found", consumer, arrays);
    }

    private Array arrayOf(final List<Object[]> keys, final int column) throws SQLException
    {
        final Object first = keys.get(0)[column];
        return connection.createArrayOf(first instanceof String ? "text" : first instanceof Long ? "int8" : "int4",
            keys.stream().map((key) -> key[column]).toArray());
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
