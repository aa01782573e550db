package io.muster.world.store;

import com.couchbase.mock.memcached.MemcachedServer;
import com.couchbase.mock.memcached.protocol.CommandCode;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.WriteResult;
import io.muster.codecs.world.SlotTable;
import io.muster.codecs.world.StoreLimits;
import io.muster.node.Await;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.status.Counters;
import io.muster.world.couchbase.MockBucket;
import io.muster.world.sql.DatabaseException;
import io.muster.world.sql.DatabaseUrl;
import io.muster.world.sql.Schema;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

import java.io.File;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The behaviour of the store that is special to Couchbase, on the mock. */
@Tag("databases")
class CouchbaseBackendIT
{
    private static final long OWNER = 7;
    private static final String OWNER_KEY = "muster:owner:7";
    private static final int PAGE = CouchbaseOwner.PAGE_ENTRIES;
    private static final long POLL_NS = 20_000_000;

    private final List<DatabaseStore> stores = new ArrayList<>();
    private final CompletableFuture<Throwable> failure = new CompletableFuture<>();
    private MockBucket bucket;

    @BeforeEach
    void startMock() throws Exception
    {
        bucket = new MockBucket();
    }

    @AfterEach
    void close()
    {
        stores.forEach(DatabaseStore::close);
        bucket.close();
    }

    @Test
    void shouldKeepEveryEntryWhileTheDocumentOfTheOwnerStaysSmall()
    {
        final Store store = open();
        LongStream.rangeClosed(1, 40).forEach((number) -> applied(store, grant(1, number, 25)));

        assertTrue(bucket.documents().get(OWNER_KEY).split("\"entry\"").length <= PAGE + StoreLimits.CHANGES_MAX);
        assertEquals(descending(1_000, 1_000), balances(store.ledger(OWNER, Long.MAX_VALUE, Integer.MAX_VALUE)));
        for (final int before : List.of(1, 2, PAGE, PAGE + 1, PAGE + 2, 5 * PAGE + 1, 961, 990, 1_001))
        {
            assertEquals(descending(before - 1, 70), balances(store.ledger(OWNER, before, 70)), "before " + before);
        }
    }

    @Test
    void shouldLoseNoEntryWhenTwoNodesWriteToOneOwner()
    {
        final List<Store> nodes = List.of(open(), open());

        Stream.of(0, 1).map((node) -> CompletableFuture.runAsync(() -> LongStream.rangeClosed(1, 60)
            .forEach((number) -> applied(nodes.get(node), grant(1 + node, number, 5))), (it) -> new Thread(it).start()))
            .toList().forEach(CompletableFuture::join);

        assertEquals(descending(600, 600), balances(nodes.get(0).ledger(OWNER, Long.MAX_VALUE, 1_000)));
    }

    @Test
    void shouldRecogniseRepeatsOfMoreWritersThanTheDocumentHolds()
    {
        final Store store = open();
        final int writers = 3 * CouchbaseOwner.MARKS_KEPT;
        for (long number = 1; number <= 2; number++)
        {
            for (final WriteResult result : List.of(WriteResult.STORED, WriteResult.DUPLICATE))
            {
                for (long writer = 1; writer <= writers; writer++)
                {
                    assertEquals(result, applied(store, grant(writer, number, 1)).result());
                }
            }
        }

        assertEquals(Map.of("coins", 2L * writers), store.read(OWNER, 0, null).join().balances());
        assertTrue(bucket.documents().get(OWNER_KEY).split("\"writer\"").length - 1 <= CouchbaseOwner.MARKS_KEPT + 1);
    }

    @Test
    void shouldEraseThePagesOfTheLedger()
    {
        final Store store = open();
        LongStream.rangeClosed(1, 8).forEach((number) -> applied(store, grant(1, number, 32)));
        assertTrue(bucket.documents().containsKey("muster:ledger:7:2"));

        store.erase(OWNER).join();

        assertEquals(Set.of("muster:store", OWNER_KEY), keysBesideIndexes());
        assertFalse(bucket.documents().get(OWNER_KEY).contains("coins"));
    }

    @Test
    void shouldDeleteAPageThatACrashedWriteHasCopiedAfterTheErasure()
    {
        final Store store = open();
        LongStream.rangeClosed(1, 2).forEach((number) -> applied(store, grant(1, number, 32)));
        store.erase(OWNER).join();
        bucket.put("muster:ledger:7:0", "{\"ledger\":[]}");

        assertEquals(RefusalCode.OWNER_DELETED, store.write(grant(1, 3, 1)).join().code());

        assertEquals(Set.of("muster:store", OWNER_KEY), keysBesideIndexes());
    }

