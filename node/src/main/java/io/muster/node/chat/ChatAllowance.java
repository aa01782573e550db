package io.muster.node.chat;

import io.muster.codecs.RefusalCode;

import java.util.concurrent.TimeUnit;

/** The messages that one sender may still send: a token bucket, and a pause after a repeated text. */
public final class ChatAllowance
{
    /** The pause after a repeated text. No message counts for longer. */
    public static final long PAUSE_NS = TimeUnit.SECONDS.toNanos(30);

    private static final long BURST_NS = TimeUnit.SECONDS.toNanos(5);
    private static final int SAME_TEXTS_MAX = 2;

    private long fullNs;
    private long lastMessageId;
    private long lastContentHash;
    private long sentNs;
    private long waitNs;
    private int sameTexts;

    public ChatAllowance(final long nowNs)
    {
        fullNs = nowNs;
    }

    /** True if a message is a further attempt of the last message that was counted. */
    public boolean isRetry(final long messageId, final long contentHash)
    {
        return sameTexts > 0 && lastContentHash == contentHash && lastMessageId == messageId;
    }

    /**
     * Counts a message and returns NONE, or returns CHAT_REPEATED or CHAT_TOO_FAST.
     *
     * @param contentHash of the channel and the text.
     * @param intervalNs  the mean time between two messages.
     */
    public RefusalCode take(final long messageId, final long contentHash, final long intervalNs, final long nowNs)
    {
        final long sameWaitNs = sameTexts > 0 && lastContentHash == contentHash ? sentNs + PAUSE_NS - nowNs : 0;
        final boolean isRepeated = sameWaitNs > 0 && sameTexts == SAME_TEXTS_MAX;
        waitNs = isRepeated ? sameWaitNs : fullNs - nowNs + intervalNs - BURST_NS;
        if (waitNs > 0)
        {
            return isRepeated ? RefusalCode.CHAT_REPEATED : RefusalCode.CHAT_TOO_FAST;
        }

        fullNs = (fullNs - nowNs > 0 ? fullNs : nowNs) + intervalNs;
        sameTexts = sameWaitNs > 0 ? sameTexts + 1 : 1;
        lastMessageId = messageId;
        lastContentHash = contentHash;
        sentNs = nowNs;

        return RefusalCode.NONE;
    }

    /** Returns the time to wait after the last refusal, rounded up. */
    public long waitMs()
    {
        return TimeUnit.NANOSECONDS.toMillis(waitNs) + 1;
    }
}
