package io.muster.world.service;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.codecs.BooleanType;
import io.muster.codecs.CallForEngineDecoder;
import io.muster.codecs.CallRanDecoder;
import io.muster.codecs.CallServiceDecoder;
import io.muster.codecs.CheckTicketDecoder;
import io.muster.codecs.CreatedForCallerDecoder;
import io.muster.codecs.EngineCallEndedEncoder;
import io.muster.codecs.ReadNoticesDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.ServicesOfferedDecoder;
import io.muster.codecs.Trigger;
import io.muster.codecs.match.TextHash;
import io.muster.codecs.world.StoreLimits;
import io.muster.node.time.RunClock;
import io.muster.world.debt.Debts;
import io.muster.world.leaderboard.LeaderboardChanges;
import io.muster.world.link.Caller;
import io.muster.world.link.Outbox;
import io.muster.world.profile.Profiles;
import io.muster.world.store.Store;
import io.muster.world.store.Write;
import io.muster.world.stream.EventPublisher;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * The services in a world node: calls of players and of the backend, and the work that waits in the store. Only the
 * agent calls the methods, unless they say otherwise.
 */
public final class Services
{
    /** From this attempt on, a player learns that the store is away, although an earlier attempt may be stored. */
    private static final int SILENT_ATTEMPTS = 8;

    /** The agent may share its thread with those that carry the packets of games. */
    private static final int TASKS_PER_CYCLE = 64;

    private final ServiceParts parts;
    private final Jobs jobs;
    private final RefundPolls refunds;
    private final Hooks hooks;

    private boolean isAccepted;
    private int failedCount;

    /** The other features that calls have effects on. */
    public record Neighbours(Profiles profiles, EventPublisher events, Debts debts, LeaderboardChanges scores)
    {
    }

    public Services(
        final Store store,
        final Outbox outbox,
        final Neighbours others,
        final ServiceEnvironment environment,
        final Consumer<String> warnings)
    {
        parts = new ServiceParts(store, outbox, others, environment);
        jobs = new Jobs(parts);
        refunds = new RefundPolls(parts);
        hooks = new Hooks(parts, new Closings(parts, warnings));
    }

    public Hooks hooks()
    {
        return hooks;
    }

    public WorkOperations work()
    {
        return new WorkOperations(parts);
    }

    /** Returns the failed tasks of all owners on the node that searches, else 0. */
    public int failedCount()
    {
        return failedCount;
    }

    public CallStatistics statistics()
    {
        return parts.statistics;
    }

    /** The master has accepted the store of this incarnation. */
    public void onAccepted()
    {
        isAccepted = true;
        parts.catalog.onAccepted();
    }

    public void onNodeGone(final int nodeId)
    {
        parts.catalog.onNodeGone(nodeId);
        parts.runners.onNodeGone(nodeId);
    }

    /** @param isSearcher true on the one node that searches for due work. @return work done. */
    public int poll(final long nowNs, final boolean isSearcher)
    {
        final int work = parts.agent.poll(nowNs, TASKS_PER_CYCLE);
        parts.runners.poll(nowNs, RunClock.INSTANCE.isStarved());
        if (isAccepted)
        {
            parts.catalog.poll(nowNs);
            failedCount = isSearcher ? parts.failed.poll(nowNs) : 0;
            if (isSearcher)
            {
                parts.due.poll(nowNs);
                jobs.poll(nowNs);
                refunds.poll(nowNs);
            }
        }
        return work;
    }

    public void on(final ServicesOfferedDecoder packet)
    {
        parts.runners.onOffer(packet.nodeId());
        parts.catalog.on(packet, parts.agent.nowNs());
    }

    public void on(final CallRanDecoder packet)
    {
        parts.runners.on(packet);
    }

    public void on(final CreatedForCallerDecoder event)
    {
        parts.creations.on(event);
    }

    /** The game node repeats a call until it has an outcome, so an outage gets no reply. */
    public void on(final CallForEngineDecoder packet)
    {
        final int nodeId = packet.nodeId();
        final long requestId = packet.requestId();
        call(Math.max(0, packet.accountId()), packet.method(), packet.arguments(), packet.keyHash())
            .thenAccept((reply) ->
            {
                final byte[] text =
                    (reply.code() == RefusalCode.NONE ? reply.text() : reply.explanation()).getBytes(UTF_8);
                if (!reply.isAway() && reply.code() != RefusalCode.STORE_REJECTED)
                {
                    parts.outbox.send(nodeId, (buffer, header) -> new EngineCallEndedEncoder()
                        .wrapAndApplyHeader(buffer, 0, header).requestId(requestId).code(reply.code())
                        .putText(text, 0, text.length).limit());
                }
            });
    }

