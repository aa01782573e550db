package io.muster.game.store;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.muster.node.error.ErrorCode;
import io.muster.node.status.HttpPageServer.PageHandler;
import io.muster.node.status.HttpPageServer.PageReply;
import io.muster.node.status.StatusPage;
import io.muster.node.time.RunTimeout;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Function;

import static io.muster.node.text.PlainJson.JSON;

/** The pages of a game node for parked owners. Each hands its work to the spool's thread, and replies with a list. */
public final class StorePages
{
    private static final int REPLY_S = 4;

    private final StoreChannel channel;

    public StorePages(final StoreChannel channel)
    {
        this.channel = channel;
    }

    public StatusPage addTo(final StatusPage page)
    {
        return page.command("/store/parked", (request) -> call(StoreAgent::parked))
            .command("/store/retry", forOwner(StoreAgent::retry)).command("/store/skip", forOwner(StoreAgent::skip));
    }

    private PageHandler forOwner(final BiFunction<StoreAgent, Long, List<ParkedOwner>> action)
    {
        return (request) ->
        {
            final String owner = request.parameters().getOrDefault("owner", "");
            return owner.matches("[0-9]{1,18}") ? call((agent) -> action.apply(agent, Long.parseLong(owner))) :
                PageReply.of(400, ErrorCode.OPTION_INVALID.code() + " owner is the id of an account\n");
        };
    }

    /** A task that has timed out is not run later, because an operator may have repeated a skip by then. */
    private PageReply call(final Function<StoreAgent, List<ParkedOwner>> task) throws JsonProcessingException
    {
        final CompletableFuture<List<ParkedOwner>> result = new CompletableFuture<>();
        channel.submit((agent) -> result.complete(result.isDone() ? null : task.apply(agent)));
        final List<ParkedOwner> owners =
            channel.isServed ? RunTimeout.completeAfter(result, null, REPLY_S, TimeUnit.SECONDS).join() : List.of();
        return owners == null ? PageReply.of(503, "no result in time\n") :
            PageReply.of(200, "application/json", JSON.writeValueAsString(owners));
    }
}