    @Test
    void shouldResolveAnAmbiguousTimeoutByTheWriteId()
    {
        final DatabaseStore store = open();
        // The first grant of an owner writes an index first, whose time-out leaves the owner as it was.
        applied(store, grant(2, 1, 1));
        try (CouchbaseBackend backend = backendOf(StoreSchema.SCHEMA, () -> Schema.FIRST_LEVEL))
        {
            until(() -> reaches(backend), (isOpen) -> isOpen);

            final DatabaseException error = assertThrows(DatabaseException.class,
                () -> backend.run(List.of(withStalledReply(grant(1, 1, 1))), true));

            assertEquals(DatabaseException.Failure.UNKNOWN, error.failure());
            bucket.server().setHiccup(0, 0);
        }
        assertEquals(new WriteOutcome(WriteResult.DUPLICATE, RefusalCode.NONE, 0, Map.of("coins", 2L), 2, false),
            applied(store, grant(1, 1, 1)));
    }

    /** Returns an operation that lets the mock stall its replies between the read and the compare-and-set. */
    private Operation<Void> withStalledReply(final Write write)
    {
        final WriteOperation rules = new WriteOperation(write, 0);
        rules.start(System.currentTimeMillis(), 0);
        return new Operation<>(write.owner(), Operation.Kind.WRITE)
        {
            @Override
            OwnerQuery query()
            {
                return rules.query();
            }

            @Override
            OwnerChanges apply(final OwnerRows rows)
            {
                bucket.server().setHiccup(4_000, 1);
                return rules.apply(rows);
            }
        };
    }

    @Test
    void shouldReportAWriteAsUnknownWhileTheServerFailsAndStoreItLater()
    {
        final Store store = open();
        bucket.server().updateFailMakerContext(
            com.couchbase.mock.memcached.protocol.ErrorCode.ETMPFAIL, Integer.MAX_VALUE, CommandCode.ADD);

        assertEquals(WriteOutcome.UNKNOWN, store.write(grant(1, 1, 1)).join());

        bucket.server().updateFailMakerContext(
            com.couchbase.mock.memcached.protocol.ErrorCode.SUCCESS, 0, CommandCode.ADD);
        assertEquals(WriteResult.STORED, applied(store, grant(1, 1, 1)).result());
    }

    @Test
    void shouldRejectOnlyTheOwnerWhoseDocumentIsDamaged()
    {
        final Store store = open();
        bucket.put("muster:owner:8", "{\"version\":1}");

        final Write damaged = new Write(8, 1, 1, 0, 0, false, List.of(Change.add("coins", 1, "")));

        assertEquals(RefusalCode.STORE_REJECTED, store.write(damaged).join().code());
        assertEquals(WriteResult.STORED, applied(store, grant(1, 1, 1)).result());
        assertEquals("{\"version\":1}", bucket.documents().get("muster:owner:8"));
    }

    @Test
    void shouldRefuseAWrongPassword()
    {
        assertRefused(ErrorCode.DATABASE_PASSWORD_WRONG, () -> DatabaseStore.open(bucket.url(), "wrong"));
        assertRefused(ErrorCode.DATABASE_PASSWORD_WRONG, () -> DatabaseStore.open(bucket.url(), ""));
    }

    @Test
    void shouldRefuseANewerSchemaAndChangeNothing()
    {
        bucket.put("muster:store", "{\"schema\":3,\"id\":5}");

        assertRefused(ErrorCode.DATABASE_TOO_NEW, this::open);

        assertEquals(Map.of("muster:store", "{\"schema\":3,\"id\":5}"), bucket.documents());
    }

    @Test
    void shouldKeepTheReleasedVersionUntilTheLevelOfALaterStepIsInForce()
    {
        final Schema later = new Schema("store", List.of(Schema.Step.of(), Schema.Step.from(6, Schema.Step.of())));
        final AtomicInteger level = new AtomicInteger(Schema.FIRST_LEVEL);
        try (CouchbaseBackend backend = backendOf(later, level::get))
        {
            until(() -> reaches(backend), (isOpen) -> isOpen);
            backend.check();
            assertTrue(bucket.documents().get("muster:store").startsWith("{\"schema\":1,"));

            level.set(6);
            backend.check();

            assertTrue(bucket.documents().get("muster:store").startsWith("{\"schema\":2,"));
            assertTrue(reaches(backend));
        }
    }

