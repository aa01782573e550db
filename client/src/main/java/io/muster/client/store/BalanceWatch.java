package io.muster.client.store;

import io.muster.client.call.CallRefusedException;
import io.muster.client.facet.Facet;
import io.muster.codecs.RefusalCode;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Reads the balances whenever they may have changed. One read runs at a time, so no older result follows a newer. */
public final class BalanceWatch implements Facet
{
    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(3);

    private final Supplier<CompletableFuture<Map<String, Long>>> read;

    private Consumer<Map<String, Long>> listener;
    private boolean isDue;
    private boolean isReading;
    private boolean hasFailed;
    private long readNs;

    BalanceWatch(final Supplier<CompletableFuture<Map<String, Long>>> read)
    {
        this.read = read;
    }

    void listen(final Consumer<Map<String, Long>> newListener)
    {
        listener = newListener;
        isDue = true;
    }

    /** Handles BalancesChanged. */
    public void onChanged()
    {
        isDue = true;
    }

    @Override
    public void onWelcome(final long latestEventSeq)
    {
        isDue = true;
    }

    @Override
    public void poll(final long nowNs)
    {
        if (listener != null && !isReading && (isDue || hasFailed && nowNs - readNs >= RETRY_NS))
        {
            isDue = false;
            isReading = true;
            readNs = nowNs;
            read.get().whenComplete(this::onRead);
        }
    }

    private void onRead(final Map<String, Long> balances, final Throwable failure)
    {
        isReading = false;
        hasFailed = failure != null && !(failure.getCause() instanceof CallRefusedException refusal &&
            refusal.code() == RefusalCode.ACCOUNT_REQUIRED);
        if (failure == null && listener != null)
        {
            listener.accept(balances);
        }
    }
}
