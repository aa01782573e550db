package io.muster.world.sql;

import io.muster.node.error.ErrorCode;

import java.security.SecureRandom;
import java.sql.SQLException;
import java.util.List;

/**
 * The tables of one feature, as numbered steps. The version of a database is the number of steps that it has had. A
 * released step never changes; a change is a new step at the end. Both databases understand the types {@code bigint},
 * {@code integer}, {@code boolean}, {@code text} and {@code bytea}.
 *
 * @param name such as {@code store}. A PostgreSQL database may hold several schemas, an SQLite file only one.
 */
public record Schema(String name, List<Step> steps)
{
    private static final long MIGRATION_LOCK = 0x4D55_5354_4552L;
    /** JSON can carry an id below this bound exactly. */
    private static final long ID_BOUND = 1L << 53;

    /** A step of a migration. */
    @FunctionalInterface
    public interface Step
    {
        void apply(Sql sql) throws SQLException;

        /** Returns a step that is the same in both databases. */
        static Step of(final String... statements)
        {
            return (sql) ->
            {
                for (final String statement : statements)
                {
                    sql.execute(statement);
                }
            };
        }
    }

    /** Applies the missing steps in the caller's transaction. @return the id of the database. */
    long migrate(final Sql sql, final DatabaseUrl url) throws SQLException
    {
        if (!sql.isSqlite())
        {
            sql.execute("SELECT pg_advisory_xact_lock(" + MIGRATION_LOCK + ")");
        }
        final int version = versionOf(sql, url);
        if (version == 0)
        {
            sql.execute("CREATE TABLE IF NOT EXISTS muster_schema " +
                "(name text PRIMARY KEY, version integer NOT NULL, id bigint NOT NULL)");
            sql.update("INSERT INTO muster_schema VALUES (?, 0, ?)", name, new SecureRandom().nextLong(1, ID_BOUND));
        }
        for (int step = version; step < steps.size(); step++)
        {
            steps.get(step).apply(sql);
            sql.update("UPDATE muster_schema SET version = ? WHERE name = ?", step + 1, name);
        }
        return sql.first("SELECT id FROM muster_schema WHERE name = ?", (row) -> row.getLong(1), name);
    }

    /** Returns the version of a database, 0 for an empty one. Throws if this build must not touch the database. */
    int versionOf(final Sql sql, final DatabaseUrl url) throws SQLException
    {
        final List<String> tables = sql.list(sql.isSqlite() ? "SELECT name FROM sqlite_schema" :
            "SELECT tablename FROM pg_tables WHERE schemaname = current_schema()", (row) -> row.getString(1));
        final Integer version = !tables.contains("muster_schema") ? null :
            sql.first("SELECT version FROM muster_schema WHERE name = ?", (row) -> row.getInt(1), name);
        if (version == null && sql.isSqlite() && !tables.isEmpty())
        {
            throw ErrorCode.DATABASE_UNUSABLE.exception(url + " has other contents than Muster's " + name);
        }
        if (version != null && version > steps.size())
        {
            throw ErrorCode.DATABASE_TOO_NEW.exception(url + " has version " + version + " of the schema " + name +
                ", and this build knows versions up to " + steps.size());
        }
        return version == null ? 0 : version;
    }
}
