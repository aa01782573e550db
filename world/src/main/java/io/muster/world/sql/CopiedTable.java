package io.muster.world.sql;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Collections;
import java.util.List;
import java.util.Locale;

/**
 * A table as the catalog of SQLite describes it. Its rows read as the same values from SQLite and from PostgreSQL.
 *
 * @param key the columns that put the rows of SQLite into one order.
 */
record CopiedTable(String name, List<String> columns, List<String> types, String key)
{
    /** The number of rows, and the sum of their hashes. The sum does not depend on how a database orders texts. */
    static final class Digest
    {
        private final MessageDigest hash;

        long rows;
        long sum;

        Digest()
        {
            try
            {
                hash = MessageDigest.getInstance("SHA-256");
            }
            catch (final NoSuchAlgorithmException ex)
            {
                throw new IllegalStateException(ex);
            }
        }

        void add(final Object[] values)
        {
            for (final Object value : values)
            {
                final byte[] bytes = value instanceof byte[] given ? given :
                    String.valueOf(value).getBytes(StandardCharsets.UTF_8);
                hash.update(ByteBuffer.allocate(Integer.BYTES).putInt(value == null ? -1 : bytes.length).array());
                hash.update(bytes);
            }
            rows++;
            sum += ByteBuffer.wrap(hash.digest()).getLong();
        }
    }

    static CopiedTable of(final Sql sqlite, final String name) throws SQLException
    {
        final List<String> key = sqlite.list(
            "SELECT name FROM pragma_table_info(?) WHERE pk > 0 ORDER BY pk", (row) -> row.getString(1), name);
        final String columns = "SELECT name, type FROM pragma_table_info(?) ORDER BY cid";
        return new CopiedTable(name, sqlite.list(columns, (row) -> row.getString(1), name),
            sqlite.list(columns, (row) -> row.getString(2).toLowerCase(Locale.ROOT), name),
            key.isEmpty() ? "rowid" : String.join(", ", key));
    }

    String select()
    {
        return "SELECT " + String.join(", ", columns) + " FROM " + name;
    }

    /** Returns a statement of PostgreSQL that also keeps generated ids. */
    String insert()
    {
        return "INSERT INTO " + name + " (" + String.join(", ", columns) + ") OVERRIDING SYSTEM VALUE VALUES (" +
            String.join(", ", Collections.nCopies(columns.size(), "?")) + ")";
    }

    Object[] valuesOf(final ResultSet row) throws SQLException
    {
        final Object[] values = new Object[columns.size()];
        for (int i = 0; i < values.length; i++)
        {
            final Object value = switch (types.get(i))
            {
                case "bigint", "integer" -> row.getLong(i + 1);
                case "boolean" -> row.getBoolean(i + 1);
                case "text" -> row.getString(i + 1);
                case "bytea" -> row.getBytes(i + 1);
                default -> throw new SQLException(name + "." + columns.get(i) + " has a type that Muster does not use");
            };
            values[i] = row.wasNull() ? null : value;
        }
        return values;
    }
}
