package io.muster.world.store;

import io.muster.codecs.RefusalCode;
import io.muster.codecs.WriteResult;
import io.muster.codecs.world.SlotTable;
import io.muster.codecs.world.StoreLimits;
import io.muster.node.Await;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.world.sql.DatabaseUrl;
import io.muster.world.sql.Schema;
import io.muster.world.sql.Sql;
import io.muster.world.sql.SqlDatabase;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.math.BigInteger;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The behaviour that both SQL backends add to the contract: errors of the database, audits, and shards. */
abstract class SqlStoreContract extends StoreContract
{
    private static final int OWNERS = 100;

    private final List<AutoCloseable> opened = new ArrayList<>();

    private DatabaseUrl sharedUrl;
    private int databases;

    /** Returns the URL of a new, empty database. */
    abstract DatabaseUrl create(String name);

    abstract String password();

    /** Lets the database refuse each entry of the ledger with the reason {@code poison}. */
    abstract void rejectPoison(Sql sql) throws SQLException;

    @Override
    Store openNode()
    {
        sharedUrl = sharedUrl == null ? newDatabase() : sharedUrl;
        return open(sharedUrl, password());
    }

    @AfterEach
    void closeOpened()
    {
        CloseHelper.closeAll(opened);
        opened.clear();
    }

    @Test
    void shouldCreateOneStoreWhenNodesStartAtOnce()
    {
        final DatabaseUrl url = newDatabase();

        final List<DatabaseStore> nodes = joinAll(Stream.generate(() ->
            CompletableFuture.supplyAsync(() -> open(url, password()), (task) -> new Thread(task).start()))
            .limit(4).toList());

        opened.addAll(nodes);
        assertEquals(1, nodes.stream().map((node) -> List.of(node.storeId(), node.locationId())).distinct().count());
        assertNotEquals(((DatabaseStore)store).storeId(), nodes.get(0).storeId());
    }

    @Test
    void shouldRefuseANewerSchemaAndChangeNothing()
    {
        final DatabaseUrl url = newDatabase();
        final SqlDatabase database = sqlOf(node(url));
        database.write((sql) -> sql.update("UPDATE muster_schema SET version = 99"));

        assertEquals(ErrorCode.DATABASE_TOO_NEW, errorOf(() -> node(url)));
        assertEquals(99, valueOf(database, "SELECT version FROM muster_schema"));
        assertEquals(1, valueOf(database, "SELECT revision FROM store_shard"));
    }

    /** The second node has not learned of the level yet, and its statement is prepared for the old columns. */
    @Test
    void shouldApplyAStepOnlyOnceItsLevelIsInForce()
    {
        final Schema.Step first = Schema.Step.of("CREATE TABLE things (id bigint)", "INSERT INTO things VALUES (1)");
        final Schema.Step named = Schema.Step.from(6, Schema.Step.of("ALTER TABLE things ADD name text DEFAULT 'a'"));
        final Schema released = new Schema("things", List.of(first));
        final SqlDatabase.Work<String> name = (sql) ->
            sql.first("SELECT * FROM things", sql.has(named) ? (row) -> row.getString("name") : (row) -> "none");
        final AtomicInteger level = new AtomicInteger(5);
        final DatabaseUrl url = newDatabase();
        try (SqlDatabase node = new SqlDatabase(url, this::password, 1, level::get);
            SqlDatabase second = new SqlDatabase(url, password(), 1);
            SqlDatabase older = new SqlDatabase(url, password(), 1))
        {
            final long id = node.migrate(new Schema("things", List.of(first, named)));
            second.migrate(new Schema("things", List.of(first, named)));
            IntStream.range(0, 10).forEach((i) -> assertEquals("none none", node.read(name) + " " + second.read(name)));
            assertEquals(id, older.migrate(released));

            level.set(6);

            assertEquals("a a", node.read(name) + " " + second.read(name));
            assertEquals(ErrorCode.DATABASE_TOO_NEW, errorOf(() -> older.migrate(released)));
        }
    }

    @Test
    void shouldLetAnAccountGrowAndMoveItToAnotherShard()
    {
        final DatabaseStore node = node(newDatabase());
        final long last = LongStream.iterate(1, (it) -> it + 1)
            .filter((it) -> SlotTable.slotOf(it) == SlotTable.SLOTS - 1).findFirst().orElseThrow();
        node.commit(Commit.of(last, kinds(0, 5_000))).join();

        addAndMove(node, newShard());

        assertEquals(5_000, node.read(last, 0, Set.of()).join().balances().size());
        assertEquals(5_000, valueOf(backendOf(node, 1).database, "SELECT count(*) FROM store_balances"));
    }

