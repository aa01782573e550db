package io.muster.world.account;

import io.muster.codecs.RefusalCode;

import java.util.List;

/** Keeps the credentials of a deleted account out of use until its ban or mute ends, so a deletion lifts neither. */
final class HeldCredentials
{
    private HeldCredentials()
    {
    }

    /** Holds the credentials of a locked account if it has a sanction, and removes the holds that have ended. */
    static void hold(final AccountRows rows, final long accountId, final long untilMs, final long nowMs)
    {
        rows.hold(accountId, untilMs <= nowMs ? List.of() :
            rows.credentialRows(accountId).stream().map((it) -> it.key().digest()).toList(), untilMs, nowMs);
    }

    /** Refuses a held credential with ACCOUNT_BANNED. */
    static void requireFree(final AccountRows rows, final CredentialKey key, final long nowMs)
    {
        final long untilMs = rows.heldUntilMs(key.digest());
        if (untilMs > nowMs)
        {
            throw new AccountRefusal(RefusalCode.ACCOUNT_BANNED, untilMs == AccountRow.FOREVER ? 0 : untilMs,
                "the credential belongs to an account that was deleted during a ban or mute");
        }
    }
}
