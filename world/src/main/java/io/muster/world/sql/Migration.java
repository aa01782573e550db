package io.muster.world.sql;

import java.sql.SQLException;

/** The schema of a database, its id, and the version that the database has at least. */
record Migration(Schema schema, long id, int version)
{
    /** Another node may have learned of a feature level first, so a step beyond the version needs a query. */
    boolean has(final Sql sql, final Schema.Step step) throws SQLException
    {
        final int index = schema.steps().indexOf(step);
        if (index < 0)
        {
            throw new IllegalArgumentException("the schema " + schema.name() + " lacks the step");
        }
        return index < version || index < schema.storedVersion(sql);
    }

    /** Applies further steps. A database that has taken the place of the first one stays as it is. */
    Migration advance(final Sql sql, final DatabaseUrl url, final int dueVersion) throws SQLException
    {
        if (schema.migrate(sql, url, dueVersion) != id)
        {
            throw new DatabaseException(DatabaseException.Failure.AWAY, url + " is another database now", null);
        }
        return new Migration(schema, id, dueVersion);
    }
}
