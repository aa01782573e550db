package io.muster.game.engine;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import io.muster.codecs.CallForEngineEncoder;
import io.muster.codecs.EngineCallEndedDecoder;
import io.muster.codecs.GameTypes;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.ReportSupplyEncoder;
import io.muster.codecs.ServerSupply;
import io.muster.codecs.SlotsChangedDecoder;
import io.muster.codecs.world.SlotTable;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.MessageHandler;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

import static io.muster.node.text.PlainJson.JSON;
import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * The game agent's part: it reports the supply of servers to the master, and carries their calls to the world nodes.
 * A call is repeated until it has an outcome, also after the end of its server.
 */
public final class EngineLink
{
    /** Calls without an outcome. A further call is refused. */
    private static final int CALLS_MAX = 8_192;

    private final Queue<PendingCall> added = new ConcurrentLinkedQueue<>();
    /** The call that is due next comes first. */
    private final Map<Long, PendingCall> pending = new LinkedHashMap<>();
    private final Queue<CompletableFuture<Void>> confirmations = new ConcurrentLinkedQueue<>();
    private final AtomicInteger openCalls = new AtomicInteger();
    private final Map<GameVersion, Supply> reported = new HashMap<>();
    private final SlotTable worldNodes = new SlotTable();
    private final int nodeId;
    private final Runnable wake;

    private volatile Map<GameVersion, Supply> supplies = Map.of();
    private Map<GameVersion, Supply> handled = supplies;
    private volatile int linksLost;
    private boolean isLinkUp;
    private long dueNs;
    private long requestId;

    record GameVersion(String game, long version)
    {
    }

    /** @param startsMax the instances that can still get a server, including those that wait. */
    record Supply(ServerSupply state, int startsMax)
    {
        static final Supply WITHDRAWN = new Supply(ServerSupply.READY, -1);
    }

    private static final class PendingCall
    {
        final CompletableFuture<ObjectNode> outcome = new CompletableFuture<>();
        long accountId;
        LongFunction<DirectBuffer> message;
        int attempts;
        long dueNs;
    }

    /** @param wake wakes the game agent. */
    EngineLink(final int nodeId, final Runnable wake)
    {
        this.nodeId = nodeId;
        this.wake = wake;
    }

    /** Thread-safe. */
    void setSupplies(final Map<GameVersion, Supply> next)
    {
        if (!next.equals(supplies))
        {
            supplies = next;
            wake.run();
        }
    }

    public void linkUp()
    {
        isLinkUp = true;
    }

    public void linkDown()
    {
        isLinkUp = false;
        linksLost++;
        reported.clear();
        handled = Map.of();
    }

    /** True if {@link #report} has work. */
    public boolean hasReports()
    {
        return isLinkUp && handled != supplies;
    }

    /** Sends the changes of the supply. Returns false if the link has no room. */
    public boolean report(final Predicate<DirectBuffer> master)
    {
        final Map<GameVersion, Supply> next = supplies;
        for (final GameVersion game : Stream.concat(reported.keySet().stream(), next.keySet().stream()).toList())
        {
            final Supply supply = next.getOrDefault(game, Supply.WITHDRAWN);
            if (!supply.equals(reported.getOrDefault(game, Supply.WITHDRAWN)))
            {
                final ReportSupplyEncoder command = new ReportSupplyEncoder()
                    .wrapAndApplyHeader(new ExpandableArrayBuffer(), 0, new MessageHeaderEncoder())
                    .version(game.version)
                    .putGameType(GameTypes.bytesOf(game.game), 0).supply(supply.state).startsMax(supply.startsMax);
                if (!master.test(new UnsafeBuffer(command.buffer(), 0, command.limit())))
                {
                    return false;
                }
                reported.compute(game, (same, old) -> next.get(game));
            }
        }
        handled = next;
        return true;
    }

    /**
     * Returns the source of futures for an instance. Each completes when the master has the commands that the workers
     * have written so far, or fails if the master has removed this node meanwhile. Thread-safe.
     */
    Supplier<CompletableFuture<Void>> newConfirmer()
    {
        final int lostBefore = linksLost;
        return () ->
        {
            final CompletableFuture<Void> applied = new CompletableFuture<>();
            confirmations.add(applied);
            wake.run();
            return applied.thenRun(() ->
            {
                if (linksLost != lostBefore)
                {
                    throw new SdkRefusal(RefusalCode.INSTANCE_ENDED, "the master has given up this node");
                }
            });
        };
    }

