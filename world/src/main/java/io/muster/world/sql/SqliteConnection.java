package io.muster.world.sql;

import org.sqlite.SQLiteConfig;
import org.sqlite.core.CoreStatement;
import org.sqlite.jdbc4.JDBC4Connection;

import java.nio.file.Path;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;

/** A connection that keeps its frequent statements, since SQLite takes longer to prepare one than to run it. */
final class SqliteConnection extends JDBC4Connection
{
    private final Map<String, PreparedStatement> statements = new HashMap<>();

    SqliteConnection(final Path file, final SQLiteConfig config) throws SQLException
    {
        super("jdbc:sqlite:" + file.toUri(), file.toUri().toString(), config.toProperties());
    }

    /** Returns a statement that the caller must not close. @param text one of a fixed set. */
    PreparedStatement kept(final String text) throws SQLException
    {
        // The driver closes a statement after some errors.
        if (!statements.containsKey(text) || ((CoreStatement)statements.get(text)).pointer.isClosed())
        {
            statements.put(text, prepareStatement(text));
        }
        return statements.get(text);
    }
}
