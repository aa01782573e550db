package io.muster.client.version;

import io.muster.client.call.CallRefusedException;
import io.muster.client.facet.Facet;
import io.muster.client.facet.FacetChannel;
import io.muster.codecs.ConfigsStringEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.game.typed.wire.GameShape;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** The balance data that the application has got last. Calls name it, and the listener learns of newer data. */
public final class ShownConfigs implements Facet
{
    private static final long CHECK_NS = TimeUnit.SECONDS.toNanos(1);

    private final Map<String, Shown> byName = new LinkedHashMap<>();
    private final FacetChannel channel;
    private final BiFunction<String, String, CompletableFuture<String>> read;

    private Consumer<String> listener;
    private CompletableFuture<?> check = CompletableFuture.completedFuture(null);
    private boolean isDue;
    private long checkedNs;

    private record Shown(String game, long hash)
    {
    }

    /** @param read returns the text for a game and a name. */
    ShownConfigs(final FacetChannel channel, final BiFunction<String, String, CompletableFuture<String>> read)
    {
        this.channel = channel;
        this.read = read;
    }

    CompletableFuture<String> handOut(final String game, final String name)
    {
        return read.apply(game, name).thenApply((text) ->
        {
            byName.put(name, new Shown(game, GameShape.hashOf(text)));
            return text;
        });
    }

    void listen(final Consumer<String> newListener)
    {
        listener = newListener;
    }

    /** Returns the field {@code configs} of CallService. */
    public String entries()
    {
        final String all = byName.entrySet().stream().map((it) -> it.getKey() + "=" + it.getValue().hash + ";")
            .collect(Collectors.joining());
        return all.substring(0, Math.min(all.length(), ConfigsStringEncoder.lengthMaxValue()));
    }

    /** Handles VersionReplaced, and a refusal with CONFIG_CHANGED. */
    public void onChanged()
    {
        isDue = true;
    }

    @Override
    public void onWelcome(final long latestEventSeq)
    {
        isDue |= !byName.isEmpty();
    }

    @Override
    public void poll(final long nowNs)
    {
        if (isDue && listener != null && check.isDone() && Math.abs(nowNs - checkedNs) >= CHECK_NS)
        {
            isDue = false;
            checkedNs = nowNs;
            List.copyOf(byName.keySet()).forEach((name) -> check = check.thenCompose((done) -> compare(name)));
        }
    }

    /** The future never fails. */
    private CompletableFuture<Void> compare(final String name)
    {
        return read.apply(byName.get(name).game, name).handle((text, failure) ->
        {
            if (failure != null)
            {
                isDue |= !(failure.getCause() instanceof CallRefusedException refusal &&
                    refusal.code() == RefusalCode.VERSION_UNKNOWN);
            }
            else if (listener != null && GameShape.hashOf(text) != byName.get(name).hash)
            {
                channel.callback(() -> listener.accept(name));
            }
            return null;
        });
    }
}
