package io.muster.world.store;

import io.muster.node.error.ErrorCode;
import io.muster.world.sql.DatabaseUrl;
import io.muster.world.sql.LocalPgBouncer;
import io.muster.world.sql.LocalPostgres;
import io.muster.world.sql.Sql;
import io.muster.world.sql.SqlDatabase;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.sql.SQLException;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** The contract of the store, through PgBouncer in transaction mode and with a URL that does not mention it. */
@Tag("databases")
class PgBouncerStoreIT extends SqlStoreContract
{
    private LocalPostgres postgres;
    private LocalPgBouncer pooler;

    @BeforeAll
    void startServers() throws IOException
    {
        postgres = new LocalPostgres();
        pooler = new LocalPgBouncer(postgres);
    }

    @AfterAll
    void stopServers()
    {
        CloseHelper.closeAll(store, otherNode, pooler, postgres);
    }

    @Override
    DatabaseUrl create(final String name)
    {
        postgres.createDatabase(name);
        return pooler.url(name);
    }

    @Override
    String password()
    {
        return postgres.password();
    }

    @Override
    void rejectPoison(final Sql sql) throws SQLException
    {
        sql.execute("ALTER TABLE store_ledger ADD CHECK (reason <> 'poison')");
    }

    @Test
    void shouldKeepTheTimeoutsAndNameAWrongPassword()
    {
        final DatabaseUrl url = newDatabase();
        try (SqlDatabase database = new SqlDatabase(url, password(), 1))
        {
            assertEquals("3s", database.write((sql) -> sql.first("SHOW lock_timeout", (row) -> row.getString(1))));
        }

        assertEquals(ErrorCode.DATABASE_PASSWORD_WRONG, errorOf(() -> open(url, "hunter2")));
    }
}
