package io.muster.world.chat;

import io.muster.codecs.CountChatDecoder;
import io.muster.codecs.PostChatDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.node.chat.ChatAllowance;
import io.muster.world.link.Caller;
import io.muster.world.link.Outbox;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * The rate of each player's messages, over all its connections and session nodes. A message counts at the time of its
 * session node, so packets that arrive together after a pause are no flood. Owned by the agent's thread.
 */
final class PlayerRates
{
    /** Players with recent messages. A further player has only the rate of its connection. */
    private static final int SENDERS_MAX = 100_000;

    private final Map<Long, RecentSender> senders = new HashMap<>();
    private final Outbox outbox;

    private record RecentSender(ChatAllowance allowance, long countedNs)
    {
    }

    PlayerRates(final Outbox outbox)
    {
        this.outbox = outbox;
    }

    /** Counts a message, or refuses the call. A session node of schema version 5 names no rate. */
    boolean admit(final Caller caller, final PostChatDecoder post, final long nowNs)
    {
        final RefusalCode code = post.intervalNs() <= 0 ? RefusalCode.NONE :
            take(post.senderKey(), post.messageId(), post.contentHash(), post.timeMs(), post.intervalNs(), nowNs);
        if (code != RefusalCode.NONE)
        {
            outbox.refuse(caller, code, post.timeMs() + senders.get(post.senderKey()).allowance.waitMs());
        }

        return code == RefusalCode.NONE;
    }

    void on(final CountChatDecoder count, final long nowNs)
    {
        take(count.senderKey(), count.messageId(), count.contentHash(), count.timeMs(), count.intervalNs(), nowNs);
    }

    private RefusalCode take(final long senderKey, final long messageId, final long contentHash, final long timeMs,
        final long intervalNs, final long nowNs)
    {
        final long timeNs = TimeUnit.MILLISECONDS.toNanos(timeMs);
        final RecentSender known = senders.get(senderKey);
        final ChatAllowance allowance = known == null ? new ChatAllowance(timeNs) : known.allowance;
        final RefusalCode code = allowance.isRetry(messageId, contentHash) ?
            RefusalCode.NONE : allowance.take(messageId, contentHash, intervalNs, timeNs);
        if (code == RefusalCode.NONE && (known != null || senders.size() < SENDERS_MAX))
        {
            senders.put(senderKey, new RecentSender(allowance, nowNs));
        }

        return code;
    }

    void expire(final long nowNs)
    {
        senders.values().removeIf((sender) -> nowNs - sender.countedNs > ChatAllowance.PAUSE_NS);
    }
}
