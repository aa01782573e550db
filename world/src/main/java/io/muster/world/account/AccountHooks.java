package io.muster.world.account;

import io.muster.codecs.RefusalCode;
import io.muster.world.link.CheckedText;

import java.util.concurrent.CompletableFuture;

/** The part of a studio's services in the life of accounts. Any thread may call the methods, and none blocks. */
public interface AccountHooks
{
    /** Has no services. */
    AccountHooks NONE = new AccountHooks()
    {
    };

    /** True if {@link #checkName} must precede a name that a player has chosen. */
    default boolean checksNames()
    {
        return false;
    }

    /** @param accountId 0 for an account that does not exist yet. The future never fails. */
    default CompletableFuture<CheckedText> checkName(final long accountId, final String name)
    {
        return CompletableFuture.completedFuture(new CheckedText(RefusalCode.NONE, name));
    }

    /** Precedes the reply to a login. The future never fails, and completes soon. */
    default CompletableFuture<?> onAuthenticated(final long accountId)
    {
        return CompletableFuture.completedFuture(null);
    }

    /** Precedes the erasure of an account in the store. The future fails if this must be repeated. */
    default CompletableFuture<Void> settle(final long accountId)
    {
        return CompletableFuture.completedFuture(null);
    }
}
