package io.muster.game.store;

import io.muster.codecs.RefusalCode;
import io.muster.game.Account;
import io.muster.game.BalanceChange;
import io.muster.game.DocumentChange;
import io.muster.game.WriteOutcome;

import java.util.List;

/** The end of a load or a write, a step in a ledger, or changed documents, from the spool's thread to an instance. */
public final class StoreReply
{
    final Holding holding;
    final RefusalCode code;
    /** The result of a load with the code NONE; otherwise null. */
    final Account account;
    /** The result of a write; null for a load. */
    final WriteOutcome outcome;

    private long entry = Holding.UNWATCHED;
    private BalanceChange change;
    private List<DocumentChange> documents = List.of();

    StoreReply(final Holding holding, final RefusalCode code, final Account account, final WriteOutcome outcome)
    {
        this.holding = holding;
        this.code = code;
        this.account = account;
        this.outcome = outcome;
    }

    /** Adds the entry of the ledger that the seat has reached, before the reply is sent. */
    StoreReply at(final long newEntry, final BalanceChange newChange)
    {
        entry = newEntry;
        change = newChange;
        return this;
    }

    /** Adds the changes of read-only documents, before the reply is sent. */
    StoreReply with(final List<DocumentChange> changes)
    {
        documents = changes;
        return this;
    }

    /** Returns the changes of read-only documents that one read has found. */
    public List<DocumentChange> documents()
    {
        return documents;
    }

    /** True for the end of a load, which calls the game. */
    public boolean isLoad()
    {
        return account != null || outcome == null && code != RefusalCode.NONE;
    }

    /** True for the end of a load without an account. */
    public boolean isFailedLoad()
    {
        return isLoad() && account == null;
    }

    /** True if the reply is about the account of an offer, and about no earlier seat of that account. */
    public boolean isFor(final SeatOffer offer)
    {
        return holding.fence == offer.fence() && holding.owner == offer.player().accountId();
    }

    public long entry()
    {
        return entry;
    }

    /** Returns the change from outside at {@link #entry}, or null. */
    public BalanceChange change()
    {
        return change;
    }

    /** Returns the fence of the seat. */
    public long fence()
    {
        return holding.fence;
    }

    public long instanceId()
    {
        return holding.instanceId;
    }
}
