package io.muster.client.call;

import io.muster.codecs.world.SlotTable;

/** The attempts of a call or a login. The session node sends each further attempt to the next world node. */
public final class Attempts
{
    /** The attempts after which a call without a reply fails, about half a minute after the first one. */
    private static final int ATTEMPTS_MAX = 12;
    private static final int PAUSE_STEPS_MAX = 3;
    private static final int ATTEMPT_MASK = 0x7F;

    private int count;
    private boolean isWaiting;
    private long dueNs;

    /** Returns the field {@code attempt} of the next attempt. */
    public short next()
    {
        return (short)(count & ATTEMPT_MASK);
    }

    /** True if the next attempt may begin. */
    public boolean isDue(final long nowNs)
    {
        return !isWaiting || nowNs - dueNs >= 0;
    }

    /** True if so many attempts had no reply that the sender should give up. */
    public boolean isExhausted()
    {
        return count >= ATTEMPTS_MAX;
    }

    /** True if at least one attempt was sent. */
    public boolean isSent()
    {
        return count > 0;
    }

    /** Counts an attempt. The pause grows, so that repeated calls do not overload a world node that is just slow. */
    public void onSent(final long nowNs)
    {
        isWaiting = true;
        dueNs = nowNs + SlotTable.REPEAT_NS * Math.min(PAUSE_STEPS_MAX, 1 + count++ / 2);
    }

    /** Makes the last attempt again at once, so that the world node that has replied sends the next part too. */
    void onPart()
    {
        count = Math.max(0, count - 1);
        isWaiting = false;
    }

    /** Makes the next attempt due at once, since the reply to the last one was lost with its connection. */
    public void onReconnected()
    {
        isWaiting = false;
    }
}
