package io.muster.world.account;

import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Work on the rows of accounts, and its result, which counts only after the commit. The work may run several times. */
final class AccountTransaction<T>
{
    final CompletableFuture<T> future = new CompletableFuture<>();

    private final Function<AccountRows, T> work;

    private T result;
    private AccountRefusal refusal;

    AccountTransaction(final Function<AccountRows, T> work)
    {
        this.work = work;
    }

    void run(final AccountRows rows)
    {
        result = work.apply(rows);
    }

    /** Runs the work as a part of a group. @return false if it is refused, so that its changes must be undone. */
    boolean runInGroup(final AccountRows rows)
    {
        refusal = null;
        try
        {
            run(rows);
        }
        catch (final AccountRefusal ex)
        {
            refusal = ex;
        }
        return refusal == null;
    }

    void complete()
    {
        if (refusal == null)
        {
            future.complete(result);
        }
        else
        {
            fail(refusal);
        }
    }

    void fail(final RuntimeException error)
    {
        future.completeExceptionally(error);
    }
}
