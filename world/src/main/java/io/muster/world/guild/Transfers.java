package io.muster.world.guild;

import io.muster.codecs.RefusalCode;
import io.muster.codecs.WriteResult;
import io.muster.codecs.match.TextHash;
import io.muster.codecs.world.Owners;
import io.muster.codecs.world.StoreLimits;
import io.muster.codecs.world.Writers;
import io.muster.world.debt.Debts;
import io.muster.world.link.ReadRefusal;
import io.muster.world.store.Change;
import io.muster.world.store.RepeatedWrites;
import io.muster.world.store.SeatGuard;
import io.muster.world.store.Store;
import io.muster.world.store.Write;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * Moves assets between a guild and an account. A future fails if the transfer must be repeated. A transfer may be
 * repeated after any step, also on two nodes at once. So each transfer has a writer of its own, and the store gives
 * each repeated step its first outcome.
 * <p>
 * The store does not remember a write that the database has rejected, so a repeat could still apply that write. An
 * empty write with the same number cancels the step for all repeats, and only then may a debit be refunded.
 * Assets that are debited are never given up: the transfer is repeated until they are credited, refunded or parked.
 */
final class Transfers
{
    /** The code of a step whose number an empty write has taken. */
    private static final RefusalCode CANCELLED = RefusalCode.WRITE_DIVERGED;

    private final Store store;
    private final RepeatedWrites writes;
    private final Debts debts;
    private final Consumer<String> warnings;

    /**
     * @param id    equal in all repeats.
     * @param guard of the debit, or null.
     */
    record Transfer(long id, long from, long to, String asset, long amount, String reason, SeatGuard guard)
    {
        Transfer(
            final long id, final long from, final long to, final String asset, final long amount, final String reason)
        {
            this(id, from, to, asset, amount, reason, null);
        }

        private long writer()
        {
            return Writers.ofWorld(TextHash.of("guild transfer " + id));
        }

        private long accountId()
        {
            return Owners.isAccount(to) ? to : from;
        }
    }

    Transfers(final Store store, final Debts debts, final Consumer<String> warnings)
    {
        this.store = store;
        writes = new RepeatedWrites(store);
        this.debts = debts;
        this.warnings = warnings;
    }

    /**
     * Debits one owner and credits the other. An empty write to the receiver comes first, so that nothing is debited
     * for a receiver at which the credit could be neither stored nor cancelled.
     */
    CompletableFuture<RefusalCode> move(final Transfer transfer)
    {
        return writes.write(step(transfer, transfer.to, 1, 0))
            .thenCompose((probe) ->
            probe == RefusalCode.STORE_REJECTED ? cancelDebit(transfer) :
                addOrCancel(transfer, transfer.from, 1, -1))
            .thenCompose((debit) -> debit == RefusalCode.NONE ? credit(transfer) : done(debit))
            .thenApply((code) -> code == RefusalCode.STORE_REJECTED ? logRejected(transfer) :
            code == CANCELLED ? RefusalCode.STORE_REJECTED : code);
    }

    /** Cancels the debit for all repeats. If an earlier attempt has made the debit, this returns that outcome. */
    private CompletableFuture<RefusalCode> cancelDebit(final Transfer transfer)
    {
        return store.write(step(transfer, transfer.from, 1, 0)).thenCompose((outcome) -> switch (outcome.code())
        {
            case STORE_AWAY, STORE_REJECTED -> repeat();
            case WRITE_DIVERGED -> addOrCancel(transfer, transfer.from, 1, -1);
            default -> outcome.version() == StoreLimits.VERSION_FORGOTTEN ?
                done(RefusalCode.NONE) : done(RefusalCode.STORE_REJECTED);
        });
    }

    /**
     * The master has ordered the transfer before the end of its receiver, and an erased owner no longer knows whether
     * it was credited. So the assets end with the receiver, since a refund could double them.
     */
    private CompletableFuture<RefusalCode> credit(final Transfer transfer)
    {
        return addOrCancel(transfer, transfer.to, 2, 1).thenCompose((code) -> switch (code)
        {
            case NONE, OWNER_DELETED -> done(RefusalCode.NONE);
            case STORE_REJECTED -> repeat();
            default -> refund(transfer, code);
        });
    }

