package io.muster.world.account;

import io.muster.codecs.RefusalCode;
import io.muster.node.Await;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.world.sql.LocalPostgres;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Statement;
import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

@Tag("databases")
class PostgresAccountsIT extends SqlAccountContract
{
    private static LocalPostgres postgres;
    private static int databases;

    @BeforeAll
    static void startServer()
    {
        postgres = new LocalPostgres();
    }

    @AfterAll
    static void stopServer()
    {
        CloseHelper.close(postgres);
    }

    @Override
    Map<String, String> newDatabase()
    {
        // The other lanes of the long tests may keep a new connection waiting for seconds.
        return Map.of("accounts.url", postgres.createDatabase("accounts_" + ++databases) + "&connectTimeout=60",
            "accounts.passwordFile", postgres.passwordFile().toString());
    }

    @Test
    void shouldRecoverAfterTheServerWasKilled()
    {
        final AccountNode.Answer ada = expect(RefusalCode.NONE, world.signUp("Ada"));
        postgres.kill();
        try
        {
            expectOutage(ada);
        }
        finally
        {
            postgres.start();
        }
        expectRecovery(ada);
    }

    @Test
    void shouldWaitForAServerThatIsAwayAtTheStart()
    {
        final AccountNode.Answer ada = expect(RefusalCode.NONE, world.signUp("Ada"));
        final long id = node.accounts.id();
        postgres.kill();
        try
        {
            node = world.start();
            assertEquals(0, node.accounts.id());
            expectOutage(ada);
            node.accounts.start((error) -> node.warnings.add(error.toString()));
        }
        finally
        {
            postgres.start();
        }
        Await.until(60, () -> "the node connects by itself", () -> node.counters.value("accounts_away") == 0);
        expect(RefusalCode.NONE, world.token(ada));
        assertEquals(id, node.accounts.id());
    }

    @Test
    void shouldNameAWrongPasswordWithoutPrintingIt(@TempDir final Path directory) throws IOException
    {
        final Path file = Files.writeString(Files.createTempFile(directory, "password", ""), "hunter2");
        final CodedException error =
            assertThrows(CodedException.class, () -> world.start("passwordFile", file.toString()));
        assertEquals(ErrorCode.DATABASE_PASSWORD_WRONG, error.error());
        assertFalse(error.report().contains("hunter2"));
    }

    /** The name of a managed database may lead to the standby for a while, which accepts the reads of a probe. */
    @Test
    void shouldStayAwayWhileTheServerOnlyReadsAndReturnWithIt()
    {
        final AccountNode.Answer ada = expect(RefusalCode.NONE, world.signUp("Ada"));
        postgres.set("default_transaction_read_only", "on");
        try
        {
            Await.until(60, () -> "a refusal",
                () -> node.ask(world.device("phone", "")).code() == RefusalCode.ACCOUNTS_AWAY);
            node.sweep().sweep();
            expectOutage(ada);
        }
        finally
        {
            postgres.set("default_transaction_read_only", "off");
        }
        expectRecovery(ada);
        expect(RefusalCode.NONE, world.device("phone", ""));
        assertEquals(2, node.warnings.size(), node.warnings::toString);
    }

    @Test
    void shouldUseARotatedPasswordForNewConnections(@TempDir final Path directory) throws Exception
    {
        final Path file = Files.writeString(Files.createTempFile(directory, "password", ""), "first");
        final String url = postgres.createDatabase("rotated").toString().replace("user=muster", "user=rotated");
        try (Connection admin = postgres.connect("rotated"); Statement sql = admin.createStatement())
        {
            sql.execute("CREATE ROLE rotated LOGIN SUPERUSER PASSWORD 'first'");
            node = world.start("url", url, "passwordFile", file.toString());
            final AccountNode.Answer ada = expect(RefusalCode.NONE, world.signUp("Ada"));

            sql.execute("ALTER ROLE rotated PASSWORD 'second'");
            sql.execute("SELECT pg_terminate_backend(pid, 5000) FROM pg_stat_activity WHERE usename = 'rotated'");
            expectOutage(ada);
            Files.writeString(file, "second\n");

            expectRecovery(ada);
        }
    }
}
