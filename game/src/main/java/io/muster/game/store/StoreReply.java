package io.muster.game.store;

import io.muster.codecs.RefusalCode;
import io.muster.game.Account;
import io.muster.game.WriteOutcome;

/** The end of a load or a write, on its way from the spool's thread to an instance. */
public final class StoreReply
{
    final Holding holding;
    final RefusalCode code;
    /** The result of a load with the code NONE; otherwise null. */
    final Account account;
    /** The result of a write; null for a load. */
    final WriteOutcome outcome;

    StoreReply(final Holding holding, final RefusalCode code, final Account account, final WriteOutcome outcome)
    {
        this.holding = holding;
        this.code = code;
        this.account = account;
        this.outcome = outcome;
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
