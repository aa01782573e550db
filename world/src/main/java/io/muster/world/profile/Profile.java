package io.muster.world.profile;

/**
 * The part of an account that everybody may see.
 *
 * @param createdMs epoch time.
 * @param isBanned  hides the scores and documents of the account. No reply contains this flag.
 */
public record Profile(long accountId, String name, long createdMs, boolean isBanned)
{
    /** Creates the profile of an account without a ban. */
    public Profile(final long accountId, final String name, final long createdMs)
    {
        this(accountId, name, createdMs, false);
    }
}
