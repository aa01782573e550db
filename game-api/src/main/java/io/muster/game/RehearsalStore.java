package io.muster.game;

import io.muster.codecs.world.StoreLimits;
import io.muster.game.WriteOutcome.Cause;
import io.muster.game.limit.AccountLimits;
import io.muster.game.limit.CallRules;
import io.muster.game.runner.DocumentChanges;
import io.muster.game.runner.GameTrade;
import io.muster.game.runner.GameWrite;
import io.muster.game.shared.SharedOwner;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The store of a {@link Rehearsal}: accounts in memory, with the rules of the real store. A test presets and inspects
 * accounts here, and passes the store to a second rehearsal to see what a player brings into its next game.
 * <pre>
 *   rehearsal.store().preset(7, Change.grant("coins", 100, "gift"));
 *   rehearsal.join(0, "ann", 7);
 *   ...
 *   assertEquals(110, rehearsal.store().account(7).balance("coins"));
 * </pre>
 * Every account exists, and is empty at first. Not thread-safe.
 */
public final class RehearsalStore
{
    private final Map<Long, Account> accounts = new HashMap<>();
    private final Map<Long, List<Change>> ledgers = new HashMap<>();
    /** The fence of the last seat of each account. Only that seat may change documents. */
    private final Map<Long, Long> holders = new HashMap<>();

    /** The rehearsal of that seat, which is told of the changes that others make. */
    private final Map<Long, Rehearsal> watchers = new HashMap<>();

    /** Grants that nobody could refuse any more, and that their accounts cannot take yet. */
    private final List<Map.Entry<Long, Change>> debts = new ArrayList<>();
    /** The keys of shared owners, whose ids follow those of accounts. */
    private final List<String> sharedKeys = new ArrayList<>();
    private long lastVersion;

    /** Creates a store whose accounts are empty. */
    public RehearsalStore()
    {
    }

    /** Returns the present balances of an account, and its documents of all collections. */
    public Account account(final long accountId)
    {
        return accounts.getOrDefault(accountId, new Account(accountId));
    }

    /** Returns the present balances and documents of a shared owner. Their id means nothing. */
    public Account owner(final SharedOwner owner)
    {
        return account(idOf(owner.toString()));
    }

    long idOf(final String sharedKey)
    {
        if (!sharedKeys.contains(sharedKey))
        {
            sharedKeys.add(sharedKey);
        }
        return Change.AMOUNT_MAX + 1 + sharedKeys.indexOf(sharedKey);
    }

    String keyOf(final long sharedId)
    {
        return sharedKeys.get((int)(sharedId - Change.AMOUNT_MAX - 1));
    }

    /** Returns the accounts that a write, a preset or a call has met. */
    List<Long> accountIds()
    {
        return accounts.keySet().stream().filter((it) -> it > 0 && it <= Change.AMOUNT_MAX).sorted().toList();
    }

    /** Returns the stored changes of an account's balances, the oldest first. */
    public List<Change> ledger(final long accountId)
    {
        return List.copyOf(ledgers.getOrDefault(accountId, List.of()));
    }

    /**
     * Changes an account, as an earlier game, its player or an operator would. Every collection may be written.
     * A game in which the account has a seat gets {@link Game#balanceChanged} and {@link Game#documentChanged} at its
     * next tick.
     *
     * @throws IllegalArgumentException when the changes are refused; the message names the cause.
     */
    public void preset(final long accountId, final Change... changes)
    {
        final GameWrite write = new GameWrite(0, accountId, List.of(changes));
        final Cause cause = accountId > 0 && write.isWellFormed() ?
            apply(write, fenceOf(accountId), null).cause() : Cause.WRITE_MALFORMED;
        if (cause != Cause.NONE)
        {
            throw new IllegalArgumentException("the preset of account " + accountId + " is refused with " + cause);
        }
    }

