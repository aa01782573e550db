package io.muster.world.store;

import io.muster.codecs.WriteResult;
import io.muster.node.Await;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.status.Counters;
import io.muster.world.sql.DatabaseUrl;
import io.muster.world.sql.LocalPostgres;
import io.muster.world.sql.Sql;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Tag("databases")
class PostgresStoreIT extends SqlStoreContract
{
    private LocalPostgres postgres;

    @BeforeAll
    void startServer()
    {
        postgres = new LocalPostgres();
    }

    @AfterAll
    void stopServer()
    {
        CloseHelper.closeAll(store, otherNode, postgres);
    }

    @Override
    DatabaseUrl create(final String name)
    {
        return postgres.createDatabase(name);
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
    void shouldNameAWrongPasswordWithoutPrintingIt()
    {
        final DatabaseUrl url = newDatabase();

        final CodedException error = assertThrows(CodedException.class, () -> open(url, "hunter2"));

        assertEquals(ErrorCode.DATABASE_PASSWORD_WRONG, error.error());
        assertFalse(error.report().contains("hunter2"));
        assertEquals(ErrorCode.DATABASE_PASSWORD_WRONG, errorOf(() -> open(url, "")));
        assertEquals(ErrorCode.DATABASE_UNUSABLE, errorOf(() -> node(LocalPostgres.url(postgres.port(), "missing"))));
    }

    @Test
    void shouldAllowOnlyKnownParametersForAShard()
    {
        final DatabaseStore node = node(newDatabase());
        final String shard = newShard();

        assertEquals(ErrorCode.SHARD_REFUSED, errorOf(() -> node.addShard(shard + "&socketFactory=example.Factory")));
        assertEquals(1, node.addShard(shard + "&sslmode=disable"));
    }

    /** The cut at the reply to the commit leaves a stored write that the node does not know of. */
    @Test
    void shouldApplyAWriteOnceWhicheverReplyIsCut() throws IOException
    {
        postgres.createDatabase("cut");
        final List<WriteResult> repeats = new ArrayList<>();
        try (CuttingProxy proxy = new CuttingProxy(postgres.port()))
        {
            final DatabaseStore node = node(LocalPostgres.url(proxy.port(), "cut"));
            for (long number = 1; number <= 48; number++)
            {
                proxy.cutAtReply((int)number % 16);
                final WriteOutcome first = node.write(grant(1, number)).join();
                proxy.cutAtReply(0);

                final WriteOutcome last = first.isApplied() ? first : writeUntilKnown(node, grant(1, number));
                assertTrue(first.isApplied() || first.equals(WriteOutcome.UNKNOWN), first::toString);
                assertEquals(Map.of("coins", number), last.balances());
                repeats.add(first.isApplied() ? null : last.result());
            }
        }
        assertTrue(repeats.containsAll(List.of(WriteResult.STORED, WriteResult.DUPLICATE)), repeats::toString);
    }

    @Test
    void shouldFinishAMoveWhicheverReplyIsCut() throws IOException
    {
        postgres.createDatabase("cut_source");
        postgres.createDatabase("cut_target");
        try (CuttingProxy proxy = new CuttingProxy(postgres.port()))
        {
            final DatabaseStore node = node(LocalPostgres.url(proxy.port(), "cut_source"));
            grantToAll(node, 1);
            node.addShard(LocalPostgres.url(proxy.port(), "cut_target").toString());
            final AtomicInteger reply = new AtomicInteger();

            Await.until(300, () -> "the move ends; at reply " + reply + ", " + node.status().shards(), () ->
            {
                proxy.cutAtReply(reply.incrementAndGet());
                return isMoved(node);
            });

            proxy.cutAtReply(0);
            grantToAll(node, 2);
            assertCoins(node, 2);
        }
    }

    private static boolean isMoved(final DatabaseStore node)
    {
        try
        {
            return node.moveSlots().isDone();
        }
        catch (final CodedException ex)
        {
            assertEquals(ErrorCode.STORE_AWAY, ex.error());
            return false;
        }
    }

    @Test
    void shouldLoseNoAcknowledgedWriteWhenTheServerIsKilled()
    {
        try (LocalPostgres own = new LocalPostgres();
            DatabaseStore node = open(own.createDatabase("killed"), own.password()))
        {
            long round = 0;
            for (int kills = 0; kills < 3; kills++)
            {
                grantToAll(node, ++round);
                final CompletableFuture<Void> restart = CompletableFuture.runAsync(own::kill).thenRun(own::start);
                while (!restart.isDone())
                {
                    grantToAll(node, ++round);
                }
                restart.join();
            }
            grantToAll(node, ++round);

            assertCoins(node, round);
            assertTrue(node.shards.get(0).statistics.outages.sum() > 0);
        }
    }

    @Test
    void shouldWaitForAServerThatIsAwayAtTheStart()
    {
        try (LocalPostgres own = new LocalPostgres())
        {
            final StoreSettings settings = new StoreSettings(own.createDatabase("late"), own.password(), 1, 1);
            final Counters counters = new Counters();
            own.kill();
            try (DatabaseStore node = new DatabaseStore(settings, nowMs::get, counters, (line) -> {}, (error) -> {}))
            {
                Await.until(30, () -> "the gauge rises", () -> counters.value("store_away") == 1);
                assertEquals(WriteOutcome.UNKNOWN, node.write(grant(1, 1)).join());

                own.start();

                assertEquals(WriteResult.STORED, node.awaitOpen().write(grant(1, 1)).join().result());
                Await.until(30, () -> "the gauge falls", () -> counters.value("store_away") == 0);
            }
        }
    }
}
