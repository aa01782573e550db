package io.muster.codecs.match;

import io.muster.codecs.QueueChangedDecoder;
import io.muster.codecs.QueueChangedEncoder;
import io.muster.codecs.QueueState;

/** A queue as the master publishes it: everything but its definition. */
public final class QueueRoute
{
    /** Maximum number of queues in a cluster. */
    public static final int QUEUES_MAX = 32;
    /** A ticket gets a guest copy in one more range each time that it has waited this long. */
    public static final long GUEST_AFTER_MS = 250;

    public final RangeTable ranges = new RangeTable();
    public long queue;
    public long keyName;
    public int version;
    public int timeoutMs;
    public QueueState state = QueueState.DELETED;

    /**
     * Returns the lowest range that gets a guest copy of a ticket. A match across borders is made by the owner of its
     * lowest key, so copies only go down.
     */
    public int lowestGuestRange(final long point, final long lowestPoint, final long ageMs)
    {
        final Ranges current = ranges.current();
        return (int)Math.max(current.rangeOf(lowestPoint), current.rangeOf(point) - ageMs / GUEST_AFTER_MS);
    }

    public void encode(final QueueChangedEncoder message)
    {
        ranges.encode(message.queue(queue).keyName(keyName).version(version).timeoutMs(timeoutMs).state(state));
    }

    public void decode(final QueueChangedDecoder message)
    {
        queue = message.queue();
        keyName = message.keyName();
        version = message.version();
        timeoutMs = message.timeoutMs();
        state = message.state();
        ranges.decode(message);
    }
}
