package io.muster.world.account;

import io.muster.codecs.AccountRevokedDecoder;
import io.muster.codecs.AuthenticateDecoder;
import io.muster.codecs.CheckNameDecoder;
import io.muster.codecs.UserRenamedDecoder;
import io.muster.world.link.Caller;
import io.muster.world.profile.Profiles;
import org.agrona.DirectBuffer;

import java.util.concurrent.CompletableFuture;

/** The messages of accounts, as the agent's thread passes them on. They are well formed. */
public interface AccountMessages
{
    /** Drops every message. A simulation uses it, since it has no database of accounts. */
    AccountMessages NONE = new AccountMessages()
    {
    };

    default void on(final AuthenticateDecoder packet)
    {
    }

    default void on(final CheckNameDecoder packet)
    {
    }

    default void on(final AccountRevokedDecoder event)
    {
    }

    /** The master has accepted the databases of this incarnation. */
    default void onAccepted()
    {
    }

    /** Sends the master the ban of an account, if it has a ban. The future fails if this must be repeated. */
    default CompletableFuture<Void> restateBan(final long accountId)
    {
        return CompletableFuture.completedFuture(null);
    }

    default void on(final UserRenamedDecoder event)
    {
    }

    /** Returns the public profiles of these accounts. */
    default Profiles profiles()
    {
        return Profiles.NONE;
    }

    /** Handles a player's call about its account. @param call a whole message at offset 0. */
    default void onCall(final Caller caller, final DirectBuffer call)
    {
    }
}