    @Test
    void shouldRefuseAServerWithoutDurabilityUnlessTheUrlAllowsIt()
    {
        assertRefused(ErrorCode.DURABILITY_UNAVAILABLE, () -> DatabaseStore.open(bucket.url(""), MockBucket.PASSWORD));

        assertEquals(Map.of(), bucket.documents());
    }

    @Test
    void shouldRefuseAParameterThatTheSdkDoesNotKnow()
    {
        assertRefused(ErrorCode.DATABASE_URL_INVALID,
            () -> DatabaseStore.open(bucket.url("&durability=none&durabilty=none"), MockBucket.PASSWORD));
    }

    @Test
    void shouldRefuseShards()
    {
        final DatabaseStore store = open();

        assertRefused(ErrorCode.STORE_SHARDS_ITSELF, () -> store.addShard(bucket.url().toString()));
        assertRefused(ErrorCode.STORE_SHARDS_ITSELF, store::moveSlots);
    }

    @Test
    void shouldAuditAllOwnersAndFindAMissingPageAndAWrongBalance()
    {
        final DatabaseStore store = open();
        LongStream.rangeClosed(1, 8).forEach((number) -> applied(store, grant(1, number, 25)));
        LongStream.range(100, 150).forEach((owner) -> applied(store, grantTo(owner)));
        store.erase(149).join();

        final LedgerAudit sound = store.audit();
        bucket.put("muster:ledger:7:1", "{\"ledger\":[]}");
        bucket.put("muster:owner:100", bucket.documents().get("muster:owner:100").replace("coins\":1", "coins\":9"));

        assertEquals(List.of(50L, 249L, 0L), List.of(sound.owners(), sound.entries(), sound.mismatches()));
        assertTrue(sound.isComplete());
        assertEquals(Set.of("owner 7 has 136 of 200 entries", "owner 7 has 200 coins, but postings of 136",
            "owner 100 has 9 coins, but postings of 1"), Set.copyOf(store.audit().examples()));
    }

    @Test
    void shouldSayThatTheAuditOfAReleasedBucketMayLackOwners()
    {
        bucket.put("muster:store", "{\"schema\":1,\"id\":5}");
        bucket.put(OWNER_KEY, CouchbaseOwner.empty().toString());
        final DatabaseStore store = open();
        applied(store, grant(1, 1, 3));

        assertEquals(3, store.audit().entries());
        assertFalse(store.audit().isComplete());
    }

    @Test
    void shouldDropTheLastMessageOfAChannelWhenItExpiresAndKeepItsNumbers()
    {
        final DatabaseStore store = open();
        final ListKey list = new ListKey(OWNER, "chat");
        final Retention day = new Retention(10, TimeUnit.DAYS.toMillis(1));
        store.append(list, day, List.of(new NewEntry(1, "goodbye".getBytes(StandardCharsets.UTF_8)))).join();
        final Backend backend = store.shards.get(0).backend;

        backend.purge(SlotTable.slotOf(OWNER), System.currentTimeMillis());
        assertTrue(bucket.documents().get(OWNER_KEY).contains("Z29vZGJ5ZQ"));
        for (int round = 0; round < 2; round++)
        {
            backend.purge(SlotTable.slotOf(OWNER), System.currentTimeMillis() + day.keptMs());
        }

        assertFalse(bucket.documents().toString().contains("Z29vZGJ5ZQ"));
        assertEquals("{}", bucket.documents().get("muster:expiring:" + SlotTable.slotOf(OWNER) % 1_024));
        assertEquals(
            2, store.append(list, day, List.of(new NewEntry(2, new byte[1]))).join().entries().get(0).number());
    }

    @Test
    void shouldServeTheOwnersOfTheOtherServersWhileOneIsAway() throws Exception
    {
        bucket.close();
        bucket = new MockBucket(2);
        final DatabaseStore store = open();
        LongStream.range(100, 140).forEach((owner) -> applied(store, grantTo(owner)));
        final MemcachedServer failed = bucket.serverOf("muster:store");

        failed.shutdown();

        for (long owner = 100; owner < 140; owner++)
        {
            assertEquals(bucket.serverOf("muster:owner:" + owner) == failed ? RefusalCode.STORE_AWAY : RefusalCode.NONE,
                store.read(owner, 0, null).join().code());
            store.shards.get(0).backend.check();
        }
        assertTrue(store.status().shards().get(0).isAway());
        failed.startup();
        Await.until(60, () -> "all owners are back", () -> LongStream.range(100, 140)
            .allMatch((owner) -> store.read(owner, 0, null).join().code() == RefusalCode.NONE));
        Await.until(60, () -> "the outage ends", () -> !store.status().shards().get(0).isAway());
    }