    @Test
    void shouldRejectOnlyThePoisonOfAGroup()
    {
        final SqlDatabase database = sqlOf((DatabaseStore)store);
        final List<CompletableFuture<WriteOutcome>> futures = database.write((sql) ->
        {
            rejectPoison(sql);
            return LongStream.range(0, 50).mapToObj((i) -> store.write(new Write(owner + i, WRITER, 1, 0, 0, false,
                List.of(Change.add("coins", 1, i == 25 ? "poison" : ""))))).toList();
        });

        assertEquals(49, joinAll(futures).stream().filter((it) -> it.result() == WriteResult.STORED).count());
        assertEquals(WriteOutcome.refused(RefusalCode.STORE_REJECTED), futures.get(25).join());
        assertEquals(WriteResult.STORED, store.write(grant(owner + 25, 1)).join().result());
    }

    @Test
    void shouldTreatABrokenDatabaseAsAwayAndNotAsPoison()
    {
        final DatabaseStore node = node(newDatabase());
        sqlOf(node).write((sql) -> sql.update("ALTER TABLE store_shard RENAME TO hidden") +
            sql.update("ALTER TABLE store_marks RENAME TO hidden_marks"));

        assertEquals(WriteOutcome.UNKNOWN, node.write(grant(1, 1)).join());
        assertTrue(node.status().shards().get(0).isAway());
        assertEquals(RefusalCode.STORE_AWAY, node.read(2, 0, null).join().code());

        sqlOf(node).write((sql) -> sql.update("ALTER TABLE hidden RENAME TO store_shard") +
            sql.update("ALTER TABLE hidden_marks RENAME TO store_marks"));
        assertEquals(WriteResult.STORED, writeUntilKnown(node, grant(1, 1)).result());
    }

    @ParameterizedTest
    @ValueSource(ints = { 7, 8 })
    void shouldLeaveNoRowOfAnErasedOwnerButItsTombstone(final int level)
    {
        final DatabaseStore node = open(newDatabase(), password());
        opened.add(node);
        node.followLevel(() -> level);
        node.write(new Write(owner, WRITER, 1, 0, 0, false, List.of(put("a", 0, "one"), Change.add("coins", 5, ""))))
            .join();
        append(node, 1);
        node.commit(Commit.of(owner, kinds(0, 3 * GroupSaver.ERASED_ROWS_MAX))).join();
        node.commit(Commit.of(owner, IntStream.range(0, 2 * GroupSaver.ERASED_ROWS_MAX)
            .mapToObj((i) -> Change.put(StoreLimits.INBOX, "d" + i, 0, new byte[0])).toList())).join();

        // One transaction, as before a crash.
        backendOf(node, 0).run(List.of(new EraseOperation(owner)), true);
        assertEquals(level == 7 ? 0 : 2 * GroupSaver.ERASED_ROWS_MAX + 1,
            valueOf(sqlOf(node), "SELECT count(*) FROM store_ledger"));
        assertEquals(List.of(), node.ledger(owner, Long.MAX_VALUE, 9).join());
        assertEquals(List.of(), node.audit().examples());

        node.erase(owner).join();

        for (final String table : StoreSchema.OWNED_TABLES)
        {
            assertEquals(0, valueOf(sqlOf(node), "SELECT count(*) FROM " + table));
        }
    }

    @Test
    void shouldPurgeTheExpiredEntriesOfAList()
    {
        final SqlBackend backend = backendOf((DatabaseStore)store, 0);
        append(store, 1);
        nowMs.incrementAndGet();
        append(store, 2);

        backend.purgeLists(SlotTable.slotOf(owner), nowMs.get() + 59_999);

        assertEquals(2, valueOf(backend.database, "SELECT sum(number) FROM store_list_entries WHERE owner = " + owner));
    }

    @Test
    void shouldPurgeAMarkAfterThirtyDays()
    {
        final SqlBackend backend = backendOf((DatabaseStore)store, 0);
        store.write(grant(owner, 1)).join();

        backend.purgeMarks(SlotTable.slotOf(owner), nowMs.get() + Mark.KEPT_MS);
        assertEquals(WriteResult.DUPLICATE, store.write(grant(owner, 1)).join().result());
        backend.purgeMarks(SlotTable.slotOf(owner), nowMs.get() + Mark.KEPT_MS + 1);
        assertEquals(WriteResult.STORED, store.write(grant(owner, 1)).join().result());
    }