    /** Removes a future of {@link #newConfirmer} that the game agent must complete, or returns null. */
    public CompletableFuture<Void> nextConfirmation()
    {
        return confirmations.poll();
    }

    /** Calls a method of a service. Thread-safe. @param accountId or 0. @throws SdkRefusal RATE_LIMITED. */
    public CompletableFuture<ObjectNode> call(
        final long accountId, final long keyHash, final String method, final String arguments)
    {
        if (openCalls.get() >= CALLS_MAX)
        {
            throw new SdkRefusal(RefusalCode.RATE_LIMITED, CALLS_MAX + " calls of this node have no outcome yet");
        }
        final PendingCall call = new PendingCall();
        call.accountId = accountId;
        call.message = (id) ->
        {
            final CallForEngineEncoder packet = new CallForEngineEncoder()
                .wrapAndApplyHeader(new ExpandableArrayBuffer(), 0, new MessageHeaderEncoder()).requestId(id)
                .accountId(accountId).keyHash(keyHash).nodeId(nodeId).method(method).arguments(arguments);
            return new UnsafeBuffer(packet.buffer(), 0, packet.limit());
        };
        openCalls.incrementAndGet();
        added.add(call);
        wake.run();
        return call.outcome;
    }

    public void on(final SlotsChangedDecoder event)
    {
        worldNodes.on(event);
    }

    /** Sends the calls that are new or due again. Allocates nothing without calls. @return work done. */
    public int poll(final long nowNs, final MessageHandler toWorld)
    {
        int sent = 0;
        for (PendingCall call = added.poll(); call != null; call = added.poll(), sent++)
        {
            dueNs = pending.isEmpty() ? nowNs + SlotTable.REPEAT_NS : dueNs;
            // The time keeps the ids apart from those of an earlier process.
            requestId = requestId == 0 ? nowNs : requestId;
            send(++requestId, call, nowNs, toWorld);
        }
        while (!pending.isEmpty() && nowNs - dueNs >= 0)
        {
            final long id = pending.keySet().iterator().next();
            dueNs = pending.get(id).dueNs;
            if (nowNs - dueNs >= 0)
            {
                send(id, pending.remove(id), nowNs, toWorld);
            }
        }
        return sent;
    }

    private void send(final long id, final PendingCall call, final long nowNs, final MessageHandler toWorld)
    {
        if (worldNodes.epoch() == 0 && isLinkUp && call.attempts > 0)
        {
            end(call).completeExceptionally(new SdkRefusal(RefusalCode.METHOD_UNKNOWN,
                "the cluster has no world node"));
            return;
        }
        if (!worldNodes.isEmpty())
        {
            final DirectBuffer message = call.message.apply(id);
            toWorld.onMessage(
                worldNodes.nodeOf(call.accountId, call.attempts), new UnsafeBuffer(message), 0, message.capacity());
        }
        call.attempts++;
        call.dueNs = nowNs + SlotTable.REPEAT_NS;
        pending.put(id, call);
    }

    public void on(final EngineCallEndedDecoder packet)
    {
        final PendingCall call = pending.remove(packet.requestId());
        final byte[] bytes = new byte[packet.textLength()];
        packet.getText(bytes, 0, bytes.length);
        final String text = new String(bytes, UTF_8);
        if (call != null && packet.code() == RefusalCode.NONE)
        {
            end(call).complete(JSON.createObjectNode()
                .putRawValue("result", new RawValue(text.isEmpty() ? "null" : text)));
        }
        else if (call != null)
        {
            end(call).completeExceptionally(new SdkRefusal(packet.code(), text));
        }
    }

    private CompletableFuture<ObjectNode> end(final PendingCall call)
    {
        openCalls.decrementAndGet();
        return call.outcome;
    }

    /** True if each call has its outcome. Thread-safe. */
    public boolean isSettled()
    {
        return openCalls.get() == 0;
    }
}
