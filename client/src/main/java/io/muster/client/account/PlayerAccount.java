package io.muster.client.account;

import io.muster.client.call.CallRefusedException;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The account of a player. A login ends with the listener's {@code onWelcome} or {@code onClosed}, like that of a
 * visitor. The SDK then forgets the credential, and logs in again with a token if it was disconnected for long.
 * <p>
 * A future completes in {@code Client.poll}, so the polling thread must never wait for it. It fails with a {@link
 * CallRefusedException}. Calls are repeated across lost connections and world nodes.
 */
public interface PlayerAccount
{
    /**
     * Logs in to an account that exists.
     *
     * @throws IllegalStateException if the player is already logged in or logging in.
     */
    void login(Credential credential);

    /**
     * Logs in, and creates the account if the credential is unknown.
     *
     * @param name of a new account, or empty for a generated one. {@link Credential#name} has its own name.
     * @throws IllegalStateException if the player is already logged in or logging in.
     */
    void loginOrCreate(Credential credential, String name);

    /**
     * Logs in with the token of the last login, or of the identity with which the player was created.
     *
     * @return false, without a login, if there is no token.
     * @throws IllegalStateException if the player is already logged in or logging in.
     */
    boolean resume();

    /** Returns the permanent id; 0 for a visitor, and before the account is known. */
    long id();

    /** Returns the name of the account; empty while {@link #id} is 0. */
    String name();

    /** True if the last login has created the account. */
    boolean isCreated();

    /** Returns the refusal that has ended the last login, with the reason and the end of a ban. */
    Optional<CallRefusedException> refusal();

    CompletableFuture<AccountDescription> describe();

    /**
     * Shows a credential of the account again. The cluster refuses {@link #link}, {@link #unlink}, {@link #rename}
     * and {@link #delete} with CREDENTIAL_REQUIRED, unless this connection has shown one in the last five minutes.
     */
    default CompletableFuture<Void> confirm(final Credential credential)
    {
        throw new UnsupportedOperationException("confirm");
    }

    /** Mails a code to the address of the account, unless that address is verified. */
    default CompletableFuture<Void> sendVerification()
    {
        throw new UnsupportedOperationException("sendVerification");
    }

    /** Shows the code of that mail. The future fails with MAIL_CODE_WRONG if the code is wrong or has expired. */
    default CompletableFuture<Void> verifyEmail(final String code)
    {
        throw new UnsupportedOperationException("verifyEmail");
    }

    /** Asks whether the player has shown a code that was mailed to the present address. */
    default CompletableFuture<Boolean> isEmailVerified()
    {
        throw new UnsupportedOperationException("isEmailVerified");
    }

    /** Gives the account another name. The player stays logged in, and keeps its seat. */
    default CompletableFuture<AccountDescription> rename(final String name)
    {
        throw new UnsupportedOperationException("rename");
    }

    /** Adds a credential, for example an e-mail address to the account of a guest. */
    CompletableFuture<AccountDescription> link(Credential credential);

    /** Removes a credential other than the last one. @param credentialId from {@link #describe}. */
    CompletableFuture<AccountDescription> unlink(long credentialId);

    /** Replaces the password, and logs the account out everywhere. This player is closed too. */
    CompletableFuture<Void> changePassword(String oldPassword, String newPassword);

    /** Makes all tokens of the account invalid. This player is closed too. */
    CompletableFuture<Void> logOutEverywhere();

    /** Deletes the account with its documents, balances and ledger. This player is closed too. */
    CompletableFuture<Void> delete();
}
