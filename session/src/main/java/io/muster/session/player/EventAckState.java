package io.muster.session.player;

/**
 * The last mailbox message that a player has acknowledged, and the last one that the master knows to be acknowledged.
 */
public final class EventAckState
{
    private long eventSeq;
    private long sentEventSeq;
    private long sinceNs;

    /** Returns the last message that the player has acknowledged. */
    public long eventSeq()
    {
        return eventSeq;
    }

    /** The player acknowledges all messages up to this one. */
    public void onReceived(final long newEventSeq, final long nowNs)
    {
        if (newEventSeq > eventSeq)
        {
            sinceNs = eventSeq == sentEventSeq ? nowNs : sinceNs;
            eventSeq = newEventSeq;
        }
    }

    /** True if the latest acknowledgement was not sent to the master. */
    public boolean isUnsent()
    {
        return eventSeq > sentEventSeq;
    }

    /** True if an acknowledgement must be sent, because it is old or covers many messages. */
    public boolean isDue(final long nowNs, final long delayNs, final long eventsMax)
    {
        return isUnsent() && (nowNs - sinceNs >= delayNs || eventSeq - sentEventSeq >= eventsMax);
    }

    /** The latest acknowledgement was sent to the master. */
    public void onSent()
    {
        sentEventSeq = eventSeq;
    }

    /** Starts with the number in a login or resume, which UserEnter reports to the master. */
    public void reset(final long newEventSeq)
    {
        eventSeq = newEventSeq;
        sentEventSeq = newEventSeq;
    }
}
