package io.muster.world.debt;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.WriteResult;
import io.muster.codecs.match.TextHash;
import io.muster.codecs.world.Owners;
import io.muster.codecs.world.StoreLimits;
import io.muster.codecs.world.Writers;
import io.muster.world.link.ReadRefusal;
import io.muster.world.profile.Profiles;
import io.muster.world.store.ListEntry;
import io.muster.world.store.ListKey;
import io.muster.world.store.ListPage;
import io.muster.world.store.ListRange;
import io.muster.world.store.NewEntry;
import io.muster.world.store.RepeatedWrites;
import io.muster.world.store.Retention;
import io.muster.world.store.Store;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Grants assets that nobody can refuse any more, such as a reward. A grant that the store refuses is parked in one
 * list, and is paid as soon as the account can take it and has no ban. A paid entry of the list is empty, and the
 * list's read mark is just before the oldest open entry.
 * <p>
 * All attempts of a grant have the same writer, and the store remembers the outcome of the last number. The next number
 * is used only after a refusal. So at most one attempt is stored, even if two nodes pay at once or a node crashes.
 */
public final class Debts
{
    private static final ListKey LIST = new ListKey(Owners.ofService("debts"), "debts");
    private static final Retention RETENTION = new Retention(Integer.MAX_VALUE, Retention.FOR_EVER);
    /** The pause after a round. It grows with the entries of the round, so that many debts do not load the store. */
    private static final long PAUSE_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long PAUSE_PER_DEBT_NS = TimeUnit.MILLISECONDS.toNanos(10);

    private final Store store;
    private final RepeatedWrites writes;
    private final Profiles profiles;
    private final Consumer<String> warnings;

    private CompletableFuture<Integer> round = CompletableFuture.completedFuture(0);
    private long dueNs;
    private int openCount;

    public Debts(final Store store, final Profiles profiles, final Consumer<String> warnings)
    {
        this.store = store;
        writes = new RepeatedWrites(store);
        this.profiles = profiles;
        this.warnings = warnings;
    }

    /**
     * Grants assets once, or parks them. A deleted account gets nothing. The future fails if the call must be repeated.
     *
     * @param writer equal in all repeats, and without other writes to the account.
     */
    public CompletableFuture<Void> pay(
        final long accountId, final long writer, final Map<String, Long> amounts, final String reason)
    {
        return pay(new Debt(accountId, writer, 1, new TreeMap<>(amounts), reason, "", null));
    }

    /** Like {@link #pay}, for assets in escrow. @param callId for the ledger, or 0. */
    public CompletableFuture<Void> release(
        final long accountId,
        final long writer,
        final Map<String, Long> amounts,
        final String reason,
        final long callId)
    {
        return pay(new Debt(accountId, writer, 1, new TreeMap<>(amounts), reason, "", callId));
    }

    private CompletableFuture<Void> pay(final Debt debt)
    {
        return writes.write(debt.toWrite()).thenCompose((code) ->
            isSettled(code) ? CompletableFuture.completedFuture(null) :
            isAtLimit(code) && debt.amounts().size() > 1 ? payEach(debt) : park(debt.with(1, code.name())));
    }

    /** A write diverges if masters that were restored order it again with other amounts. The first write stays. */
    private static boolean isSettled(final RefusalCode code)
    {
        return code == RefusalCode.NONE || code == RefusalCode.OWNER_DELETED || code == RefusalCode.WRITE_DIVERGED;
    }

    private static boolean isAtLimit(final RefusalCode code)
    {
        return code == RefusalCode.OWNER_FULL || code == RefusalCode.BALANCE_TOO_HIGH;
    }

    /** Splits a refused grant, so that an asset which does not fit holds back no other asset. */
    private CompletableFuture<Void> payEach(final Debt debt)
    {
        return CompletableFuture.allOf(debt.amounts().entrySet().stream().map((it) ->
            pay(new Debt(debt.accountId(), Writers.ofWorld(TextHash.of(debt.writer() + " " + it.getKey())), 1,
                new TreeMap<>(Map.ofEntries(it)), debt.reason(), "", debt.callId())))
                    .toArray(CompletableFuture<?>[]::new));
    }

    private CompletableFuture<Void> park(final Debt debt)
    {
        final NewEntry entry = new NewEntry(TextHash.mix(debt.writer()) + debt.accountId(), debt.toBytes());
        return store.append(LIST, RETENTION, List.of(entry)).thenAccept((outcome) ->
        {
            require(outcome.code());
            if (outcome.isChanged())
            {
                warnings.accept("account " + debt.accountId() + " cannot take " + debt.amounts() + " (" +
                    debt.reason() + ") because of " + debt.cause() + "; the grant is parked, see ./muster store owed");
            }
        });
    }

    /** Starts a round when it is due. Only the agent calls this method. @return the open debts of the last round. */
    public int poll(final long nowNs)
    {
        if (round != null && round.isDone())
        {
            openCount = round.isCompletedExceptionally() ? openCount : round.join();
            dueNs = nowNs + PAUSE_NS + openCount * PAUSE_PER_DEBT_NS;
            round = null;
        }
        else if (round == null && nowNs - dueNs >= 0)
        {
            round = retryAll();
        }

        return openCount;
    }

    /** Tries to pay each open debt. @return the number of debts that stay open. */
    public CompletableFuture<Integer> retryAll()
    {
        return page(ListRange.NONE).thenCompose((head) ->
            head.seen() == head.last() ? CompletableFuture.completedFuture(0) : retryAfter(head.seen(), 0));
    }