    public void on(final CheckTicketDecoder packet)
    {
        TicketChecks.on(packet, hooks, parts.outbox);
    }

    public void on(final Caller caller, final ReadNoticesDecoder call)
    {
        if (admits(caller))
        {
            Notices.read(parts, caller, call.handled());
        }
    }

    public void on(final Caller caller, final CallServiceDecoder call)
    {
        parts.playedMs = parts.nowMs();
        final int attempt = call.attempt();
        final long receipt = TextHash.mix(call.writer()) + call.number();
        if (admits(caller))
        {
            final Request request = new Request(caller.accountId(), Trigger.PLAYER, call.method(), call.arguments(),
                Request.CALLS, receipt, null, null, call.takesParts() == BooleanType.TRUE, null, call.configs());
            final int start = request.takesParts() ? Math.max(0, call.start()) : 0;
            (start == 0 ? parts.calls.submit(request) : ResultParts.stored(
                parts.store, request.owner(), request.list(), request.receipt(), request.digest()))
                .thenAccept((reply) -> answer(caller, attempt, reply, start));
        }
    }

    private boolean admits(final Caller caller)
    {
        if (caller.accountId() <= 0)
        {
            parts.outbox.refuse(caller, RefusalCode.ACCOUNT_REQUIRED);
        }
        return caller.accountId() > 0;
    }

    /** A short outage refuses nothing: the player repeats the call, and gets its real outcome. */
    private void answer(final Caller caller, final int attempt, final Reply reply, final int start)
    {
        if (reply.code() == RefusalCode.NONE)
        {
            parts.outbox.reply(caller, ResultParts.partOf(caller.callId(), reply, start));
        }
        else if (reply.code() != RefusalCode.STORE_AWAY && reply.code() != RefusalCode.STORE_REJECTED)
        {
            parts.outbox.refuse(caller, reply.code(), reply.text());
        }
        else if (attempt >= SILENT_ATTEMPTS)
        {
            // A store that rejects this attempt may have stored an earlier one, so the outcome is unknown too.
            parts.outbox.refuse(caller, RefusalCode.STORE_AWAY);
        }
    }

    /**
     * Makes a call of the studio's backend. Any thread may call this method, and the future never fails.
     *
     * @param accountId of an account that exists, or 0.
     * @param keyHash   equal in all repeats.
     */
    public CompletableFuture<Reply> call(
        final long accountId, final String method, final String arguments, final long keyHash)
    {
        return parts.agent.enter(() -> parts.calls.submit(new Request(Books.ownerOf(accountId), Trigger.BACKEND, method,
            arguments, Request.KEYS, keyHash, null, null, true, null)));
    }

    /** Returns the write of a game as the store shall get it. */
    public Write withWork(final Write write)
    {
        return GameTrades.withWork(write);
    }

    /** Drops the copy of an owner that this node has changed, which saves a run. Any thread may call this method. */
    public void onChanged(final long owner)
    {
        parts.agent.execute(() -> parts.copies.take(owner));
    }

    /** Does the work of a write from {@link #withWork} that has just been stored. Any thread may call this method. */
    public void onStored(final Write write)
    {
        parts.agent.execute(() ->
        {
            parts.playedMs = parts.nowMs();
            parts.deliveries.deliverAll(write.owner(),
                write.changes().stream().filter((it) -> it.collection() == StoreLimits.SERVICES).toList());
            if (write.isRelease() && !parts.catalog.methods().isEmpty())
            {
                parts.due.onSeatEnded(write.owner());
            }
        });
    }

    /**
     * Completes soon: with true if the next seat of an account may load, with false if the seat must ask again. Any
     * thread may call this method.
     */
    public CompletableFuture<Boolean> beforeSeat(final long accountId)
    {
        return parts.agent.enter(() -> parts.due.beforeSeat(accountId));
    }

    /** Returns the methods, with this node's counts. Any thread may call this method. */
    public ObjectNode describe()
    {
        final ObjectNode page = Task.JSON.createObjectNode();
        final ArrayNode items = page.putArray("items");
        // A renamed method is offered under each of its names.
        final Set<List<?>> listed = new HashSet<>();
        parts.catalog.methods().stream().sorted(Comparator.comparing(Catalog.Method::label))
            .filter((it) -> listed.add(List.of(it.label(), it.trigger(), it.schedule()))).forEach((it) ->
            parts.statistics.describe(it.label(), items.addObject().put("method", it.label())
            .put("trigger", it.trigger().name().toLowerCase(Locale.ROOT).replace('_', '-'))
            .put("schedule", it.schedule())
            .put("nodes", parts.catalog.nodesWith(it.trigger(), it.name()).size())));
        return page;
    }
}
