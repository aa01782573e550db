package io.muster.world.feed;

import io.muster.codecs.AcknowledgeFeedEncoder;
import io.muster.codecs.FeedAppendedDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.world.link.Outbox;
import io.muster.world.link.ReadRefusal;
import io.muster.world.sql.DatabaseException;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Hands the entries of the master's feed to the features, one at a time, and acknowledges the entries that have had
 * their effect. An entry whose future fails is repeated a second later, and the later entries wait. So a feature
 * completes the future normally if a repeat cannot help. An entry that the database rejects is logged and skipped.
 */
public final class FeedReader
{
    private static final long REPEAT_NS = TimeUnit.SECONDS.toNanos(1);

    private final Deque<FeedEntry> waiting = new ArrayDeque<>();
    private final Function<FeedEntry, CompletableFuture<?>> features;
    private final Supplier<CompletableFuture<?>> eventsStored;
    private final Outbox outbox;
    private final Consumer<String> warnings;

    private FeedEntry present;
    private CompletableFuture<?> effect;
    private long failedNs;
    private boolean hasFailed;
    private long unacknowledged;
    private CompletableFuture<?> acknowledgement = CompletableFuture.completedFuture(null);

    /**
     * @param features     applies an entry without blocking.
     * @param eventsStored returns a future that completes when the events that were emitted so far are in the store.
     */
    public FeedReader(
        final Function<FeedEntry, CompletableFuture<?>> features,
        final Supplier<CompletableFuture<?>> eventsStored,
        final Outbox outbox,
        final Consumer<String> warnings)
    {
        this.features = features;
        this.eventsStored = eventsStored;
        this.outbox = outbox;
        this.warnings = warnings;
    }

    /** A node that becomes the reader again gets all entries again, so the master's window bounds those that wait. */
    public void on(final FeedAppendedDecoder event)
    {
        final long number = event.number();
        if (!waiting.isEmpty() && number <= waiting.getLast().number())
        {
            waiting.clear();
        }

        final byte[] message = new byte[event.messageLength()];
        event.getMessage(message, 0, message.length);
        waiting.add(new FeedEntry(number, event.timeMs(), new UnsafeBuffer(message)));
    }

    /** Applies the entries that are due. @return work done. */
    public int poll(final long nowNs)
    {
        int started = 0;
        while (isReady(nowNs) && !waiting.isEmpty())
        {
            present = waiting.getFirst();
            effect = apply(present);
            effect.whenComplete((result, error) -> outbox.wake());
            started++;
        }

        return started + acknowledge();
    }

    private CompletableFuture<?> apply(final FeedEntry entry)
    {
        return features.apply(entry).exceptionally((error) ->
        {
            final Throwable cause = error instanceof CompletionException ? error.getCause() : error;
            if (ReadRefusal.codeOf(cause, RefusalCode.NONE) == RefusalCode.STORE_REJECTED ||
                cause instanceof DatabaseException failure && failure.isRejected())
            {
                warnings.accept("entry " + entry.number() + " of the feed is skipped, because the store rejects it");
                return null;
            }
            throw new CompletionException(cause);
        });
    }

    /** Takes the result of the present entry. @return true if an entry may start. */
    private boolean isReady(final long nowNs)
    {
        if (effect != null && effect.isDone())
        {
            hasFailed = effect.isCompletedExceptionally();
            failedNs = nowNs;
            effect = null;
            if (!hasFailed && waiting.peekFirst() == present)
            {
                unacknowledged = waiting.removeFirst().number();
            }
        }

        return effect == null && (!hasFailed || nowNs - failedNs >= REPEAT_NS);
    }

    private int acknowledge()
    {
        if (unacknowledged == 0 || !acknowledgement.isDone())
        {
            return 0;
        }

        final long number = unacknowledged;
        unacknowledged = 0;
        acknowledgement = eventsStored.get().thenRun(() -> outbox.command((buffer, header) ->
            new AcknowledgeFeedEncoder().wrapAndApplyHeader(buffer, 0, header).number(number).limit()));
        return 1;
    }
}