    /** Gives the documents of an account to a new seat, and returns what a game of that type may read. */
    Account load(final long accountId, final GameType type)
    {
        holders.merge(accountId, 1L, Long::sum);
        final Account account = account(accountId);
        return new Account(accountId, account.balances(), account.documents().stream()
            .filter((document) -> document.collection().equals(DocumentCollection.RATINGS) ||
                type.collections().stream().anyMatch((it) -> it.name().equals(document.collection())))
            .toList());
    }

    /** Returns the fence of the last seat that has loaded an account. */
    long fenceOf(final long accountId)
    {
        return holders.getOrDefault(accountId, 0L);
    }

    /** Applies all changes of a seat's write or none. @param writer null for a preset. */
    WriteOutcome apply(final GameWrite write, final long fence, final Rehearsal writer)
    {
        final Change last = write.changes().get(write.changes().size() - 1);
        final WriteOutcome outcome =
            GameTrade.is(last) ? trade(write, GameTrade.of(last), writer) : applyOwn(write, fence, writer);
        payDebts();
        return outcome;
    }

    private WriteOutcome trade(final GameWrite write, final GameTrade trade, final Rehearsal writer)
    {
        final List<Change> spends = write.changes().subList(0, write.changes().size() - 1);
        final String reason =
            spends.get(0).contents().getStringWithoutLengthUtf8(0, spends.get(0).contents().capacity());
        final WriteOutcome outcome = applyOwn(new GameWrite(write.number(), write.accountId(), spends), 0, writer);
        if (outcome.isStored())
        {
            final Map<String, Long> wanted = new TreeMap<>(trade.wanted());
            final List<Change> given =
                spends.stream().map((it) -> Change.grant(it.name(), -it.delta(), reason)).toList();
            final List<Change> both = new ArrayList<>();
            wanted.forEach((asset, amount) -> both.add(Change.spend(asset, amount, reason)));
            both.addAll(given);
            pay(write.accountId(), change(trade.account(), both) != Cause.NONE ? given :
                wanted.keySet().stream().map((asset) -> Change.grant(asset, wanted.get(asset), reason)).toList());
        }
        return outcome;
    }

    /** Applies the changes of a call. Returns NONE, or the code of the refusal. */
    String commit(final long accountId, final List<Change> changes)
    {
        final Rehearsal game = watchers.get(accountId);
        final boolean isOfSeat = game != null && CallRules.changesLoaded(changes.stream().map(Change::collection),
            heldBy(game.runner().setup().type()));
        if (isOfSeat && game.isPlaying(accountId))
        {
            return "DOCUMENT_IN_PLAY";
        }
        final Cause cause = change(accountId, changes);
        if (isOfSeat && cause == Cause.NONE)
        {
            // A late save of the last seat would replace the newer documents.
            holders.merge(accountId, 1L, Long::sum);
        }
        payDebts();
        return cause.name();
    }

    private static Stream<String> heldBy(final GameType type)
    {
        return type.collections().stream().map(DocumentCollection::name)
            .filter((it) -> !type.readOnlyCollections().contains(it));
    }

    /** Applies each grant now, or as soon as the account can take it. */
    void pay(final long accountId, final List<Change> grants)
    {
        grants.forEach((it) -> debts.add(Map.entry(accountId, it)));
        payDebts();
    }

    private void payDebts()
    {
        debts.removeIf((it) -> change(it.getKey(), List.of(it.getValue())) == Cause.NONE);
    }

    boolean canTake(final long accountId, final Map<String, Long> amounts)
    {
        return AccountLimits.canTake(account(accountId).balances(), freeBalancesOf(account(accountId)), amounts);
    }

    private Cause change(final long accountId, final List<Change> changes)
    {
        return applyOwn(new GameWrite(0, accountId, changes), fenceOf(accountId), null).cause();
    }

