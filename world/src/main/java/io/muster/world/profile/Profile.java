package io.muster.world.profile;

/**
 * The part of an account that everybody may see. It does not show a ban.
 *
 * @param createdMs epoch time.
 */
public record Profile(long accountId, String name, long createdMs)
{
}