    @Test
    void shouldFindABalanceThatTheLedgerDoesNotExplain()
    {
        final DatabaseStore node = node(newDatabase());
        node.write(writeOf(WRITER, 1, Change.add("coins", 5, ""), Change.add("coins", -2, ""))).join();
        assertEquals(new LedgerAudit(1, 2, Map.of("coins", new LedgerAudit.AssetTotals(
            BigInteger.valueOf(5), BigInteger.TWO, BigInteger.valueOf(3))), 0, List.of(), true), node.audit());
        assertEquals(0, valueOf(sqlOf(node), "SELECT sum(amount) FROM store_postings"));
        assertEquals(3, valueOf(sqlOf(node), "SELECT sum(amount) FROM store_postings WHERE account = 'owner'"));

        sqlOf(node).write((sql) -> sql.update("UPDATE store_balances SET amount = 4"));

        assertEquals(List.of("owner " + owner + " has 4 coins, but postings of 3"), node.audit().examples());
    }

    @Test
    void shouldMoveSlotsWithTwoMoversWhileAThirdNodeWrites()
    {
        final DatabaseUrl url = newDatabase();
        final List<DatabaseStore> movers = List.of(node(url), node(url));
        final DatabaseStore writer = node(url);
        long round = 1;
        grantToAll(writer, round);
        for (final String shard : List.of(newShard(), newShard()))
        {
            final CompletableFuture<?> moves = CompletableFuture.allOf(movers.stream().map((mover) ->
                CompletableFuture.runAsync(() -> addAndMove(mover, shard), (task) -> new Thread(task).start()))
                .toArray(CompletableFuture<?>[]::new));
            while (!moves.isDone())
            {
                grantToAll(writer, ++round);
            }
            moves.join();
        }

        assertCoins(writer, round);
        Await.until(30, () -> "the writer learns all slots", () -> writer.status().slotsToMove() == 0);
        assertEquals(List.of(1366, 1365, 1365), writer.status().shards().stream().map((it) -> it.slots()).toList());
        assertEquals(OWNERS, IntStream.range(0, 3).mapToLong(
            (shard) -> valueOf(backendOf(writer, shard).database, "SELECT count(*) FROM store_owners")).sum());
    }

    @Test
    void shouldFinishTheMoveOfAMoverThatDiedAfterAnyStep()
    {
        final DatabaseStore node = node(newDatabase());
        node.addShard(newShard());
        final SqlBackend source = backendOf(node, 0);
        final SqlBackend target = backendOf(node, 1);
        target.open();
        for (int steps = 1; steps <= 3; steps++)
        {
            owner++;
            final Write first = writeOf(WRITER, 1, put("a", 0, "kept"), put("b", 0, ""), Change.add("coins", 1, ""));
            node.write(first).join();
            node.read(owner, 10, null).join();
            append(node, 7);
            final List<Integer> slots = List.of(SlotTable.slotOf(owner));
            final List<Runnable> move = List.of(() -> SlotMover.leave(source, slots, 1),
                () -> SlotMover.arrive(source, slots, target), () -> SlotMover.clear(source, slots));

            move.subList(0, steps).forEach(Runnable::run);

            assertEquals(WriteResult.DUPLICATE, writeUntilKnown(node, first).result());
            assertEquals(Map.of("coins", 2L), node.write(grant(owner, 2)).join().balances());
            move.forEach(Runnable::run);
            assertEquals(List.of("a@1=kept", "b@1="), textsOf(node.read(owner, 0, null).join()));
            assertEquals(RefusalCode.SAVE_PENDING, node.read(owner, 11, null).join().code());
            assertEquals(2, node.ledger(owner, Long.MAX_VALUE, 9).join().size());
            assertEquals(List.of("2=8", "1=7"), linesOf(append(node, 8, 7).entries()));
        }
        assertEquals(0, valueOf(source.database, "SELECT count(*) FROM store_ledger"));
    }