    @Test
    void shouldSayWhyAServerCannotBeReached()
    {
        final DatabaseUrl url = DatabaseUrl.parse("url", bucket.url().toString().replace("couchbase:", "couchbases:"));
        try (Backend backend = new CouchbaseBackend(url, () -> "any", EventOutlets.NONE, StoreSchema.SCHEMA, () -> 5))
        {
            Await.until(60, () -> "the message has a cause", () -> assertThrows(DatabaseException.class, backend::open)
                .getMessage().contains("the last attempt to connect ended with"));
        }
    }

    private Set<String> keysBesideIndexes()
    {
        return bucket.documents().keySet().stream().filter((key) -> !key.startsWith("muster:holders:"))
            .collect(Collectors.toSet());
    }

    private static Write grantTo(final long owner)
    {
        return new Write(owner, 1, 1, 0, 0, false, List.of(Change.add("coins", 1, "")));
    }

    @Test
    void shouldEndTheNodeWhenTheBucketIsFlushed()
    {
        open();

        bucket.server().flushAll();

        assertEquals(ErrorCode.STORE_FOREIGN, CodedException.of(failure.join()).error());
    }

    @Test
    void shouldOpenSqliteWithoutTheSdk(@TempDir final Path directory) throws Exception
    {
        final List<URL> others = new ArrayList<>();
        for (final String entry : System.getProperty("java.class.path").split(File.pathSeparator))
        {
            if (!entry.matches(".*/(java-client|core-io|reactor-core)-[^/]*"))
            {
                others.add(Path.of(entry).toUri().toURL());
            }
        }
        final ClassLoader jdk = ClassLoader.getPlatformClassLoader();
        try (URLClassLoader loader = new URLClassLoader(others.toArray(URL[]::new), jdk))
        {
            final Class<?> url = loader.loadClass(DatabaseUrl.class.getName());

            ((AutoCloseable)loader.loadClass(DatabaseStore.class.getName()).getMethod("open", url, String.class)
                .invoke(null, url.getMethod("ofFile", Path.class).invoke(null, directory.resolve("a.db")), "")).close();

            assertThrows(ClassNotFoundException.class, () -> loader.loadClass("com.couchbase.client.java.Cluster"));
        }
    }

    private DatabaseStore open()
    {
        final DatabaseStore store = new DatabaseStore(
            new StoreSettings(bucket.url(), MockBucket.PASSWORD, 60_000, Long.MAX_VALUE), System::currentTimeMillis,
            new Counters(), System.err::println, failure::complete).awaitOpen();
        stores.add(store);
        return store;
    }

    private CouchbaseBackend backendOf(final Schema schema, final IntSupplier level)
    {
        return new CouchbaseBackend(bucket.url(), () -> MockBucket.PASSWORD, EventOutlets.NONE, schema, level);
    }

    private static boolean reaches(final Backend backend)
    {
        try
        {
            return backend.open() != 0;
        }
        catch (final DatabaseException ex)
        {
            return false;
        }
    }

    private static Write grant(final long writer, final long number, final int entries)
    {
        return new Write(OWNER, writer, number, 0, 0, false, Collections.nCopies(entries, Change.add("coins", 1, "")));
    }

    /** Repeats a write until its result is known, as a spool does. */
    private static WriteOutcome applied(final Store store, final Write write)
    {
        final WriteOutcome outcome = until(() -> store.write(write).join(), (it) -> it.result() != WriteResult.UNKNOWN);
        assertTrue(outcome.isApplied(), outcome::toString);
        return outcome;
    }

    private static <T> T until(final Supplier<T> attempt, final Predicate<T> isDone)
    {
        T result = attempt.get();
        while (!isDone.test(result) && !Thread.currentThread().isInterrupted())
        {
            LockSupport.parkNanos(POLL_NS);
            result = attempt.get();
        }
        return result;
    }

    /** Each entry grants one coin, so its balance is its number. */
    private static List<Long> balances(final CompletableFuture<List<LedgerEntry>> entries)
    {
        entries.join().forEach((entry) -> assertEquals(entry.entry(), entry.balance()));
        return entries.join().stream().map(LedgerEntry::balance).toList();
    }

    private static List<Long> descending(final long from, final int countMax)
    {
        return LongStream.iterate(from, (it) -> it > 0, (it) -> it - 1).limit(countMax).boxed().toList();
    }

    private static void assertRefused(final ErrorCode code, final Executable action)
    {
        assertEquals(code, assertThrows(CodedException.class, action).error());
    }
}
