package io.muster.master.engine.event;

import io.muster.codecs.Keyword;
import io.muster.codecs.OfferSeatEncoder;
import io.muster.codecs.RefusalCode;

/** The fields of an offer that only journeys have. The object is reused. */
public final class OfferTerms
{
    /** Of an offer that belongs to no journey. Never changed. */
    public static final OfferTerms NONE = new OfferTerms();

    private int groupId;
    private int groupSize;
    private RefusalCode refusal = RefusalCode.NONE;
    private long toArea;
    private long toInstanceId;

    /** Describes the offer to a member of a journey, which the game takes together with the others. */
    public OfferTerms ofGroup(final long journeyId, final int size)
    {
        ofReturn(RefusalCode.NONE, Keyword.NONE, 0);
        groupId = (int)(journeyId % OfferSeatEncoder.groupIdMaxValue()) + 1;
        groupSize = size;
        return this;
    }

    /** Describes the return of a player whom its game had sent to a target. */
    public OfferTerms ofReturn(final RefusalCode code, final long area, final long targetId)
    {
        groupId = 0;
        groupSize = 0;
        refusal = code;
        toArea = area;
        toInstanceId = targetId;
        return this;
    }

    void putInto(final OfferSeatEncoder offer)
    {
        offer.groupId(groupId).groupSize((short)groupSize).refusal(refusal).toArea(toArea).toInstanceId(toInstanceId);
    }
}
