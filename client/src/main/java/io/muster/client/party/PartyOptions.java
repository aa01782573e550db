package io.muster.client.party;

import io.muster.codecs.PartyGroupEncoder;

/**
 * The options of a new party. Immutable; each method returns new options.
 *
 * @param sizeMax    from 2 to the limit of the cluster; 0 for that limit.
 * @param isOpen     true if the party has a code, with which any player may join.
 * @param needsReady true if the leader gets rooms and tickets only while all other members are ready.
 */
public record PartyOptions(int sizeMax, boolean isOpen, boolean needsReady)
{
    /** A closed party of the largest size, whose ready flags are only shown. */
    public static final PartyOptions DEFAULT = new PartyOptions(0, false, false);

    /** @throws IllegalArgumentException unless the size is 0, or from 2 to 16. */
    public PartyOptions
    {
        if (sizeMax < 0 || sizeMax == 1 || sizeMax > PartyGroupEncoder.numInGroupMaxValue())
        {
            throw new IllegalArgumentException("a party has room for 2 to 16 members, not " + sizeMax);
        }
    }

    /** Sets the limit of members. */
    public PartyOptions size(final int members)
    {
        return new PartyOptions(members, isOpen, needsReady);
    }

    /** Gives the party a code. */
    public PartyOptions open()
    {
        return new PartyOptions(sizeMax, true, needsReady);
    }

    /** Makes rooms and tickets depend on the ready flags. */
    public PartyOptions needingReady()
    {
        return new PartyOptions(sizeMax, isOpen, true);
    }
}
