package io.muster.game.standby;

import io.muster.codecs.AttachSeatDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.frame.FrameSchema;
import io.muster.game.instance.Replica;
import io.muster.node.time.RunClock;
import org.agrona.DirectBuffer;
import org.agrona.collections.Long2LongHashMap;
import org.agrona.collections.LongHashSet;

import java.util.concurrent.TimeUnit;

/**
 * The players that were connected when their game was saved. The game stands still until they are back, so it never
 * learns of the restart. A player that stays away holds the others up only briefly.
 */
final class ReturningPlayers
{
    /** Counted from the first player that is back. The SDKs try to connect at least every two seconds. */
    static final long WAIT_NS = TimeUnit.SECONDS.toNanos(3);

    private final LongHashSet awaited = new LongHashSet();
    private final Replica replica;
    private boolean isAnyBack;
    private long firstNs;

    /** @param attached as in {@link InstanceCopy#attached}. The awaited players are marked as connected there. */
    ReturningPlayers(final Replica replica, final Long2LongHashMap attached)
    {
        this.replica = replica;
        replica.visitConnected((userId) ->
        {
            if (attached.containsKey(userId))
            {
                awaited.add(userId);
                attached.put(userId, 1);
            }
        });
    }

    void onPacket(final DirectBuffer packet, final int offset, final long nowNs)
    {
        if (FrameSchema.templateId(packet, offset) == AttachSeatDecoder.TEMPLATE_ID)
        {
            final AttachSeatDecoder attach =
                new AttachSeatDecoder().wrapAndApplyHeader(packet, offset, new MessageHeaderDecoder());
            awaited.remove(attach.userId());
            firstNs = isAnyBack ? firstNs : nowNs;
            isAnyBack = true;
        }
    }

    /** The master removes a player that is not back within its grace time, so every wait ends. */
    void onVacated(final long userId)
    {
        awaited.remove(userId);
    }

    boolean isWaiting(final long nowNs)
    {
        return !awaited.isEmpty() && replica.instance.isRunning() &&
            (!isAnyBack || nowNs - firstNs < RunClock.INSTANCE.stretch(WAIT_NS));
    }

    /** Tells the game of the players that are still away. */
    void detachAbsent()
    {
        awaited.forEachLong(replica::detach);
    }
}
