package io.muster.client;

import io.muster.client.account.AccountLogin;
import io.muster.client.call.AwaitedRequests;
import io.muster.client.call.PendingCalls;
import io.muster.client.facet.FacetChannel;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.player.PlainRequest;
import io.muster.codecs.player.RetryRule;

import java.util.concurrent.CompletableFuture;

/** Sends the messages of {@link Player#request} by their declared rules. */
final class PlainRequests
{
    final AwaitedRequests awaited;

    private final FacetChannel channel;
    private final PendingCalls calls;
    private final AccountLogin login;
    private final long writer;
    private long lastNumber;

    /** @param writer must differ from that of the facets, which number their own writes. */
    PlainRequests(final FacetChannel channel, final PendingCalls calls, final AccountLogin login, final long writer)
    {
        this.channel = channel;
        this.calls = calls;
        this.login = login;
        this.writer = writer;
        awaited = new AwaitedRequests(channel, calls);
    }

    /** Refuses what may never get a reply: a message that the session node does not know, and a visitor's write. */
    <R> CompletableFuture<R> start(final PlainRequest<R> request)
    {
        final RetryRule retry = request.declaration().retry();
        final boolean hasUser = channel.eventSeq() >= 0;
        if (!hasUser || !channel.isKnown(request.declaration().templateId()))
        {
            return PendingCalls.refused(hasUser ? RefusalCode.TEMPLATE_UNKNOWN : RefusalCode.NOT_LOGGED_IN);
        }
        return switch (retry)
        {
            case REQUEST -> awaited.start(request);
            case QUERY, CALL -> calls.startPlain(request, 0, 0);
            case WRITE -> login.hasProof() ?
                calls.startPlain(request, writer, ++lastNumber) : PendingCalls.refused(RefusalCode.ACCOUNT_REQUIRED);
        };
    }
}
