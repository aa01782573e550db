package io.muster.world.web;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** Recent and unfinished replies. Equal calls share one read, so a popular page costs the masters little. */
final class ReplyCache
{
    /** Replies that are kept. The oldest is dropped first. */
    private static final int REPLIES_MAX = 256;
    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);

    private final Map<ReadCall, CachedReply> replies = new LinkedHashMap<>();
    private final long keptNs;

    private record CachedReply(CompletableFuture<ReadReply> reply, long startNs)
    {
    }

    ReplyCache(final long keptNs)
    {
        this.keptNs = keptNs;
    }

    /** Returns a recent reply, or starts a read. A failed read is not reused. */
    CompletableFuture<ReadReply> get(
        final ReadCall call, final long nowNs, final Function<ReadCall, CompletableFuture<ReadReply>> read)
    {
        final CachedReply cached = replies.get(call);
        if (cached != null && nowNs - cached.startNs < keptNs && !cached.reply.isCompletedExceptionally())
        {
            // Rounded up, so that a cache in front of this node never keeps the reply beyond its time.
            final long ageS = (nowNs - cached.startNs + SECOND_NS - 1) / SECOND_NS;
            return cached.reply.thenApply((reply) -> reply.with("Age", Long.toString(ageS)));
        }
        final CompletableFuture<ReadReply> reply = read.apply(call);
        replies.remove(call);
        replies.put(call, new CachedReply(reply, nowNs));
        if (replies.size() > REPLIES_MAX)
        {
            replies.remove(replies.keySet().iterator().next());
        }
        return reply;
    }
}