    /** Assets that neither side can take are parked for the account, since the guild may end before it has room. */
    private CompletableFuture<RefusalCode> refund(final Transfer transfer, final RefusalCode cause)
    {
        return store.write(step(transfer, transfer.from, 2, 1)).thenCompose((outcome) -> switch (outcome.code())
        {
            case NONE, OWNER_DELETED -> done(cause);
            case STORE_AWAY, STORE_REJECTED -> repeat();
            default -> pay(transfer, transfer.accountId(), Writers.ofWorld(TextHash.of("guild refund " + transfer.id)))
                .thenApply((ignored) -> transfer.accountId() == transfer.to ? RefusalCode.NONE : cause);
        });
    }

    private CompletableFuture<RefusalCode> addOrCancel(
        final Transfer transfer, final long owner, final long number, final int sign)
    {
        return store.write(step(transfer, owner, number, sign)).thenCompose((outcome) -> switch (outcome.code())
        {
            case STORE_AWAY -> repeat();
            case SAVE_PENDING -> outcome.result() == WriteResult.UNKNOWN ? repeat() : done(outcome.code());
            case STORE_REJECTED -> cancel(step(transfer, owner, number, 0));
            default -> done(outcome.code());
        });
    }

    /** The empty write diverges if another node has stored the step meanwhile. A repeat then reads that outcome. */
    private CompletableFuture<RefusalCode> cancel(final Write empty)
    {
        return writes.write(empty).thenCompose((code) ->
            code == RefusalCode.WRITE_DIVERGED ? repeat() : done(code == RefusalCode.NONE ? CANCELLED : code));
    }

    /**
     * Moves a whole balance of a guild that has ended. No transfer can follow the end, so the receiver is credited
     * first, and a repeat finds each balance that is not debited yet.
     */
    CompletableFuture<RefusalCode> payOut(final Transfer transfer)
    {
        return pay(transfer, transfer.to, transfer.writer())
            .thenCompose((ignored) -> writes.write(step(transfer, transfer.from, 1, -1)));
    }

    /** Returns a deposit from a guild that has ended. The debit comes first, since the guild may have less. */
    CompletableFuture<Void> giveBack(final Transfer transfer)
    {
        return writes.write(step(transfer, transfer.from, 1, -1))
            .thenCompose((code) -> code == RefusalCode.STORE_REJECTED ? repeat() : done(code))
            .thenCompose((code) -> code != RefusalCode.NONE ? CompletableFuture.completedFuture(null) :
                pay(transfer, transfer.to, transfer.writer()));
    }

    /** @param sign of the amount; 0 for an empty write. */
    private Write step(final Transfer transfer, final long owner, final long number, final int sign)
    {
        final Change change = Change.move(transfer.asset, sign * transfer.amount, transfer.reason);
        return new Write(owner, transfer.writer(), number, 0, 0, false, sign == 0 ? List.of() : List.of(change),
            sign < 0 ? transfer.guard : null);
    }

    private CompletableFuture<Void> pay(final Transfer transfer, final long accountId, final long writer)
    {
        return debts.release(accountId, writer, Map.of(transfer.asset, transfer.amount), transfer.reason, 0);
    }

    private RefusalCode logRejected(final Transfer transfer)
    {
        warnings.accept("the database rejects the transfer of " + transfer.asset + "=" + transfer.amount +
            " of account " + transfer.accountId() + " (" + transfer.reason + ")");
        return RefusalCode.STORE_REJECTED;
    }

    private static CompletableFuture<RefusalCode> done(final RefusalCode code)
    {
        return CompletableFuture.completedFuture(code);
    }

    private static CompletableFuture<RefusalCode> repeat()
    {
        return CompletableFuture.failedFuture(new ReadRefusal(RefusalCode.STORE_AWAY));
    }
}
