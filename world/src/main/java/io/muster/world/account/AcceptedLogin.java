package io.muster.world.account;

import io.muster.world.link.Caller;

/** The result of a login whose credential is valid. */
record AcceptedLogin(AccountRow account, byte[] token, long tokenExpiresMs, boolean isCreated)
{
    /** A restarted session node uses its connection ids again, so an old login is not taken for a repeat. */
    private static final long REPEAT_MS = 60_000;

    /** The login that has created an account reports that, and so do its repeats. */
    static AcceptedLogin of(
        final AccountRow account, final Caller call, final byte[] token, final long expiresMs, final long nowMs)
    {
        return new AcceptedLogin(account, token, expiresMs,
            account.createdCall() == Digests.of(call) && nowMs - account.createdMs() < REPEAT_MS);
    }
}
