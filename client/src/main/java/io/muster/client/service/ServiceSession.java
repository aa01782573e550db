package io.muster.client.service;

import io.muster.client.call.CallRefusedException;
import io.muster.client.call.PendingCalls;
import io.muster.client.facet.Facet;
import io.muster.codecs.ArgumentsStringEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.player.Messages.CallService;
import io.muster.codecs.player.Messages.NoticesRead;
import io.muster.codecs.player.Messages.ReadNotices;
import io.muster.codecs.world.StoreLimits;

import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The facet of services. Applications use it as {@link PlayerServices}. */
public final class ServiceSession implements PlayerServices, Facet
{
    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(3);

    private final PendingCalls calls;
    private final Supplier<String> configs;
    private final long writer;

    private Consumer<ReceivedNotice> listener;
    private long lastNumber;
    private long handled;
    private boolean isDue;
    private boolean isReading;
    private boolean hasFailed;
    private long readNs;

    /**
     * @param configs returns the field of CallService.
     * @param writer  a random number, which keeps the calls of this player apart from those of other clients.
     */
    public ServiceSession(final PendingCalls calls, final Supplier<String> configs, final long writer)
    {
        this.configs = configs;
        this.calls = calls;
        this.writer = writer;
    }

    @Override
    public CompletableFuture<String> call(final String method, final String arguments)
    {
        if (arguments.getBytes(StandardCharsets.UTF_8).length > ArgumentsStringEncoder.lengthMaxValue() ||
            method.getBytes(StandardCharsets.UTF_8).length > StoreLimits.NAME_BYTES_MAX)
        {
            return CompletableFuture.failedFuture(new CallRefusedException(RefusalCode.PAYLOAD_TOO_LARGE));
        }
        final StringBuilder result = new StringBuilder();
        final CallService call =
            new CallService().takesParts(true).method(method).arguments(arguments).configs(configs.get());
        return calls.start(call, writer, ++lastNumber, (part) ->
        {
            result.append(part.result());
            call.start(part.nextStart());
            return part.nextStart() > 0;
        }).thenApply((last) -> result.toString());
    }

    @Override
    public void watchNotices(final Consumer<ReceivedNotice> newListener)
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
            calls.start(new ReadNotices().handled(handled)).whenComplete(this::onRead);
        }
    }

    private void onRead(final NoticesRead page, final Throwable failure)
    {
        isReading = false;
        hasFailed = failure != null &&
            !(failure instanceof CallRefusedException refusal && refusal.code() == RefusalCode.ACCOUNT_REQUIRED);
        if (failure != null)
        {
            return;
        }
        handled = 0;
        for (final NoticesRead.NoticesEntry it : page.notices())
        {
            final ReceivedNotice notice = new ReceivedNotice(it.timeMs(), it.sender(), it.name(), it.contents());
            if (listener != null)
            {
                handled = it.number();
                isDue = true;
                listener.accept(notice);
            }
        }
    }
}
