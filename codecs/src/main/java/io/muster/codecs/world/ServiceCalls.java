package io.muster.codecs.world;

/** The ids of the calls of services. Crashes and ledgers have them in the place of the id of an instance. */
public final class ServiceCalls
{
    /** The ids are from this number to its double. */
    public static final long FIRST_ID = 1L << 52;

    private ServiceCalls()
    {
    }

    public static boolean isId(final long number)
    {
        return number >= FIRST_ID && number < 2 * FIRST_ID;
    }
}
