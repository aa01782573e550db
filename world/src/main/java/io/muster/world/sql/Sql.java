package io.muster.world.sql;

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
    private final Connection connection;
    private final boolean isSqlite;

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
        this.connection = connection;
        this.isSqlite = isSqlite;
    }

    public boolean isSqlite()
    {
        return isSqlite;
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
        try (PreparedStatement statement = connection.prepareStatement(text);
            ResultSet rows = bind(statement, values).executeQuery())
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
