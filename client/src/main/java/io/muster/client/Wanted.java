package io.muster.client;

/**
 * The earlier name of the conditions of a search.
 *
 * @deprecated Use {@link InstanceFilter}.
 */
@Deprecated
public final class Wanted
{
    public static final Wanted ANYTHING = new Wanted(InstanceFilter.ANY);
    public static final int CONDITIONS_MAX = InstanceFilter.CONDITIONS_MAX;

    final InstanceFilter filter;

    private Wanted(final InstanceFilter filter)
    {
        this.filter = filter;
    }

    public Wanted word(final String attribute, final String word)
    {
        return new Wanted(filter.word(attribute, word));
    }

    public Wanted number(final String attribute, final long low, final long high)
    {
        return new Wanted(filter.number(attribute, low, high));
    }

    public Wanted tag(final String tag)
    {
        return new Wanted(filter.tag(tag));
    }
}
