package io.muster.world.account;

import io.muster.codecs.RefusalCode;
import io.muster.codecs.world.NameKey;

/**
 * A row of the table of accounts.
 *
 * @param password    the hash in PHC format, or empty. All credentials of an account share one password.
 * @param logins      the number of tokens that the account has got.
 * @param createdCall the digest of the login that has created the account.
 * @param lastCall    the digest of the last call that has linked, renamed or raised the key epoch.
 * @param banUntilMs  0 without a ban, {@link #FOREVER} for a ban without an end.
 */
record AccountRow(
    long id,
    String name,
    NameKey nameKey,
    String password,
    int keyEpoch,
    long logins,
    long createdMs,
    long lastLoginMs,
    long createdCall,
    long lastCall,
    long banUntilMs,
    String banReason,
    boolean isDeleted)
{
    static final long FOREVER = Long.MAX_VALUE;

    boolean hasPassword()
    {
        return !password.isEmpty();
    }

    boolean isBanned(final long nowMs)
    {
        return nowMs < banUntilMs;
    }

    /** Returns the end of the ban as players and operators see it: 0 for none. */
    long banEndMs()
    {
        return banUntilMs == FOREVER ? 0 : banUntilMs;
    }

    AccountRow requirePresent()
    {
        AccountRefusal.require(!isDeleted, RefusalCode.OWNER_DELETED);
        return this;
    }

    AccountRow requireActive(final long nowMs)
    {
        if (requirePresent().isBanned(nowMs))
        {
            throw new AccountRefusal(RefusalCode.ACCOUNT_BANNED, banEndMs(), banReason);
        }
        return this;
    }

    /** Checks that the password is still the one that an earlier step of the request has read. */
    AccountRow requirePasswordOf(final AccountRow earlier)
    {
        if (id != earlier.id || !password.equals(earlier.password))
        {
            throw AccountRefusal.overtaken();
        }
        return this;
    }

    @Override
    public String toString()
    {
        return "account " + id;
    }
}
