package io.muster.world.service;

import io.muster.codecs.CallRanDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.match.TextHash;
import io.muster.node.time.RunClock;
import io.muster.world.link.AgentTasks;
import io.muster.world.link.Outbox;

import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;

/**
 * Sends runs to the game nodes.
 * <p>
 * All world nodes choose the same game node for an account, and repeat a run there while that node is alive. So one
 * game node sees all attempts of a call, and starts none beside a slow one. A run changes nothing, so the run of a
 * silent node goes to the next node.
 */
final class Runners
{
    /** Above the time after which a game node stops a method that has a processor. */
    private static final long REPEAT_NS = TimeUnit.MILLISECONDS.toNanos(2_500);
    private static final long WAIT_NS = TimeUnit.SECONDS.toNanos(8);
    private static final long SCAN_NS = TimeUnit.MILLISECONDS.toNanos(100);

    /** A game node with a slow run sends an offer about twice a second. */
    private static final long SILENT_NS = TimeUnit.SECONDS.toNanos(2);

    /** A silent node that has left a run without a reply is not chosen for so long, if there is another. */
    private static final long AVOID_NS = TimeUnit.SECONDS.toNanos(5);

    private final Map<Long, Sent> sent = new LinkedHashMap<>();
    private final Map<Integer, Long> avoidedUntilNs = new HashMap<>();
    private final Map<Integer, Long> aliveUntilNs = new HashMap<>();
    private final Catalog catalog;
    private final Outbox outbox;
    private final AgentTasks agent;

    private long lastRequestId;
    private long scanNs;

    private static final class Sent
    {
        final CompletableFuture<Run> result = new CompletableFuture<>();
        Request request;
        LongFunction<Outbox.Encoding> message;
        long id;
        long beganNs;
        long sentNs;

        /** 0 while no node has the run. */
        int nodeId;
    }

    /** @param startMs keeps the ids of requests apart from those of an earlier process. */
    Runners(final Catalog catalog, final Outbox outbox, final AgentTasks agent, final long startMs)
    {
        this.catalog = catalog;
        this.outbox = outbox;
        this.agent = agent;
        lastRequestId = startMs << 16;
    }

    /** @param message returns the RunCall with an id. The future never fails. */
    CompletableFuture<Run> run(final Request request, final LongFunction<Outbox.Encoding> message)
    {
        if (catalog.isKnown() && catalog.find(request.trigger(), request.name()) == null)
        {
            return Futures.of(Run.refused(RefusalCode.METHOD_UNKNOWN));
        }
        final Sent run = new Sent();
        run.request = request;
        run.message = message;
        run.id = ++lastRequestId;
        run.beganNs = agent.nowNs();
        sent.put(run.id, run);
        send(run);
        return run.result;
    }

    private void send(final Sent run)
    {
        final List<Integer> all = catalog.nodesWith(run.request.trigger(), run.request.name());
        run.sentNs = agent.nowNs();
        run.nodeId = all.size() == 1 ? all.getFirst() : choose(run, all);
        if (run.nodeId != 0)
        {
            outbox.send(run.nodeId, run.message.apply(run.id));
        }
    }

    private int choose(final Sent run, final List<Integer> all)
    {
        final List<Integer> replying =
            all.stream().filter((it) -> avoidedUntilNs.getOrDefault(it, Long.MIN_VALUE) <= agent.nowNs()).toList();
        final List<Integer> nodes = !replying.isEmpty() ? catalog.nearestOf(replying) :
            all.stream().min(Comparator.comparing(avoidedUntilNs::get)).stream().toList();
        final long caller =
            TextHash.mix(run.request.owner() == Books.CLUSTER ? run.request.digest() : run.request.owner());
        return nodes.contains(run.nodeId) ? run.nodeId :
            nodes.stream().max(Comparator.comparingLong((it) -> TextHash.mix(caller + it))).orElse(0);
    }

    void on(final CallRanDecoder packet)
    {
        final Sent run = sent.remove(packet.requestId());
        if (run != null)
        {
            run.result.complete(Run.of(packet));
        }
    }

    void onOffer(final int nodeId)
    {
        aliveUntilNs.put(nodeId, agent.nowNs() + SILENT_NS);
    }

    void onNodeGone(final int nodeId)
    {
        aliveUntilNs.remove(nodeId);
        avoidedUntilNs.remove(nodeId);
        sent.values().stream().filter((it) -> it.nodeId == nodeId).forEach(this::send);
    }

    /** @param isStarved true while the server lacks processor time, so that the game node gives a run more time. */
    void poll(final long nowNs, final boolean isStarved)
    {
        if (Math.abs(nowNs - scanNs) >= SCAN_NS)
        {
            scanNs = nowNs;
            repeatAndTakeExpired(nowNs, isStarved ? RunClock.STARVED_SLOWDOWN * WAIT_NS : WAIT_NS)
                .forEach((it) -> it.result.complete(Run.refused(RefusalCode.SERVICES_AWAY)));
        }
    }

    private List<Sent> repeatAndTakeExpired(final long nowNs, final long waitNs)
    {
        final List<Sent> expired = sent.values().stream().filter((it) -> nowNs - it.beganNs >= waitNs).toList();
        expired.forEach((it) -> sent.remove(it.id));
        for (final Sent run : sent.values())
        {
            if (run.nodeId == 0 || nowNs - run.sentNs >= REPEAT_NS)
            {
                if (aliveUntilNs.getOrDefault(run.nodeId, Long.MIN_VALUE) <= nowNs)
                {
                    avoidedUntilNs.put(run.nodeId, nowNs + AVOID_NS);
                }
                send(run);
            }
        }
        return expired;
    }
}
