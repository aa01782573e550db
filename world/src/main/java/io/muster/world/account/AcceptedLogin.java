package io.muster.world.account;

import io.muster.world.link.Caller;

/**
 * The result of a login whose credential is valid.
 *
 * @param credentialId that has logged in, or to which the token was issued.
 * @param isStale      true if the credential is too old for a change of the account.
 */
record AcceptedLogin(
    AccountRow account, long credentialId, byte[] token, long tokenExpiresMs, boolean isCreated, boolean isStale)
{
    /** A restarted session node uses its connection ids again, so an old login is not taken for a repeat. */
    private static final long REPEAT_MS = 60_000;

    /** The login that has created an account reports that, and so do its repeats. */
    static AcceptedLogin of(
        final AccountRows.LinkedAccount linked,
        final Caller call,
        final byte[] token,
        final long expiresMs,
        final long nowMs)
    {
        final AccountRow account = linked.account();

        return new AcceptedLogin(account, linked.credentialId(), token, expiresMs,
            account.createdCall() == Digests.of(call) && nowMs - account.createdMs() < REPEAT_MS, false);
    }

    AcceptedLogin asStale()
    {
        return new AcceptedLogin(account, credentialId, token, tokenExpiresMs, isCreated, true);
    }
}