    private CompletableFuture<Integer> retryAfter(final long after, final int openBefore)
    {
        return page(ListRange.after(after, ListRange.ENTRIES_MAX)).thenCompose((page) ->
        {
            final CompletableFuture<Set<Long>> banned = profiles.bannedAmong(page.entries().stream()
                .filter((it) -> it.contents().length > 0).map((it) -> Debt.of(it).accountId()).distinct().toList());
            final List<CompletableFuture<Boolean>> paid =
                page.entries().stream().map((it) -> retry(it, banned)).toList();
            return CompletableFuture.allOf(paid.toArray(CompletableFuture<?>[]::new)).thenCompose((ignored) ->
            {
                final long leading = paid.stream().takeWhile(CompletableFuture::join).count();
                if (openBefore == 0 && leading > 0)
                {
                    store.markSeen(LIST, after + leading);
                }

                final int open = openBefore + (int)paid.stream().filter((it) -> !it.join()).count();
                return paid.size() < ListRange.ENTRIES_MAX ?
                    CompletableFuture.completedFuture(open) : retryAfter(after + paid.size(), open);
            });
        });
    }

    /** @return true if the entry is paid. The future never fails. */
    private CompletableFuture<Boolean> retry(final ListEntry entry, final CompletableFuture<Set<Long>> banned)
    {
        return entry.contents().length == 0 ? CompletableFuture.completedFuture(true) :
            banned.thenCompose((ids) -> ids.contains(Debt.of(entry).accountId()) ?
                CompletableFuture.completedFuture(false) : attempt(entry.number(), Debt.of(entry)))
                .exceptionally((it) -> false);
    }

    /** The store forgets the outcome of a number when a later number is used, which only a refusal allows. */
    private CompletableFuture<Boolean> attempt(final long number, final Debt debt)
    {
        return store.write(debt.toWrite()).thenCompose((outcome) ->
        {
            if (outcome.version() == StoreLimits.VERSION_FORGOTTEN)
            {
                return attemptAgain(number, debt);
            }
            if (!isAtLimit(outcome.code()))
            {
                return isSettled(outcome.code()) ? close(number) : CompletableFuture.completedFuture(false);
            }

            return debt.amounts().size() > 1 ? payEach(debt).thenCompose((ignored) -> close(number)) :
                store.read(debt.accountId(), 0, Set.of(), debt.amounts().keySet()).thenCompose((account) ->
                    debt.fits(account) ? attemptAgain(number, debt) : CompletableFuture.completedFuture(false));
        });
    }

    /** The list gets the next number first, so that a repeat finds the outcome of that write. */
    private CompletableFuture<Boolean> attemptAgain(final long number, final Debt debt)
    {
        final Debt next = debt.with(debt.attempt() + 1, debt.cause());
        return replace(number, next.toBytes()).thenCompose((ignored) -> store.write(next.toWrite()))
            .thenCompose((outcome) ->
                outcome.result() == WriteResult.STORED ? close(number) : CompletableFuture.completedFuture(false));
    }

    private CompletableFuture<Boolean> close(final long number)
    {
        return replace(number, new byte[0]).thenApply((ignored) -> true);
    }

    private CompletableFuture<Void> replace(final long number, final byte[] contents)
    {
        return store.replace(LIST, number, contents).thenAccept((outcome) -> require(outcome.code()));
    }

    /**
     * Returns the open debts above a number, the oldest first, as the admin API lists them.
     *
     * @param accountId the only account to list, or 0 for all.
     */
    public CompletableFuture<ObjectNode> list(final long accountId, final long after, final int debtsMax)
    {
        final ObjectNode result = JsonNodeFactory.instance.objectNode();
        result.putArray("items");
        return page(ListRange.NONE)
            .thenCompose((head) -> fill(result, accountId, Math.max(after, head.seen()), debtsMax));
    }

    private CompletableFuture<ObjectNode> fill(
        final ObjectNode result, final long accountId, final long after, final int debtsMax)
    {
        return page(ListRange.after(after, ListRange.ENTRIES_MAX)).thenCompose((page) ->
        {
            final ArrayNode items = result.withArray("items");
            for (final ListEntry entry : page.entries())
            {
                if (entry.contents().length > 0 && (accountId == 0 || Debt.of(entry).accountId() == accountId))
                {
                    if (items.size() == debtsMax)
                    {
                        return CompletableFuture.completedFuture(result.put("next", Long.toString(entry.number() - 1)));
                    }
                    items.addObject().put("id", entry.number()).put("sinceMs", entry.timeMs())
                        .setAll(Debt.of(entry).toJson());
                }
            }

            return page.entries().size() < ListRange.ENTRIES_MAX ? CompletableFuture.completedFuture(result) :
                fill(result, accountId, after + ListRange.ENTRIES_MAX, debtsMax);
        });
    }

    private CompletableFuture<ListPage> page(final ListRange range)
    {
        return store.page(LIST, range).thenApply((page) ->
        {
            require(page.code());
            return page;
        });
    }

    /** Any failure counts as an outage, because the caller must not go on without the debt. */
    private static void require(final RefusalCode code)
    {
        if (code != RefusalCode.NONE)
        {
            throw new ReadRefusal(RefusalCode.STORE_AWAY);
        }
    }
}
