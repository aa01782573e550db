package io.muster.world.operator;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.node.error.ErrorCode;
import io.muster.world.account.AccountOperations;
import io.muster.world.service.WorkOperations;

import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;

import static io.muster.world.operator.OperatorPages.await;

/** The commands that list, retry and cancel timers, offers and failed work. */
public record WorkPages(WorkOperations work, AccountOperations accounts)
{
    private static final int PAGE_MAX = 100;

    public void addTo(final OperatorPages pages)
    {
        pages.add("/services/failed_work", (it) -> await(work.failed(afterOf(it), limitOf(it))));
        pages.add("/accounts/work", (it) -> await(work.of(idOf(it), afterOf(it), limitOf(it))));
        pages.add("/accounts/retry_work", (it) -> change(it, work::retry, "its time has not come"));
        pages.add("/accounts/cancel_work", (it) -> change(it, work::cancel,
            "it delivers what a call has applied, or a purchase that only Apple can refund; deploy a hook for that"));
    }

    private static long afterOf(final JsonNode request)
    {
        return Math.max(0, request.path("after").asLong());
    }

    private static int limitOf(final JsonNode request)
    {
        return Math.max(1, Math.min(request.path("limit").asInt(PAGE_MAX), PAGE_MAX));
    }

    /** A deleted account counts, since its erasure may wait for its hook. */
    private long idOf(final JsonNode request)
    {
        final long id = request.path("id").asLong();
        return id == 0 ? 0 : await(accounts.describe(id)).id();
    }

    private ObjectNode change(
        final JsonNode request,
        final BiFunction<Long, String, CompletableFuture<WorkOperations.Outcome>> change,
        final String obstacle)
    {
        final long id = idOf(request);
        final WorkOperations.Outcome outcome = await(change.apply(id, request.path("work").asText()));
        if (outcome == WorkOperations.Outcome.REFUSED)
        {
            throw ErrorCode.ACCOUNT_CHANGE_REFUSED.exception("the work stays as it is, since " + obstacle);
        }
        return JsonNodeFactory.instance.objectNode().put("id", id)
            .put("outcome", outcome.name().toLowerCase(Locale.ROOT));
    }
}
