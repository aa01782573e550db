package io.muster.session.chat;

import io.muster.codecs.RefusalCode;
import io.muster.session.CycleClock;
import io.muster.session.feature.Feature;
import io.muster.session.limit.RateLimit;
import io.muster.session.player.Player;
import io.muster.session.player.PlayerPublisher;
import org.agrona.collections.Int2ObjectHashMap;

import java.util.concurrent.TimeUnit;

/** The rate of each connection's messages, and its repeated texts. Allocates once for a connection that sends. */
public final class SenderRates implements Feature
{
    private static final int BURST_SECONDS = 5;
    private static final int SAME_TEXTS_MAX = 2;
    private static final long SAME_TEXT_NS = TimeUnit.SECONDS.toNanos(30);

    /** The SDK repeats a send at most once a second. */
    private static final RateLimit ATTEMPTS = RateLimit.perSecond(1);

    private final Int2ObjectHashMap<ChatSender> bySlot = new Int2ObjectHashMap<>();
    private final CycleClock clock;
    private final PlayerPublisher publisher;
    private final RateLimit rate;

    private static final class ChatSender
    {
        long fullNs;
        long attemptsFullNs;
        long messageId;
        long contentHash;
        long sentNs;
        int sameTexts;
    }

    public SenderRates(final CycleClock clock, final PlayerPublisher publisher, final int perSecond)
    {
        this.clock = clock;
        this.publisher = publisher;
        rate = new RateLimit(TimeUnit.SECONDS.toNanos(1) / perSecond, TimeUnit.SECONDS.toNanos(BURST_SECONDS));
    }

    /**
     * Counts a message, or refuses it with the time to wait. Further attempts of the last message have a rate of their
     * own. An attempt beyond that rate gets no reply, because a refusal would deny a message that may be stored.
     *
     * @param contentHash of the channel and the text.
     */
    boolean admit(final Player player, final long callId, final long messageId, final long contentHash)
    {
        final long nowNs = clock.nanoTime();
        ChatSender sender = bySlot.get(player.slot());
        if (sender == null)
        {
            sender = new ChatSender();
            sender.fullNs = nowNs;
            sender.attemptsFullNs = nowNs;
            bySlot.put(player.slot(), sender);
        }
        final boolean isSame = sender.sameTexts > 0 && sender.contentHash == contentHash;
        if (isSame && sender.messageId == messageId)
        {
            final boolean isAdmitted = ATTEMPTS.admits(sender.attemptsFullNs, nowNs);
            if (isAdmitted)
            {
                sender.attemptsFullNs = ATTEMPTS.take(sender.attemptsFullNs, nowNs);
            }
            return isAdmitted;
        }

        final long sameWaitNs = isSame ? sender.sentNs + SAME_TEXT_NS - nowNs : 0;
        final boolean isRepeated = sameWaitNs > 0 && sender.sameTexts == SAME_TEXTS_MAX;
        final long waitNs = isRepeated ? sameWaitNs : rate.waitNs(sender.fullNs, nowNs);
        if (waitNs > 0)
        {
            publisher.callRefused(player, isRepeated ? RefusalCode.CHAT_REPEATED : RefusalCode.CHAT_TOO_FAST, callId,
                clock.time() + TimeUnit.NANOSECONDS.toMillis(waitNs) + 1, PlayerPublisher.NO_DETAIL);
            return false;
        }
        sender.fullNs = rate.take(sender.fullNs, nowNs);
        sender.sameTexts = sameWaitNs > 0 ? sender.sameTexts + 1 : 1;
        sender.messageId = messageId;
        sender.contentHash = contentHash;
        sender.sentNs = nowNs;
        return true;
    }

    @Override
    public void onClosed(final Player player)
    {
        bySlot.remove(player.slot());
    }
}