    private WriteOutcome applyOwn(final GameWrite write, final long fence, final Rehearsal writer)
    {
        final long id = write.accountId();
        final List<Change> changes = write.changes();
        final Account before = account(id);
        final Map<String, Long> balances = new HashMap<>(before.balances());
        final List<Document> documents = new ArrayList<>(before.documents());
        Cause cause = fence != fenceOf(id) && changes.stream().anyMatch(Change::isOfDocument) ?
            Cause.SEAT_FENCED : Cause.NONE;
        for (int i = 0; i < changes.size() && cause == Cause.NONE; i++)
        {
            final Change change = changes.get(i);
            cause = change.isOfDocument() ? changeDocument(documents, change) : changeBalance(balances, change);
        }
        final Account after = new Account(id, balances, documents);
        cause = cause == Cause.NONE && isOverfull(after) ? Cause.OWNER_FULL : cause;

        final List<Change> entries = changes.stream().filter((change) -> !change.isOfDocument()).toList();
        long version = 0;
        if (cause == Cause.NONE)
        {
            version = changes.stream().anyMatch((it) -> it.kind() == Change.Kind.STORE && !it.isCondition()) ?
                ++lastVersion : 0;
            accounts.put(id, after);
            ledgers.computeIfAbsent(id, (key) -> new ArrayList<>()).addAll(entries);
            announce(before, entries, writer);
        }
        final Map<String, Long> named = new HashMap<>();
        entries.forEach((entry) -> named.put(entry.name(), account(id).balance(entry.name())));
        return new WriteOutcome(write.number(), id, cause, version, named);
    }

    void watch(final long accountId, final Rehearsal watcher)
    {
        watchers.put(accountId, watcher);
    }

    private void announce(final Account before, final List<Change> entries, final Rehearsal writer)
    {
        final Rehearsal watcher = watchers.get(before.id());
        if (watcher != null && watcher != writer)
        {
            final Map<String, Long> balances = new HashMap<>(before.balances());
            entries.forEach((it) -> watcher.queueChange(before.id(), new BalanceChange(
                it.name(), it.delta(), balances.merge(it.name(), it.delta(), Long::sum),
                it.contents().getStringWithoutLengthUtf8(0, it.contents().capacity()))));
            DocumentChanges.between(before, account(before.id()))
                .forEach((it) -> watcher.queueDocument(before.id(), it));
        }
    }

    private Cause changeDocument(final List<Document> documents, final Change change)
    {
        final Document old = documents.stream()
            .filter((it) -> it.collection().equals(change.collection()) && it.name().equals(change.name()))
            .findFirst().orElse(null);
        final long version = old == null ? Change.ABSENT : old.version();
        if (change.expectedVersion() != Change.ANY_VERSION && change.expectedVersion() != version)
        {
            return Cause.VERSION_CONFLICT;
        }
        if (change.isCondition())
        {
            return Cause.NONE;
        }
        documents.remove(old);
        if (change.kind() == Change.Kind.STORE)
        {
            documents.add(new Document(change.collection(), change.name(), lastVersion + 1, change.contents()));
        }
        return Cause.NONE;
    }

    private static Cause changeBalance(final Map<String, Long> balances, final Change change)
    {
        final long before = balances.getOrDefault(change.name(), 0L);
        balances.put(change.name(), before + change.delta());
        return Cause.valueOf(AccountLimits.refusalOf(before, change.delta()));
    }

    private static boolean isOverfull(final Account account)
    {
        final LongSummaryStatistics counted = account.documents().stream()
            .filter((it) -> !it.collection().equals(DocumentCollection.RATINGS))
            .mapToLong((it) -> it.contents().capacity()).summaryStatistics();
        return AccountLimits.isOverfull(counted.getCount(), counted.getSum(), freeBalancesOf(account));
    }

    private static int freeBalancesOf(final Account account)
    {
        return StoreLimits.ACCOUNT_BALANCES_MAX - account.balances().size();
    }

    /** Returns a store with the same contents, which continues independently. */
    RehearsalStore copy()
    {
        final RehearsalStore copy = new RehearsalStore();
        copy.accounts.putAll(accounts);
        ledgers.forEach((id, entries) -> copy.ledgers.put(id, new ArrayList<>(entries)));
        copy.holders.putAll(holders);
        copy.debts.addAll(debts);
        copy.sharedKeys.addAll(sharedKeys);
        copy.lastVersion = lastVersion;
        return copy;
    }
}
