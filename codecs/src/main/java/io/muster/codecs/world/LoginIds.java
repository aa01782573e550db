package io.muster.codecs.world;

/**
 * The id of a login to an account. The upper half of the user's key generation holds the id, so each key names the
 * login to which it was issued. A revocation of keys counts in the lower half, and leaves the login as it is.
 */
public final class LoginIds
{
    private static final long LOWER_HALF = 0xFFFF_FFFFL;

    private LoginIds()
    {
    }

    /** Returns the login of a key generation, which is above 0. */
    public static long of(final long keyGeneration)
    {
        return (keyGeneration >>> Integer.SIZE) + 1;
    }

    /** Returns a key generation with another login. */
    public static long with(final long keyGeneration, final long loginId)
    {
        return loginId - 1 << Integer.SIZE | keyGeneration & LOWER_HALF;
    }
}
