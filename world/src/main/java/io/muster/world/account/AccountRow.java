package io.muster.world.account;

import io.muster.codecs.RefusalCode;
import io.muster.codecs.world.NameKey;

import java.sql.ResultSet;
import java.sql.SQLException;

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

    static AccountRow of(final ResultSet row) throws SQLException
    {
        return new AccountRow(row.getLong("id"), row.getString("name"),
            new NameKey(row.getLong("name_high"), row.getLong("name_low")), row.getString("password"),
            row.getInt("key_epoch"), row.getLong("logins"), row.getLong("created_ms"), row.getLong("last_login_ms"),
            row.getLong("created_call"), row.getLong("last_call"), row.getLong("ban_until_ms"),
            row.getString("ban_reason"), row.getLong("deleted_ms") != 0);
    }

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
