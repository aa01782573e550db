package io.muster.world.store;

import io.muster.codecs.ChangeKind;
import io.muster.codecs.Keyword;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.WriteResult;
import io.muster.codecs.world.Owners;
import io.muster.codecs.world.ServiceCalls;
import io.muster.codecs.world.StoreLimits;
import io.muster.codecs.world.Writers;
import io.muster.node.link.ClusterRules;
import io.muster.node.status.Counters;
import io.muster.world.sql.DatabaseUrl;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import static io.muster.codecs.world.StoreLimits.ABSENT;
import static io.muster.codecs.world.StoreLimits.ANY_VERSION;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The behaviour that every backend must have. The tests share two nodes on one store, and each has its own owners. */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class StoreContract
{
    static final long SAVES = Keyword.of("saves");
    static final long HOLDER_LOST_AFTER_MS = 60_000;
    static final long WRITER = Writers.ofOperator(1);

    final AtomicLong nowMs = new AtomicLong(1_700_000_000_000L);

    Store store;
    Store otherNode;
    long owner;

    private long number;

    /** Opens the store of one node. All nodes share the same data. */
    abstract Store openNode();

    DatabaseStore open(final DatabaseUrl url, final String password)
    {
        return new DatabaseStore(new StoreSettings(url, password, HOLDER_LOST_AFTER_MS, Long.MAX_VALUE), nowMs::get,
            new Counters(), (line) -> {}, (thrownByAwait) -> {}).awaitOpen();
    }

    @BeforeEach
    void chooseOwner()
    {
        if (store == null)
        {
            store = openNode();
            otherNode = openNode();
        }
        owner += 1_000;
        number = 0;
    }

    @AfterAll
    void closeNodes()
    {
        CloseHelper.closeAll(store, otherNode);
    }

    @Test
    void shouldReadNothingOfANewOwner()
    {
        assertEquals(new OwnerState(RefusalCode.NONE, Map.of(), List.of(), 0, true, read().freeBalances(), Set.of()),
            read());
        assertEquals(List.of(), ledger());
    }

    @Test
    void shouldApplyACommitWithItsFollowersOrNothing()
    {
        assertEquals(RefusalCode.BALANCE_TOO_LOW, chain(5, -6).code());
        assertEquals(RefusalCode.NONE, chain(5, -2).code());
        assertEquals(RefusalCode.VERSION_CONFLICT, chain(7, -2).code());

        assertEquals(Map.of("coins", 3L), read().balances());
        assertEquals(List.of(8L, 15L), ledger().stream().map(LedgerEntry::callId).sorted().toList());
        assertEquals(List.of(2L, 1L), read().documents().stream().map(Document::version).toList());
        assertEquals(2, store.page(list(), ListRange.NONE).join().last());
    }

    /** Each amount is a commit with a document and a receipt of that number, and the call of that number plus ten. */
    private CommitOutcome chain(final long... amounts)
    {
        final List<Commit> all = LongStream.of(amounts).mapToObj((it) -> new Commit(owner, it + 10, Commit.Reads.NONE,
            List.of(Change.add("coins", it, ""), Change.put(SAVES, "n" + it, StoreLimits.ANY_VERSION, new byte[1])),
            receiptOf(it), false, false)).toList();
        return store.commit(new Commit(owner, amounts[0] + 10, Commit.Reads.NONE, all.get(0).changes(),
            receiptOf(amounts[0]), false, false, all.subList(1, all.size()))).join();
    }

    private Commit.Receipt receiptOf(final long id)
    {
        return new Commit.Receipt(list().name(), new Retention(9, Retention.FOR_EVER), new NewEntry(id, new byte[1]));
    }

    @Test
    void shouldAppendAnEntryOnceAndPageBothWays()
    {
        assertEquals(new ListPage(RefusalCode.NONE, List.of(), 0, 0), store.page(list(), ListRange.after(0, 9)).join());
        assertEquals(List.of("1=-7", "2=20", "1=-7"), linesOf(append(store, -7, 20, -7).entries()));
        assertEquals(List.of("2=20", "3=30"), linesOf(append(otherNode, 20, 30).entries()));
        assertTrue(append(store, 40).isChanged());
        assertFalse(append(store, -7).isChanged());

        assertEquals(List.of("2=20", "3=30"), page(ListRange.after(1, 2)));
        assertEquals(List.of("4=40", "3=30", "2=20"), page(ListRange.before(Long.MAX_VALUE, 3)));
        assertEquals(List.of("1=-7"), page(ListRange.before(2, 3)));
        assertEquals(List.of(), page(ListRange.after(Long.MAX_VALUE, 3)));
        assertEquals(0, store.page(new ListKey(owner, "other"), ListRange.NONE).join().last());
    }

    @Test
    void shouldGiveTheEntriesOfTwoNodesOneOrder()
    {
        final List<CompletableFuture<ListOutcome>> appends = LongStream.range(0, 20).mapToObj((i) ->
            (i % 2 == 0 ? store : otherNode).append(
            list(), new Retention(99, Retention.FOR_EVER), List.of(new NewEntry(i / 2, new byte[]{ 'a' })))).toList();

        final List<Long> numbers = appends.stream().map((it) -> it.join().entries().get(0).number()).toList();

        assertEquals(LongStream.range(0, 20).map((i) -> i / 2 + 1).boxed().toList(), numbers);
        assertEquals(10, page(ListRange.after(0, 99)).size());
    }

    @Test
    void shouldTrimAListByCountAndByAge()
    {
        append(store, 1, 2, 3, 4);
        nowMs.addAndGet(30_000);
        append(store, 5, 6);
        append(store, 7);
        assertEquals(List.of("3=3", "4=4"), page(ListRange.after(0, 2)));

        nowMs.addAndGet(30_000);
        assertEquals(List.of("5=5", "6=6"), page(ListRange.after(0, 2)));
        assertEquals(List.of("7=7", "6=6", "5=5"), page(ListRange.before(9, 9)));

        nowMs.addAndGet(30_000);
        assertEquals(new ListPage(RefusalCode.NONE, List.of(), 7, 0), store.page(list(), ListRange.after(0, 9)).join());
        assertEquals(List.of("8=8"), linesOf(append(store, 8).entries()));
    }

    @Test
    void shouldReplaceAnEntryAndKeepItsId()
    {
        append(store, 1, 2);
        append(store, 3);

        assertTrue(store.replace(list(), 1, new byte[]{ 'x' }).join().isChanged());
        append(store, 4);

        assertEquals(List.of("1=x"), linesOf(append(otherNode, 1).entries()));
        assertEquals(List.of("1=x", "2=2", "3=3", "4=4"), page(ListRange.after(0, 9)));
        assertEquals(RefusalCode.DOCUMENT_UNKNOWN, store.replace(list(), 5, new byte[1]).join().code());
    }

    @Test
    void shouldRaiseTheReadMarkAtMostToTheLastEntry()
    {
        append(store, 1, 2);

        store.markSeen(list(), 99).join();
        store.markSeen(list(), 1).join();
        append(store, 3);

        assertEquals(new ListPage(RefusalCode.NONE, List.of(), 3, 2), otherNode.page(list(), ListRange.NONE).join());
    }

    @Test
    void shouldRefuseAnAppendBeyondALimitOrAfterTheErasure()
    {
        final List<NewEntry> tooLarge = List.of(new NewEntry(1, new byte[ListEntry.BYTES_MAX + 1]));
        assertEquals(RefusalCode.DOCUMENT_TOO_LARGE, store.append(list(), new Retention(1, 1), tooLarge).join().code());
        assertEquals(RefusalCode.WRITE_MALFORMED, append(store, 1, 2, 3, 4, 5, 6).code());
        append(store, 1);
        assertEquals(List.of("2=2"), linesOf(append(store, 2).entries()));

        store.erase(owner).join();

        assertEquals(RefusalCode.OWNER_DELETED, append(store, 3).code());
        assertEquals(ListPage.refused(RefusalCode.OWNER_DELETED), store.page(list(), ListRange.after(0, 9)).join());
    }

    @Test
    void shouldShowAWriteToAnotherNode()
    {
        final WriteOutcome outcome = write(put("a", ABSENT, "one"), Change.add("coins", 5, "win"));

        assertEquals(new WriteOutcome(WriteResult.STORED, RefusalCode.NONE, 1, Map.of("coins", 5L), 1, false),
            outcome);
        assertEquals(List.of("a@1=one"), textsOf(otherNode.read(owner, 0, null).join()));
        assertEquals(Map.of("coins", 5L), otherNode.read(owner, 0, Set.of()).join().balances());
    }

    @Test
    void shouldReadOnlyTheNamedCollectionsInOrder()
    {
        write(put("b", ABSENT, "2"), put("a", ABSENT, "1"), Change.put(Keyword.of("bag"), "c", ABSENT, new byte[0]));

        assertEquals(List.of("a@1=1", "b@1=2"), textsOf(store.read(owner, 0, Set.of(SAVES, 0L)).join()));
        assertEquals(List.of("c@1=", "a@1=1", "b@1=2"), textsOf(read()));
        assertEquals(List.of(), textsOf(store.read(owner, 0, Set.of()).join()));
    }

    @Test
    void shouldKeepAnyTextAndAnyBytes()
    {
        final String name = "'; DROP TABLE x --\"{a,b}\\?é😀";
        final byte[] contents = new byte[StoreLimits.DOCUMENT_BYTES_MAX];
        new Random(1).nextBytes(contents);
        write(put(name, ABSENT, ""), Change.add(name, 1, name), Change.add("007", 1, ""), Change.add("NULL", 1, ""));
        write(Change.put(SAVES, name, 1, contents), Change.add(name, 1, ""), Change.add("NULL", 1, ""));

        assertEquals(name, read().documents().get(0).name());
        assertArrayEquals(contents, read().documents().get(0).contents());
        assertEquals(Map.of(name, 2L, "007", 1L, "NULL", 2L), read().balances());
        assertEquals(name, ledger().get(4).reason());
    }

    @Test
    void shouldChangeNothingIfOneChangeConflicts()
    {
        write(put("a", ABSENT, "one"));

        final WriteOutcome outcome = write(Change.add("coins", 5, ""), put("b", ABSENT, "x"), put("a", ABSENT, "two"));

        assertEquals(
            new WriteOutcome(WriteResult.CONFLICT, RefusalCode.VERSION_CONFLICT, 0, Map.of("coins", 0L)), outcome);
        assertEquals(List.of("a@1=one"), textsOf(read()));
        assertEquals(List.of(), ledger());
    }

    @Test
    void shouldNeverUseAVersionTwice()
    {
        write(put("a", ABSENT, "same"));
        write(Change.delete(SAVES, "a", 1));
        assertEquals(List.of(), textsOf(read()));
        write(put("a", ABSENT, "same"));

        assertEquals(WriteResult.CONFLICT, write(put("a", 1, "stale")).result());
        assertEquals(WriteResult.CONFLICT, write(Change.delete(SAVES, "a", 1)).result());
        assertEquals(3, write(put("a", 2, "new")).version());
    }

    @Test
    void shouldApplyARepeatedWriteOnce()
    {
        final Write first = writeOf(WRITER, 1, put("a", ABSENT, "one"), Change.add("coins", 5, ""));
        store.write(first).join();

        assertEquals(new WriteOutcome(WriteResult.DUPLICATE, RefusalCode.NONE, 1, Map.of("coins", 5L), 1, false),
            otherNode.write(first).join());
        store.write(writeOf(WRITER, 2, Change.add("coins", 1, ""))).join();
        assertEquals(WriteResult.DUPLICATE, store.write(first).join().result());
        assertEquals(Map.of("coins", 6L), read().balances());
    }

    @Test
    void shouldRefuseARepeatAgainAlthoughItCouldSucceedNow()
    {
        final Write spend = writeOf(7, 1, Change.add("coins", -3, ""));
        assertEquals(RefusalCode.BALANCE_TOO_LOW, store.write(spend).join().code());
        write(Change.add("coins", 5, ""));

        assertEquals(
            new WriteOutcome(WriteResult.REFUSED, RefusalCode.BALANCE_TOO_LOW, 0, Map.of("coins", 5L), 1, false),
            store.write(spend).join());
    }

    @Test
    void shouldRefuseOtherContentsUnderTheSameId()
    {
        store.write(writeOf(WRITER, 1, Change.add("coins", 5, ""))).join();

        assertEquals(WriteOutcome.refused(RefusalCode.WRITE_DIVERGED),
            store.write(writeOf(WRITER, 1, Change.add("coins", 6, ""))).join());
        assertEquals(Map.of("coins", 5L), read().balances());
    }

    @Test
    void shouldRefuseTheWriteOfASeatWhoseLoadOrEarlierWriteIsGone()
    {
        final List<Change> sword = List.of(Change.add("swords", 1, ""));
        final LongFunction<RefusalCode> codeOf =
            (place) -> store.write(new Write(owner, 7, place, 7, 0, false, sword, null, true)).join().code();

        assertEquals(RefusalCode.STORE_OLDER, codeOf.apply(1));
        load(7);
        assertEquals(List.of(RefusalCode.STORE_OLDER, RefusalCode.NONE, RefusalCode.STORE_OLDER, RefusalCode.NONE),
            LongStream.of(2, 1, 3, 2).mapToObj(codeOf).toList());
        assertEquals(Map.of("swords", 2L), read().balances());
    }

    @Test
    void shouldKeepBalancesWithinTheirRange()
    {
        write(Change.add("coins", StoreLimits.BALANCE_MAX, ""));

        assertEquals(RefusalCode.BALANCE_TOO_HIGH, write(Change.add("coins", 1, "")).code());
        assertEquals(RefusalCode.BALANCE_TOO_HIGH, write(Change.add("coins", Long.MAX_VALUE, "")).code());
        assertEquals(RefusalCode.BALANCE_TOO_LOW, write(Change.add("coins", Long.MIN_VALUE, "")).code());
        assertEquals(Map.of("coins", 0L), write(Change.add("coins", -StoreLimits.BALANCE_MAX, "")).balances());
        assertEquals(Map.of(), read().balances());
    }

    @Test
    void shouldLetOneOfManySpendTheLastCoin()
    {
        write(Change.add("coins", 1, ""));

        final List<WriteOutcome> outcomes = joinAll(LongStream.rangeClosed(1, 20).mapToObj((writer) ->
            (writer % 2 == 0 ? store : otherNode).write(writeOf(writer, 1, Change.add("coins", -1, "")))).toList());

        assertEquals(1, outcomes.stream().filter(WriteOutcome::isApplied).count());
        assertEquals(19, outcomes.stream().filter((it) -> it.code() == RefusalCode.BALANCE_TOO_LOW).count());
    }

    @Test
    void shouldApplyOnceWhatTwoNodesGetAtTheSameTime()
    {
        final List<Write> writes = LongStream.range(owner, owner + 50).mapToObj(
            (it) -> new Write(it, WRITER, 1, 0, 0, false, List.of(Change.add("coins", 1, "")))).toList();

        final List<WriteOutcome> outcomes =
            joinAll(writes.stream().flatMap((it) -> Stream.of(store.write(it), otherNode.write(it))).toList());

        assertEquals(50, outcomes.stream().filter((it) -> it.result() == WriteResult.STORED).count());
        outcomes.forEach((outcome) -> assertEquals(Map.of("coins", 1L), outcome.balances()));
    }

    @Test
    void shouldPageThroughTheLedger()
    {
        store.write(new Write(owner, 7, 1, 0, 99, false, List.of(Change.add("coins", 5, "win")))).join();
        write(Change.add("coins", -2, "shop"), Change.add("coins", 0, "nothing"), Change.add("sword", 1, "shop"));

        assertEquals(List.of(
            new LedgerEntry(3, nowMs.get(), "sword", 1, 1, "mint", "shop", 0),
            new LedgerEntry(2, nowMs.get(), "coins", -2, 3, "sink", "shop", 0)),
            store.ledger(owner, Long.MAX_VALUE, 2).join());
        assertEquals(List.of(new LedgerEntry(1, nowMs.get(), "coins", 5, 5, "mint", "win", 99)),
            store.ledger(owner, 2, 2).join());
    }

    @Test
    void shouldRefuseMalformedChanges()
    {
        for (final Change change : List.of(put("", ABSENT, ""), put("x".repeat(49), ABSENT, ""), put("a\0", ABSENT, ""),
            put("\uD800", ABSENT, ""), put("a", -2, ""), Change.put(0, "a", ABSENT, new byte[0]),
            Change.add("coins", 1, "x".repeat(49)), new Change(ChangeKind.NULL_VAL, SAVES, "a", 0, 0, new byte[0])))
        {
            assertEquals(RefusalCode.WRITE_MALFORMED, write(Change.add("gems", 1, ""), change).code());
        }
        assertEquals(RefusalCode.WRITE_MALFORMED, write(
            Stream.generate(() -> Change.add("gems", 1, "")).limit(33).toArray(Change[]::new)).code());
        assertEquals(RefusalCode.WRITE_MALFORMED, store.write(writeOf(7, 0, Change.add("gems", 1, ""))).join().code());
        assertEquals(RefusalCode.DOCUMENT_TOO_LARGE, write(put("a", ABSENT, "x".repeat(65_537))).code());
        assertEquals(Map.of(), read().balances());
    }

    @Test
    void shouldLimitTheBytesOfAnOwner()
    {
        write(IntStream.range(0, 16).mapToObj((i) -> put("d" + i, ABSENT, "x".repeat(65_536))).toArray(Change[]::new));

        assertEquals(RefusalCode.OWNER_FULL, write(put("more", ABSENT, "x")).code());
        assertTrue(write(put("more", ABSENT, "x"), put("d0", ANY_VERSION, "x".repeat(65_535))).isApplied());
    }

    @Test
    void shouldStoreTheRatingsAndFriendsOfAFullOwner()
    {
        write(IntStream.range(0, 16).mapToObj((i) -> put("d" + i, ABSENT, "x".repeat(65_536))).toArray(Change[]::new));

        for (final long collection : List.of(StoreLimits.RATINGS, StoreLimits.FRIENDS))
        {
            assertEquals(RefusalCode.NONE, write(Change.put(collection, "a", ABSENT, new byte[100])).code());
            assertEquals(RefusalCode.NONE, write(Change.put(collection, "a", ANY_VERSION, new byte[1])).code());
        }

        assertEquals(RefusalCode.NONE, write(put("d0", ANY_VERSION, "y".repeat(65_536))).code());
        assertEquals(RefusalCode.OWNER_FULL, write(put("more", ABSENT, "x")).code());
    }

    @Test
    void shouldKeepAQuarterOfTheBytesFromThePlayer()
    {
        write(IntStream.range(0, 12).mapToObj((i) -> put("d" + i, ABSENT, "x".repeat(65_536))).toArray(Change[]::new));

        assertEquals(RefusalCode.OWNER_FULL, codeForPlayer(put("more", ABSENT, "x")));
        assertTrue(write(put("more", ABSENT, "xx")).isApplied());
        assertEquals(RefusalCode.NONE, codeForPlayer(put("more", ANY_VERSION, "y")));
    }

    @Test
    void shouldKeepAQuarterOfTheDocumentsFromThePlayer()
    {
        for (int from = 0; from < 768; from += StoreLimits.CHANGES_MAX)
        {
            assertEquals(RefusalCode.NONE, codeForPlayer(IntStream.range(from, from + StoreLimits.CHANGES_MAX)
                .mapToObj((i) -> put("d" + i, ABSENT, "")).toArray(Change[]::new)));
        }

        assertEquals(RefusalCode.OWNER_FULL, codeForPlayer(put("more", ABSENT, "")));
        assertTrue(write(put("more", ABSENT, "")).isApplied());
        assertEquals(RefusalCode.NONE, codeForPlayer(put("d0", ANY_VERSION, "x")));
    }

    private RefusalCode codeForPlayer(final Change... changes)
    {
        return store.write(writeOf(Writers.ofPlayer(1), ++number, changes)).join().code();
    }

    @Test
    void shouldReadOnlyTheNamedDocumentsOfALargeCollection()
    {
        final long hero = Keyword.of("hero");
        final Read named = new Read(owner, 0, Set.of(SAVES, hero), null, Set.of(),
            Map.of(SAVES, Set.of("d9", "absent"), hero, Set.of()));
        store.commit(Commit.of(owner, IntStream.range(0, ReadOperation.UNNAMED_DOCUMENTS_MAX)
            .mapToObj((i) -> put("d" + i, 0, "" + i)).toList())).join();
        store.commit(Commit.of(owner, Change.put(hero, "main", 0, new byte[0]))).join();
        assertEquals(ReadOperation.UNNAMED_DOCUMENTS_MAX + 1, otherNode.read(named).join().documents().size());

        store.commit(Commit.of(owner, put("a", 0, ""), put("b", 0, ""))).join();

        final OwnerState state = otherNode.read(named).join();
        assertEquals(Set.of(SAVES), state.partial());
        assertEquals(Set.of("d9", "main"), state.documents().stream().map(Document::name).collect(Collectors.toSet()));
        assertEquals('9', Document.find(state.documents(), SAVES, "d9").contents()[0]);
    }

    @Test
    void shouldKeepTheLastReceiptsAndDropOlderOnesTogether()
    {
        final IntFunction<Boolean> isRepeat = (id) -> store.commit(Commit.of(owner).with(new Commit.Receipt(
            "calls", new Retention(16, Retention.FOR_EVER), new NewEntry(id, new byte[1])))).join().earlier() != null;

        for (int id = 1; id <= 40; id++)
        {
            assertEquals(List.of(false, true), List.of(isRepeat.apply(id), isRepeat.apply(Math.max(1, id - 15))));
        }

        assertEquals(16, store.page(new ListKey(owner, "calls"), ListRange.after(0, 50)).join().entries().size());
    }

    @Test
    void shouldNotTakeAnotherDocumentWithTheSameVersionForTheOneThatWasRead()
    {
        final long version = store.commit(Commit.of(owner, put("a", 0, "1"))).join().version();

        assertEquals(List.of(RefusalCode.NONE, RefusalCode.VERSION_CONFLICT), Stream.of("1", "2")
            .map((it) -> new Document(SAVES, "a", version, it.getBytes(StandardCharsets.UTF_8)))
            .map((it) -> Commit.of(owner).relyingOn(new Commit.Reads(List.of(it), Set.of(SAVES), Map.of(), false)))
            .map((it) -> otherNode.commit(it).join().code()).toList());
    }

    @Test
    void shouldKeepThousandsOfBalancesAndReadOnlyThoseThatAreNamed()
    {
        final int most = StoreLimits.ACCOUNT_BALANCES_MAX;
        for (int from = 0; from < most; from += 1_024)
        {
            assertEquals(RefusalCode.NONE, grantKinds(owner, from, from + 1_024));
        }

        assertEquals(RefusalCode.OWNER_FULL, write(Change.add("more", 1, "")).code());
        assertEquals(most, read().balances().size());
        assertEquals(new OwnerState(RefusalCode.NONE, Map.of("a7", 1L), List.of(), most, false, 0, Set.of()),
            otherNode.read(owner, 0, Set.of(), Set.of("a7", "more")).join());
        assertEquals(IntStream.range(0, 200).mapToObj((i) -> "a" + (4_999 - i)).toList(),
            store.ledger(owner, 5_001, 200).join().stream().map(LedgerEntry::asset).toList());
        assertEquals(RefusalCode.OWNER_FULL, grantKinds(Owners.ofGuild(owner), 0, StoreLimits.OWNER_BALANCES_MAX + 1));
    }

    @Test
    void shouldFindALongReceiptByItsId()
    {
        final byte[] contents = new byte[StoreLimits.RESULT_BYTES_MAX];
        new Random(1).nextBytes(contents);
        Stream.of(new NewEntry(-5, contents), new NewEntry(6, new byte[1])).forEach((it) ->
            store.commit(Commit.of(owner).with(new Commit.Receipt("calls", new Retention(9, 60_000), it))).join());

        assertArrayEquals(contents, otherNode.find(new ListKey(owner, "calls"), -5).join().entries().get(0).contents());
        assertEquals(List.of(), otherNode.find(new ListKey(owner, "calls"), 7).join().entries());
    }

    private RefusalCode grantKinds(final long to, final int first, final int end)
    {
        return store.commit(Commit.of(to, kinds(first, end))).join().code();
    }

    static Change[] kinds(final int first, final int end)
    {
        return IntStream.range(first, end).mapToObj((i) -> Change.add("a" + i, 1, "")).toArray(Change[]::new);
    }

    @Test
    void shouldLimitTheDocumentsAndBalancesOfAnOwner()
    {
        grantKinds(owner, StoreLimits.OWNER_BALANCES_MAX, StoreLimits.ACCOUNT_BALANCES_MAX);
        final List<Change> changes = Stream.concat(
            IntStream.range(0, StoreLimits.OWNER_DOCUMENTS_MAX).mapToObj((i) -> put("d" + i, ABSENT, "")),
            IntStream.range(0, StoreLimits.OWNER_BALANCES_MAX).mapToObj((i) -> Change.add("a" + i, 1, ""))).toList();
        for (int from = 0; from < changes.size(); from += StoreLimits.CHANGES_MAX)
        {
            assertTrue(write(changes.subList(from, from + StoreLimits.CHANGES_MAX).toArray(Change[]::new)).isApplied());
        }

        assertEquals(RefusalCode.OWNER_FULL, write(put("more", ABSENT, "")).code());
        assertEquals(RefusalCode.OWNER_FULL, write(Change.add("more", 1, "")).code());
        assertTrue(write(put("more", ABSENT, ""), Change.delete(SAVES, "d0", ANY_VERSION), Change.add("more", 1, ""),
            Change.add("a0", -1, "")).isApplied());
    }

    @Test
    void shouldLetALaterSeatWaitForTheLastSave()
    {
        assertEquals(RefusalCode.NONE, load(10).code());
        assertEquals(RefusalCode.NONE, load(10).code());
        assertEquals(RefusalCode.SAVE_PENDING, load(11).code());

        writeAsSeat(10, true, put("a", ANY_VERSION, "last"));

        assertEquals(List.of("a@1=last"), textsOf(load(11)));
        assertEquals(RefusalCode.SEAT_FENCED, load(10).code());
    }

    @Test
    void shouldFenceTheSavesOfAnEarlierSeatButNotItsGrants()
    {
        load(10);
        writeAsSeat(10, true);
        assertTrue(writeAsSeat(10, false, put("a", ANY_VERSION, "after leaving")).isApplied());
        load(11);

        assertEquals(WriteResult.FENCED, writeAsSeat(10, false, put("a", ANY_VERSION, "stale")).result());
        assertEquals(WriteResult.FENCED, writeAsSeat(10, true, Change.delete(SAVES, "a", ANY_VERSION)).result());
        assertTrue(writeAsSeat(10, false, Change.add("coins", 1, "")).isApplied());
        assertEquals(List.of("a@1=after leaving"), textsOf(read()));
        assertEquals(RefusalCode.SAVE_PENDING, load(12).code());
    }

    @Test
    void shouldReleaseAlsoWithARefusedWrite()
    {
        load(10);

        assertEquals(RefusalCode.WRITE_MALFORMED, writeAsSeat(10, true, put("", ABSENT, "")).code());
        assertEquals(RefusalCode.NONE, load(11).code());
    }

    @Test
    void shouldNotHoldForALoadThatArrivesAfterItsRelease()
    {
        writeAsSeat(10, true);
        assertEquals(RefusalCode.SEAT_FENCED, load(10).code());

        load(11);
        writeAsSeat(11, true);
        load(11);
        assertEquals(RefusalCode.NONE, load(12).code());
    }

    @Test
    void shouldGiveUpAHolderOnlyAfterItHasBeenSilent()
    {
        load(10);
        nowMs.addAndGet(10 * HOLDER_LOST_AFTER_MS);
        assertEquals(RefusalCode.SAVE_PENDING, load(11).code());
        nowMs.addAndGet(HOLDER_LOST_AFTER_MS - 1);
        writeAsSeat(10, false, put("a", ANY_VERSION, "alive"));
        nowMs.addAndGet(HOLDER_LOST_AFTER_MS - 1);
        assertEquals(RefusalCode.SAVE_PENDING, load(12).code());

        nowMs.incrementAndGet();

        assertEquals(List.of("a@1=alive"), textsOf(load(13)));
        assertEquals(WriteResult.FENCED, writeAsSeat(10, true, put("a", ANY_VERSION, "late")).result());
    }

    @Test
    void shouldKeepAnErasedOwnerErased()
    {
        write(put("a", ABSENT, "one"), Change.add("coins", 5, ""));

        store.erase(owner).join();
        otherNode.erase(owner).join();

        assertEquals(RefusalCode.OWNER_DELETED, write(Change.add("coins", 5, "")).code());
        assertEquals(OwnerState.refused(RefusalCode.OWNER_DELETED), read());
        assertEquals(RefusalCode.OWNER_DELETED, load(10).code());
        assertEquals(List.of(), ledger());
    }

    @Test
    void shouldForgetOnlyTheOldestWritersOfAPlayer()
    {
        final Write grant = writeOf(WRITER, 1, Change.add("coins", 1, ""));
        store.write(grant).join();
        for (int i = 0; i <= Mark.PLAYERS_MAX; i++)
        {
            nowMs.incrementAndGet();
            store.write(writeOf(Writers.ofPlayer(i), 1)).join();
        }

        assertEquals(WriteResult.DUPLICATE, store.write(grant).join().result());
        assertEquals(WriteResult.DUPLICATE, store.write(writeOf(Writers.ofPlayer(1), 1)).join().result());
        assertEquals(WriteResult.STORED, store.write(writeOf(Writers.ofPlayer(0), 1)).join().result());
    }

    @Test
    void shouldRunTheOperationsOfEachOwnerInTheirOrder()
    {
        final Random random = new Random(29);
        final long[] balances = new long[40];
        final List<Runnable> checks = new ArrayList<>();
        for (int i = 1; i <= 2_000; i++)
        {
            final int index = random.nextInt(balances.length);
            final long delta = random.nextInt(-5, 6);
            final boolean isCovered = balances[index] + delta >= 0;
            final long expected = balances[index] + (isCovered ? delta : 0);
            balances[index] = expected;
            final CompletableFuture<Map<String, Long>> seen = delta == 0 ?
                store.read(owner + index, 0, null).thenApply(OwnerState::balances) :
                store.write(new Write(owner + index, WRITER, i, 0, 0, false, List.of(Change.add("coins", delta, ""))))
                .thenApply(WriteOutcome::balances);
            checks.add(() -> assertEquals(expected, seen.join().getOrDefault("coins", 0L)));
        }

        checks.forEach(Runnable::run);
    }

    @Test
    void shouldDebitASeatedPlayerOnlyIfItsOwnSeatWatches()
    {
        write(Change.add("coins", 5, ""));
        store.write(writeOf(Writers.ofWatchingSeats(), 10)).join();
        load(10);
        assertEquals(RefusalCode.NONE, debit(1, new SeatGuard(11, true, 0)).code());

        writeAsSeat(10, true);
        load(20);
        assertEquals(RefusalCode.ASSETS_IN_PLAY, debit(2, new SeatGuard(21, true, 0)).code());
        assertEquals(RefusalCode.ASSETS_IN_PLAY, debit(3, new SeatGuard(19, false, 0)).code());
        assertEquals(Map.of("coins", 3L), write(Change.add("coins", -1, "operator")).balances());

        writeAsSeat(20, true);
        assertEquals(RefusalCode.ASSETS_IN_PLAY, debit(3, new SeatGuard(19, false, 0)).code(), "a repeat");
    }

    @Test
    void shouldLetADebitWaitForTheLastWritesOfASeatThatHasEnded()
    {
        write(Change.add("coins", 1, ""));
        load(10);
        final SeatGuard guard = new SeatGuard(11, false, nowMs.get() + 1);
        assertEquals(WriteResult.UNKNOWN, debit(1, guard).result());

        writeAsSeat(10, true, Change.add("coins", -1, "lost in the game"));

        assertEquals(RefusalCode.BALANCE_TOO_LOW, debit(1, guard).code());
    }

    @Test
    void shouldDebitOnceASilentHolderIsGivenUp()
    {
        write(Change.add("coins", 1, ""));
        load(10);
        final WriteOutcome early = debit(1, new SeatGuard(11, false, 0));
        nowMs.addAndGet(HOLDER_LOST_AFTER_MS);

        assertEquals(List.of(WriteResult.REFUSED, RefusalCode.SAVE_PENDING), List.of(early.result(), early.code()));
        assertEquals(WriteResult.STORED, debit(2, new SeatGuard(12, false, 0)).result());
    }

    @Test
    void shouldCommitOnlyWhileItsReadsHoldAndOnceForAReceipt()
    {
        write(put("a", StoreLimits.ABSENT, "old"), Change.add("coins", 5, ""));
        final Commit.Reads reads = new Commit.Reads(read().documents(), Set.of(SAVES), Map.of("coins", 5L), true);
        final Commit buy = new Commit(owner, ServiceCalls.FIRST_ID, reads,
            List.of(put("a", StoreLimits.ANY_VERSION, "new"), Change.add("coins", -2, "buy")), null, false, true);
        final Commit.Receipt receipt =
            new Commit.Receipt("calls", new Retention(5, 60_000), new NewEntry(7, new byte[]{ 42 }));

        assertNull(store.commit(buy.with(receipt)).join().earlier());
        assertArrayEquals(new byte[]{ 42 }, otherNode.commit(buy.with(receipt)).join().earlier());
        assertEquals(RefusalCode.VERSION_CONFLICT, otherNode.commit(buy).join().code());
        assertEquals(RefusalCode.BALANCE_TOO_LOW, store.commit(Commit.of(
            owner, put("b", StoreLimits.ANY_VERSION, "lost"), Change.add("coins", -4, ""))).join().code());

        assertEquals(List.of("a@2=new"), textsOf(read()));
        assertEquals(Map.of("coins", 3L), read().balances());
        assertEquals(ServiceCalls.FIRST_ID, ledger().get(0).callId());
    }

    @Test
    void shouldPostAMoveToEscrowAndTakeItAsTheRepeatOfAnAddition()
    {
        store.write(writeOf(WRITER, 1, Change.add("coins", 5, "guild"))).join();

        assertEquals(WriteResult.DUPLICATE,
            store.write(writeOf(WRITER, 1, Change.move("coins", 5, "guild"))).join().result());
        store.write(writeOf(WRITER, 2, Change.move("coins", -2, "guild"))).join();
        assertEquals(List.of("escrow", "mint"), ledger().stream().map(LedgerEntry::counterAccount).toList());
    }

    @Test
    void shouldCommitNoDocumentOfACollectionThatASeatHasLoaded()
    {
        store.read(owner, 1, Set.of(SAVES, StoreLimits.SERVICES)).join();

        assertEquals(RefusalCode.DOCUMENT_IN_PLAY,
            store.commit(Commit.of(owner, put("a", StoreLimits.ANY_VERSION, "menu"))).join().code());
        assertEquals(RefusalCode.NONE, store.commit(Commit.of(owner, Change.add("coins", 1, ""),
            Change.put(Keyword.of("menu"), "a", StoreLimits.ABSENT, new byte[1]))).join().code());
        writeAsSeat(1, true);
        assertEquals(RefusalCode.NONE,
            store.commit(Commit.of(owner, put("a", StoreLimits.ANY_VERSION, "menu"))).join().code());
    }

    @Test
    void shouldChangeAReadOnlyCollectionDuringASeatAndMarkTheOutcomes()
    {
        final long hero = Keyword.of("hero");
        final Change saveHero = Change.put(hero, "a", ANY_VERSION, new byte[1]);
        write(put("a", ABSENT, "stick"));
        assertEquals(List.of("a@1=stick"),
            textsOf(store.read(
                new Read(owner, 1, Set.of(SAVES, hero, StoreLimits.SERVICES), null, Set.of(SAVES), Map.of())).join()));

        assertTrue(otherNode.commit(Commit.of(owner, put("a", 1, "sword"))).join().isWatched());
        assertTrue(write(Change.delete(SAVES, "a", 2)).isWatched());
        assertFalse(write(Change.put(Keyword.of("menu"), "a", ABSENT, new byte[1])).isWatched());
        assertEquals(RefusalCode.DOCUMENT_IN_PLAY, store.commit(Commit.of(owner, saveHero)).join().code());
        assertEquals(WriteResult.STORED, writeAsSeat(1, true, saveHero).result());

        assertFalse(store.commit(Commit.of(owner, put("a", ABSENT, "axe"))).join().isWatched());
        assertFalse(write(put("a", ANY_VERSION, "bow")).isWatched());
    }

    @Test
    void shouldApplyAWriteOnlyIfARequiredDocumentHasItsVersion()
    {
        final Change pay = Change.add("coins", 1, "");
        final LongFunction<Change> require = (it) -> new Change(ChangeKind.CHECK, SAVES, "a", it, 0, new byte[0]);
        store.read(new Read(owner, 1, Set.of(SAVES, StoreLimits.SERVICES), null, Set.of(SAVES), Map.of())).join();
        assertEquals(WriteResult.STORED, writeAsSeat(1, false, require.apply(ABSENT), pay).result());
        store.commit(Commit.of(owner, put("a", ABSENT, "sword"))).join();

        assertEquals(WriteResult.CONFLICT, writeAsSeat(1, false, pay, require.apply(ABSENT)).result());
        assertEquals(WriteResult.CONFLICT, writeAsSeat(1, false, pay, require.apply(2)).result());
        assertEquals(0, writeAsSeat(1, false, require.apply(1), pay).version());

        assertEquals(Map.of("coins", 2L), read().balances());
        assertEquals(List.of("a@1=sword"), textsOf(store.read(owner, 0, Set.of(SAVES)).join()));
    }

    @Test
    void shouldFindAnOwnerFromTheTimeOfItsWorkUntilItIsDone()
    {
        Stream.of(store, otherNode).filter(DatabaseStore.class::isInstance)
            .forEach((node) -> ((DatabaseStore)node).followLevel(() -> ClusterRules.LEVEL_MIN));
        final long dueMs = nowMs.get() + 5_000;
        final String name = DueNames.of(dueMs, "timer");
        assertEquals(RefusalCode.NONE, store.commit(
            Commit.of(owner, Change.put(StoreLimits.SERVICES, name, StoreLimits.ABSENT, new byte[1]))).join().code());

        assertEquals(List.of(), otherNode.dueOwners(dueMs, 9).join());
        nowMs.addAndGet(10_000);
        assertEquals(List.of(owner), otherNode.dueOwners(nowMs.get(), 9).join());
        store.commit(Commit.of(owner, Change.delete(StoreLimits.SERVICES, name, StoreLimits.ANY_VERSION))).join();
        assertEquals(List.of(), otherNode.dueOwners(nowMs.get(), 9).join());
    }

    private WriteOutcome debit(final long transfer, final SeatGuard guard)
    {
        return otherNode.write(new Write(
            owner, Writers.ofWorld(transfer), 1, 0, 0, false, List.of(Change.add("coins", -1, "")), guard)).join();
    }

    static Change put(final String name, final long expectedVersion, final String text)
    {
        return Change.put(SAVES, name, expectedVersion, text.getBytes(StandardCharsets.UTF_8));
    }

    static List<String> textsOf(final OwnerState state)
    {
        assertEquals(RefusalCode.NONE, state.code());
        return state.documents().stream().map((it) -> it.name() + "@" + it.version() + "=" +
            new String(it.contents(), StandardCharsets.UTF_8)).toList();
    }

    static <T> List<T> joinAll(final List<CompletableFuture<T>> futures)
    {
        return futures.stream().map(CompletableFuture::join).toList();
    }

    ListKey list()
    {
        return new ListKey(owner, "log");
    }

    /** Appends entries whose contents are their ids, to a list that keeps five entries for a minute. */
    ListOutcome append(final Store node, final long... ids)
    {
        return node.append(list(), new Retention(5, 60_000), LongStream.of(ids)
            .mapToObj((id) -> new NewEntry(id, Long.toString(id).getBytes(StandardCharsets.UTF_8))).toList()).join();
    }

    static List<String> linesOf(final List<ListEntry> entries)
    {
        return entries.stream().map((it) -> it.number() + "=" + new String(it.contents(), StandardCharsets.UTF_8))
            .toList();
    }

    private List<String> page(final ListRange range)
    {
        return linesOf(otherNode.page(list(), range).join().entries());
    }

    Write writeOf(final long writer, final long writeNumber, final Change... changes)
    {
        return new Write(owner, writer, writeNumber, 0, 0, false, List.of(changes));
    }

    WriteOutcome write(final Change... changes)
    {
        return store.write(writeOf(WRITER, ++number, changes)).join();
    }

    OwnerState read()
    {
        return store.read(owner, 0, null).join();
    }

    OwnerState load(final long fence)
    {
        return store.read(owner, fence, Set.of(SAVES)).join();
    }

    private WriteOutcome writeAsSeat(final long fence, final boolean isRelease, final Change... changes)
    {
        return otherNode.write(new Write(owner, fence, ++number, fence, 0, isRelease, List.of(changes))).join();
    }

    private List<LedgerEntry> ledger()
    {
        return store.ledger(owner, Long.MAX_VALUE, 100).join();
    }
}
