package io.muster.world.account;

import io.muster.world.sql.Sql;
import io.muster.world.sql.SqlDatabase;

import java.sql.SQLException;
import java.util.List;
import java.util.Objects;

/** The accounts in SQLite or PostgreSQL. */
final class SqlAccounts implements AccountBackend
{
    private final SqlDatabase database;

    private boolean isMigrated;

    SqlAccounts(final SqlDatabase database)
    {
        this.database = database;
    }

    /** The probe writes, since a standby and a full disk accept reads. */
    @Override
    public synchronized long open()
    {
        if (!isMigrated)
        {
            final long id = database.migrate(AccountTables.SCHEMA);
            isMigrated = true;
            return id;
        }
        return Objects.requireNonNullElse(database.write((sql) -> sql.first(
            "UPDATE muster_schema SET id = id WHERE name = ? RETURNING id", (row) -> row.getLong(1),
            AccountTables.SCHEMA.name())), 0L);
    }

    @Override
    public long locationId()
    {
        return database.locationId();
    }

    @Override
    public boolean scrub()
    {
        return database.emptyLog();
    }

    @Override
    public void run(final List<AccountTransaction<?>> group, final boolean isWrite)
    {
        if (isWrite)
        {
            database.write((sql) -> run(sql, group));
        }
        else
        {
            database.read((sql) -> run(sql, group));
        }
    }

    private static Void run(final Sql sql, final List<AccountTransaction<?>> group) throws SQLException
    {
        final AccountRows rows = new AccountTables(sql);
        try
        {
            if (group.size() == 1)
            {
                group.get(0).run(rows);
                return null;
            }
            for (final AccountTransaction<?> transaction : group)
            {
                sql.execute("SAVEPOINT request");
                if (!transaction.runInGroup(rows))
                {
                    sql.execute("ROLLBACK TO request");
                }
                sql.execute("RELEASE request");
            }
            return null;
        }
        catch (final AccountTables.StatementFailure ex)
        {
            throw (SQLException)ex.getCause();
        }
    }

    @Override
    public void close()
    {
        database.close();
    }
}
