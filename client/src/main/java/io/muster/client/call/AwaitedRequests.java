package io.muster.client.call;

import io.muster.client.facet.FacetChannel;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.player.PlayerRequest;
import org.agrona.DirectBuffer;

import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongConsumer;

/** Requests to the master whose replies and refusals complete futures, instead of going to the player's listener. */
public final class AwaitedRequests
{
    private final TreeMap<Long, CompletableFuture<DirectBuffer>> replies = new TreeMap<>();
    private final FacetChannel channel;
    private final PendingCalls calls;

    public AwaitedRequests(final FacetChannel channel, final PendingCalls calls)
    {
        this.channel = channel;
        this.calls = calls;
    }

    public <R> CompletableFuture<R> start(final PlayerRequest<R> request)
    {
        final long requestSeq = channel.request(request);
        if (requestSeq == 0)
        {
            return PendingCalls.refused(
                channel.eventSeq() < 0 ? RefusalCode.NOT_LOGGED_IN : RefusalCode.REQUESTS_TOO_MANY);
        }
        replies.put(requestSeq, new CompletableFuture<>());
        return calls.decoded(request, replies.get(requestSeq));
    }

    /** Allocates nothing while no request waits. */
    public void onReply(final long requestSeq, final DirectBuffer frame)
    {
        if (!replies.isEmpty() && replies.containsKey(requestSeq))
        {
            replies.remove(requestSeq).complete(frame);
        }
    }

    /** Fails the future of a request. @return false if the request is not one of these. */
    public boolean onRefused(final long requestSeq, final RefusalCode code)
    {
        return replies.containsKey(requestSeq) &&
            replies.remove(requestSeq).completeExceptionally(new CallRefusedException(code));
    }

    /** Fails a request with an unknown outcome, if it is one of these. @param drop runs before the callbacks. */
    public void giveUp(final long requestSeq, final RefusalCode code, final LongConsumer drop)
    {
        if (replies.containsKey(requestSeq))
        {
            drop.accept(requestSeq);
            replies.remove(requestSeq).completeExceptionally(CallRefusedException.ofUnknownOutcome(code));
        }
    }

    /** Fails the requests up to a number, whose replies are lost. */
    public void giveUpTo(final long requestSeq, final RefusalCode code)
    {
        final List<CompletableFuture<DirectBuffer>> lost = List.copyOf(replies.headMap(requestSeq, true).values());
        replies.headMap(requestSeq, true).clear();
        lost.forEach((it) -> it.completeExceptionally(CallRefusedException.ofUnknownOutcome(code)));
    }
}
