package io.muster.world.asset;

import io.muster.codecs.AssetDefinedDecoder;
import io.muster.codecs.BooleanType;
import io.muster.codecs.DefineAssetEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.world.AssetIds;
import io.muster.node.time.RunTimeout;
import io.muster.world.link.Outbox;
import io.muster.world.link.RecordSearch;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** Reads and changes the master's table of assets. Any thread may call the methods, and none blocks. */
public final class Assets
{
    private static final String TABLE = "assets";

    /** A command without a reply is forgotten after this time, since it may be lost with the link. */
    private static final int REPLY_WAIT_S = 10;

    private final Map<Long, CompletableFuture<RefusalCode>> commands = new ConcurrentHashMap<>();
    private final AtomicLong lastCommandId = new AtomicLong();
    private final Outbox outbox;

    public Assets(final Outbox outbox)
    {
        this.outbox = outbox;
    }

    /** Reads for each defined asset if it is tradable, in the order of the names. */
    public CompletableFuture<Map<String, Boolean>> list()
    {
        return addPages(new RecordSearch(TABLE), new TreeMap<>());
    }

    public CompletableFuture<Boolean> isTradable(final String asset)
    {
        final long id = AssetIds.of(new UnsafeBuffer(asset.getBytes(StandardCharsets.UTF_8)));
        return addPages(new RecordSearch(TABLE).where("id", id), new TreeMap<>())
            .thenApply((found) -> found.getOrDefault(asset, false));
    }

    private CompletableFuture<Map<String, Boolean>> addPages(final RecordSearch search, final Map<String, Boolean> all)
    {
        return outbox.queries().find(search).thenCompose((page) ->
        {
            page.records().forEach((it) -> all.put(it.path("name").asText(), it.path("tradable").asBoolean()));
            return page.next() == null ?
                CompletableFuture.completedFuture(all) : addPages(search.after(page.next()), all);
        });
    }

    /** Applies the decision of an operator. @return NONE or the refusal; MASTER_UNAVAILABLE if unknown. */
    public CompletableFuture<RefusalCode> define(final String asset, final boolean isTradable)
    {
        final long commandId = lastCommandId.incrementAndGet();
        final CompletableFuture<RefusalCode> reply = new CompletableFuture<>();
        commands.put(commandId, reply);
        outbox.command((buffer, header) -> new DefineAssetEncoder().wrapAndApplyHeader(buffer, 0, header)
            .commandId(commandId).isTradable(isTradable ? BooleanType.TRUE : BooleanType.FALSE).asset(asset).limit());
        return RunTimeout.completeAfter(reply, RefusalCode.MASTER_UNAVAILABLE, REPLY_WAIT_S, TimeUnit.SECONDS)
            .whenComplete((code, error) -> commands.remove(commandId));
    }

    public void on(final AssetDefinedDecoder event)
    {
        final CompletableFuture<RefusalCode> reply = commands.get(event.commandId());
        if (reply != null)
        {
            reply.complete(event.code());
        }
    }
}