    @Test
    void shouldServeTheOtherShardsWhileOneIsAway()
    {
        final DatabaseStore node = node(newDatabase());
        addAndMove(node, newShard());
        backendOf(node, 0).database.write((sql) -> sql.update("ALTER TABLE store_slots RENAME TO hidden"));

        final int[] plan = ShardMap.planOf(2);
        for (long each = 1; each <= 20; each++)
        {
            assertEquals(plan[SlotTable.slotOf(each)] == 1, node.write(grant(each, 1)).join().isApplied());
        }
    }

    @Test
    void shouldRefuseDatabasesThatCannotBeAShard()
    {
        final DatabaseUrl url = newDatabase();
        final DatabaseStore node = node(url);
        final String shard = newShard();
        assertEquals(1, node.addShard(shard));
        assertEquals(1, node.addShard(shard));

        assertEquals(ErrorCode.SHARD_REFUSED, errorOf(() -> node.addShard(asShard(url))));
        assertEquals(ErrorCode.SHARD_REFUSED, errorOf(() -> node.addShard(asShard(sharedUrl))));
        assertEquals(ErrorCode.SHARD_REFUSED, errorOf(() -> node.addShard("sqlite:../elsewhere.db")));
        assertEquals(ErrorCode.SHARD_REFUSED, errorOf(() -> ((DatabaseStore)store).addShard(shard)));
        assertEquals(ErrorCode.DATABASE_URL_INVALID, errorOf(() -> node.addShard("nonsense")));
        assertEquals(ErrorCode.STORE_FOREIGN, errorOf(() -> node(url.resolve(DatabaseUrl.parse("test", shard)))));
        assertEquals(2, node.status().shards().size());
    }

    private static void addAndMove(final DatabaseStore mover, final String shard)
    {
        mover.addShard(shard);
        int left = SlotTable.SLOTS;
        while (left > 0)
        {
            final int before = left;
            left = mover.moveSlots().slotsLeft();
            assertTrue(left < before);
        }
    }

    /** Gives each owner its coin of a round. */
    static void grantToAll(final Store node, final long round)
    {
        final List<Write> writes = LongStream.rangeClosed(1, OWNERS).mapToObj((each) -> grant(each, round)).toList();
        final List<WriteOutcome> outcomes = joinAll(writes.stream().map(node::write).toList());
        for (int i = 0; i < OWNERS; i++)
        {
            assertEquals(Map.of("coins", round),
                (outcomes.get(i).isApplied() ? outcomes.get(i) : writeUntilKnown(node, writes.get(i))).balances());
        }
    }

    static void assertCoins(final DatabaseStore node, final long rounds)
    {
        final BigInteger coins = BigInteger.valueOf(OWNERS * rounds);
        assertEquals(new LedgerAudit(OWNERS, OWNERS * rounds,
            Map.of("coins", new LedgerAudit.AssetTotals(coins, BigInteger.ZERO, coins)), 0, List.of(), true),
            node.audit());
    }

    static Write grant(final long to, final long number)
    {
        return new Write(to, WRITER, number, 0, 0, false, List.of(Change.add("coins", 1, "")));
    }

    static WriteOutcome writeUntilKnown(final Store node, final Write write)
    {
        final AtomicReference<WriteOutcome> outcome = new AtomicReference<>();
        Await.until(60, () -> "a result of " + write,
            () -> outcome.updateAndGet((last) -> node.write(write).join()).result() != WriteResult.UNKNOWN);
        return outcome.get();
    }

    static ErrorCode errorOf(final Runnable call)
    {
        return assertThrows(CodedException.class, call::run).error();
    }

    DatabaseStore node(final DatabaseUrl url)
    {
        final DatabaseStore node = open(url, password());
        opened.add(node);
        return node;
    }

    DatabaseUrl newDatabase()
    {
        return create("store_" + ++databases);
    }

    String newShard()
    {
        return asShard(newDatabase());
    }

    private static String asShard(final DatabaseUrl url)
    {
        return url.product() == DatabaseUrl.Product.SQLITE ? "sqlite:" + url.file().getFileName() : url.toString();
    }

    private static SqlBackend backendOf(final DatabaseStore node, final int shard)
    {
        return (SqlBackend)node.shards.get(shard).backend;
    }

    static SqlDatabase sqlOf(final DatabaseStore node)
    {
        return backendOf(node, 0).database;
    }

    static long valueOf(final SqlDatabase database, final String query)
    {
        return database.read((sql) -> sql.first(query, (row) -> row.getLong(1)));
    }
}
