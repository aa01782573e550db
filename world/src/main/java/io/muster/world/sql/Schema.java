package io.muster.world.sql;

import io.muster.node.error.ErrorCode;
import io.muster.node.link.ClusterRules;

import java.security.SecureRandom;
import java.sql.SQLException;
import java.util.List;

/**
 * The tables of one feature, as numbered steps. The version of a database is the number of steps that it has had. A
 * released step never changes; a change is a new step at the end. Both databases understand the types {@code bigint},
 * {@code integer}, {@code boolean}, {@code text} and {@code bytea}.
 * <p>
 * The previous release refuses a database with a step that it does not know. So a new step names the next feature level
 * with {@link Step#from}, and waits until the upgrade is finalized. Code asks {@link Sql#has} before it uses the step.
 *
 * @param name such as {@code store}. A PostgreSQL database may hold several schemas, an SQLite file only one.
 */
public record Schema(String name, List<Step> steps)
{
    /** The feature level that brought the databases. Its steps need no master. */
    public static final int FIRST_LEVEL = 5;

    private static final long MIGRATION_LOCK = 0x4D55_5354_4552L;
    /** JSON can carry an id below this bound exactly. */
    private static final long ID_BOUND = 1L << 53;

    /** A step of a migration. */
    @FunctionalInterface
    public interface Step
    {
        void apply(Sql sql) throws SQLException;

        default int level()
        {
            return FIRST_LEVEL;
        }

        /** Returns a step that is applied as soon as the master has accepted the database. */
        static Step onceAccepted(final Step step)
        {
            return from(ClusterRules.LEVEL_MIN, step);
        }

        /** Returns a step that is applied only once a feature level is in force. */
        static Step from(final int level, final Step step)
        {
            return new LaterStep(level, step);
        }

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

    private record LaterStep(int level, Step step) implements Step
    {
        @Override
        public void apply(final Sql sql) throws SQLException
        {
            step.apply(sql);
        }
    }

    /** Returns the version of a database at a feature level. */
    public int versionAt(final int level)
    {
        return (int)steps.stream().takeWhile((step) -> step.level() <= level).count();
    }

    /** Applies the missing steps up to a version in the caller's transaction. @return the id of the database. */
    long migrate(final Sql sql, final DatabaseUrl url, final int dueVersion) throws SQLException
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
        for (int step = version; step < dueVersion; step++)
        {
            steps.get(step).apply(sql);
            sql.update("UPDATE muster_schema SET version = ? WHERE name = ?", step + 1, name);
        }
        return storedId(sql);
    }

    /** Returns a negative number for an unfinished {@link DatabaseCopy}. */
    long storedId(final Sql sql) throws SQLException
    {
        return sql.first("SELECT id FROM muster_schema WHERE name = ?", (row) -> row.getLong(1), name);
    }

    /** Returns the version of a database, 0 for an empty one. Throws if this build must not touch the database. */
    int versionOf(final Sql sql, final DatabaseUrl url) throws SQLException
    {
        final List<String> tables = tablesOf(sql);
        final Integer version = !tables.contains("muster_schema") ? null : storedVersion(sql);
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

    static List<String> tablesOf(final Sql sql) throws SQLException
    {
        return sql.list(sql.isSqlite() ? "SELECT name FROM sqlite_schema" :
            "SELECT tablename FROM pg_tables WHERE schemaname = current_schema()", (row) -> row.getString(1));
    }

    /** Returns null if the database lacks this schema. */
    Integer storedVersion(final Sql sql) throws SQLException
    {
        return sql.first("SELECT version FROM muster_schema WHERE name = ?", (row) -> row.getInt(1), name);
    }
}
