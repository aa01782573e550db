package io.muster.node.thread;

import org.agrona.collections.ArrayUtil;

import java.lang.invoke.VarHandle;

/**
 * The threads of a process that exchange messages through shared memory. A thread that has worked wakes those that
 * sleep, since there may be a message for them. Thread-safe.
 */
final class WakeGroup
{
    private static final WakeableIdleStrategy[] NONE = {};

    private volatile WakeableIdleStrategy[] members = NONE;

    synchronized void add(final WakeableIdleStrategy member)
    {
        members = ArrayUtil.add(members, member);
    }

    /** Wakes the other members that have work. @param ownOrNull the idle strategy of the calling thread. */
    void wakeOthers(final WakeableIdleStrategy ownOrNull)
    {
        wake(ownOrNull, false);
    }

    /** Wakes the other members even if they know of no work, because the calling thread waits for a reply. */
    void wakeOthersForReply(final WakeableIdleStrategy ownOrNull)
    {
        wake(ownOrNull, true);
    }

    private void wake(final WakeableIdleStrategy ownOrNull, final boolean isForced)
    {
        // Otherwise the processor could read the members' state before the message is visible to them.
        VarHandle.fullFence();
        for (final WakeableIdleStrategy member : members)
        {
            if (member != ownOrNull && (isForced || member.hasWork()))
            {
                member.wake();
            }
        }
    }
}
