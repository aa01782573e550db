package io.muster.world.feed;

import io.muster.codecs.AcknowledgeFeedEncoder;
import io.muster.codecs.AcknowledgeFeedEntryEncoder;
import io.muster.codecs.FeedAppendedDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.world.link.Outbox;
import io.muster.world.link.ReadRefusal;
import io.muster.world.sql.DatabaseException;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Hands the entries of the master's feed to the features, in {@link FeedLane lanes}, and acknowledges the entries that
 * have had their effect. An entry whose future fails is repeated a second later, and the later entries of its lane
 * wait. So a feature completes the future normally if a repeat cannot help. An entry that the database rejects is
 * logged and skipped; an entry that moves assets or scores therefore fails as in an outage.
 */
public final class FeedReader
{
    private static final long REPEAT_NS = TimeUnit.SECONDS.toNanos(1);
    /** Entries whose events the store does not have yet. Further entries with events wait. */
    private static final int EMITTED_MAX = 1_024;

    private final NavigableMap<Long, OpenEntry> unfinished = new TreeMap<>();
    private final Map<Long, Deque<OpenEntry>> lanes = new HashMap<>();
    private final Queue<OpenEntry> ended = new ConcurrentLinkedQueue<>();
    private final Queue<OpenEntry> failed = new ArrayDeque<>();
    private final Queue<OpenEntry> emitted = new ArrayDeque<>();
    private final List<OpenEntry> finished = new ArrayList<>();
    private final Function<FeedEntry, FeedLane> laneOf;
    private final Function<FeedEntry, CompletableFuture<?>> features;
    private final Supplier<CompletableFuture<?>> eventsStored;
    private final Outbox outbox;
    private final Consumer<String> warnings;

    private long lastNumber;

    /** An entry with its progress. */
    private static final class OpenEntry
    {
        private final FeedEntry entry;
        private final FeedLane lane;
        private final long recordId;
        private CompletableFuture<?> effect;
        private boolean hasFailed;
        private long repeatNs;

        private OpenEntry(final FeedEntry entry, final FeedLane lane, final long recordId)
        {
            this.entry = entry;
            this.lane = lane;
            this.recordId = recordId;
        }
    }

    /**
     * @param features     applies an entry without blocking.
     * @param eventsStored returns a future that completes when the events that were emitted so far are in the store.
     */
    public FeedReader(
        final Function<FeedEntry, FeedLane> laneOf,
        final Function<FeedEntry, CompletableFuture<?>> features,
        final Supplier<CompletableFuture<?>> eventsStored,
        final Outbox outbox,
        final Consumer<String> warnings)
    {
        this.laneOf = laneOf;
        this.features = features;
        this.eventsStored = eventsStored;
        this.outbox = outbox;
        this.warnings = warnings;
    }

    /** A node that becomes the reader again gets all entries again, so the master's feed bounds those that wait. */
    public void on(final FeedAppendedDecoder event)
    {
        if (event.number() <= lastNumber)
        {
            unfinished.clear();
            lanes.clear();
            failed.clear();
            emitted.clear();
        }
        lastNumber = event.number();

        final byte[] message = new byte[event.messageLength()];
        event.getMessage(message, 0, message.length);
        final FeedEntry entry = new FeedEntry(lastNumber, event.timeMs(), new UnsafeBuffer(message));
        final OpenEntry step = new OpenEntry(entry, laneOf.apply(entry), event.recordId());
        unfinished.put(lastNumber, step);
        lanes.computeIfAbsent(step.lane.owner(), (owner) -> new ArrayDeque<>()).add(step);
        advance(step.lane.owner());
    }

    /** Takes the results of entries, and applies the entries that are due. @return work done. */
    public int poll(final long nowNs)
    {
        int work = 0;
        for (; !failed.isEmpty() && nowNs - failed.peek().repeatNs >= 0; work++)
        {
            start(failed.remove());
        }
        for (; !ended.isEmpty(); work++)
        {
            onEnded(ended.remove(), nowNs);
        }
        for (; !emitted.isEmpty() && emitted.peek().effect.isDone(); work++)
        {
            finished.add(emitted.remove());
            advance(FeedLane.EVENTS.owner());
        }
        if (!finished.isEmpty())
        {
            acknowledge();
        }

        return work;
    }

    private void onEnded(final OpenEntry step, final long nowNs)
    {
        if (unfinished.get(step.entry.number()) != step)
        {
            return;
        }

        final long owner = step.lane.owner();
        if (step.effect.isCompletedExceptionally())
        {
            step.hasFailed = true;
            step.repeatNs = nowNs + REPEAT_NS;
            failed.add(step);
        }
        else if (owner == FeedLane.EVENTS.owner())
        {
            lanes.get(owner).remove(step);
            step.effect = eventsStored.get();
            step.effect.thenRun(outbox::wake);
            emitted.add(step);
        }
        else
        {
            lanes.get(owner).remove(step);
            finished.add(step);
        }
        advance(owner);
    }

    /** Starts the next entry of a lane, unless it must wait. */
    private void advance(final long owner)
    {
        final Deque<OpenEntry> lane = lanes.computeIfPresent(owner, (ignored, steps) -> steps.isEmpty() ? null : steps);
        if (lane == null || owner == FeedLane.EVENTS.owner() && emitted.size() >= EMITTED_MAX)
        {
            return;
        }

        final Set<Long> stalledPartners = new HashSet<>();
        for (final OpenEntry step : lane)
        {
            if (step.hasFailed && step.lane.partner() != 0)
            {
                stalledPartners.add(step.lane.partner());
            }
            else if (!stalledPartners.contains(step.lane.partner()))
            {
                if (step.effect == null && (!step.lane.isBarrier() || stalledPartners.isEmpty()))
                {
                    start(step);
                }
                return;
            }
        }
    }

    private void start(final OpenEntry step)
    {
        step.effect = apply(step.entry);
        step.effect.whenComplete((result, error) ->
        {
            ended.add(step);
            outbox.wake();
        });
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

    private void acknowledge()
    {
        final long oldestBefore = unfinished.firstKey();
        finished.forEach((step) -> unfinished.remove(step.entry.number()));
        final long doneUpTo = unfinished.isEmpty() ? lastNumber : unfinished.firstKey() - 1;
        if (doneUpTo >= oldestBefore)
        {
            outbox.command((buffer, header) ->
                new AcknowledgeFeedEncoder().wrapAndApplyHeader(buffer, 0, header).number(doneUpTo).limit());
        }

        for (final OpenEntry step : finished)
        {
            if (step.entry.number() > doneUpTo)
            {
                outbox.command((buffer, header) -> new AcknowledgeFeedEntryEncoder()
                    .wrapAndApplyHeader(buffer, 0, header).recordId(step.recordId).number(step.entry.number()).limit());
            }
        }
        finished.clear();
    }
}
