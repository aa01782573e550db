package io.muster.client.profile;

/**
 * The part of an account that everybody may see.
 *
 * @param createdMs the epoch time at which the account was created.
 */
public record PublicProfile(long accountId, String name, long createdMs)
{
}
