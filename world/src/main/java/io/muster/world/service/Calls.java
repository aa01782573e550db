package io.muster.world.service;

import io.muster.codecs.RefusalCode;
import io.muster.codecs.world.Owners;

import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Admits calls, and starts those of one owner in their order. No future of this class fails. */
final class Calls
{
    /** Calls of all owners, of an account and of a shared owner. A further call gets RATE_LIMITED, and is repeated. */
    private static final int CALLS_MAX = 4_096;
    private static final int LANE_CALLS_MAX = 16;
    private static final int SHARED_LANE_CALLS_MAX = 1_024;

    private final OwnerLanes<List<Request>, List<Reply>> lanes = new OwnerLanes<>(CallBatch.CALLS_MAX, this::serve);
    /** A check changes nothing, so it has no place in the order, and each gets a lane of its own. */
    private long lastCheckLane;
    private final ServiceParts parts;

    Calls(final ServiceParts parts)
    {
        this.parts = parts;
    }

    /** A repeat of a call that still waits shares its reply. */
    CompletableFuture<Reply> submit(final Request request)
    {
        return submit(List.of(request)).thenApply(List::getFirst);
    }

    /** Submits work of one owner. @return the replies to the first requests, as from a {@link CallBatch}. */
    CompletableFuture<List<Reply>> submit(final List<Request> requests)
    {
        final Request first = requests.getFirst();
        final long lane = first.isCheck() ? --lastCheckLane : first.owner();
        final CompletableFuture<List<Reply>> earlier =
            lanes.resultOf(lane, (it) -> it.getFirst().receipt() == first.receipt() && it.equals(requests));
        if (earlier != null)
        {
            return earlier;
        }
        return lanes.size() < CALLS_MAX &&
            lanes.size(lane) < (Owners.isShared(lane) ? SHARED_LANE_CALLS_MAX : LANE_CALLS_MAX) ?
            lanes.add(lane, requests) : Futures.of(List.of(Reply.of(RefusalCode.RATE_LIMITED)));
    }

    private CompletableFuture<List<List<Reply>>> serve(final long lane, final List<List<Request>> head)
    {
        if (head.getFirst().getFirst().question() == null)
        {
            return start(head.getFirst()).thenApply(List::of);
        }
        return start(head.stream().map(List::getFirst).takeWhile((it) -> it.question() != null).toList())
            .thenApply((replies) -> replies.stream().map(List::of).toList());
    }

    private CompletableFuture<List<Reply>> start(final List<Request> requests)
    {
        return requests.size() > 1 ? new CallBatch(parts, requests).start() :
            new ServiceCall(parts, requests.getFirst(), null).start().thenApply(List::of);
    }
}
