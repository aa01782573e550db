package io.muster.bots;

import io.muster.codecs.PartyChangedDecoder;

/**
 * Counts the events that one player has not received, and tells replaced events from lost events.
 * <p>
 * A mailbox keeps only the newest event of a topic, such as the state of a party. A session node that has lost its link
 * attaches its players again without a Welcome, so the replaced events are a gap on an open connection. The master
 * sends the whole mailbox at once. Therefore the replacing event arrives before the reply to any later request.
 */
final class EventGaps
{
    private long missed;
    private long open;
    private long requestSeqAtGap;
    private String firstMissed;
    private String firstOpen;
    private long partyId;
    private long partyRevision;

    /** @param requestSeq the last request that the player has sent. */
    void onGap(final long expectedSeq, final long seq, final long requestSeq)
    {
        if (open == 0)
        {
            firstOpen = "event " + seq + " arrived instead of event " + expectedSeq;
        }
        open += seq - expectedSeq;
        requestSeqAtGap = requestSeq;
    }

    /** An event has arrived that may replace earlier events. */
    void onReplacement()
    {
        open = 0;
    }

    /** The state of a party replaces nothing if it directly follows the previous state. */
    void on(final PartyChangedDecoder event)
    {
        if (event.partyId() != partyId || event.revision() != partyRevision + 1)
        {
            onReplacement();
        }
        partyId = event.partyId();
        partyRevision = event.revision();
    }

    void onReply(final long requestSeq)
    {
        if (requestSeq > requestSeqAtGap)
        {
            close();
        }
    }

    /** No replacement can arrive for the gaps so far. */
    void close()
    {
        firstMissed = example();
        missed += open;
        open = 0;
    }

    long missed()
    {
        return missed + open;
    }

    /** Describes the first gap without a replacement, or returns null. */
    String example()
    {
        return firstMissed == null && open > 0 ? firstOpen : firstMissed;
    }
}
