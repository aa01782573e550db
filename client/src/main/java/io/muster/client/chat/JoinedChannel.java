package io.muster.client.chat;

import io.muster.client.call.CallRefusedException;
import io.muster.codecs.ChatEntryKind;
import io.muster.codecs.player.Messages.ChatFollowed;
import io.muster.codecs.player.Messages.ChatRead;
import io.muster.codecs.player.RefusalClass;

import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Passes the entries of one channel to a listener, once and in order, and reads those that have not arrived. */
final class JoinedChannel
{
    /** Entries that wait behind a gap. Further ones are dropped, and read later. */
    private static final int EARLY_MAX = 256;
    private static final int PAGE_MESSAGES = 50;
    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(1);

    final ChatChannel channel;
    final CompletableFuture<Long> joined;

    ChatListener listener;
    long channelId;
    boolean isEnded;

    private final TreeMap<Long, ReceivedEntry> early = new TreeMap<>();
    private final ChatSession session;

    private long delivered;
    private long known;
    private long knownAtRead;
    private boolean isStarted;
    private boolean isFollowed;
    private boolean isReadNeeded;
    private boolean isCalling;
    private boolean isPaused;
    private long pausedNs;

    JoinedChannel(final ChatSession session, final ChatChannel channel, final CompletableFuture<Long> joined)
    {
        this.session = session;
        this.channel = channel;
        this.joined = joined;
    }

    /** The session node of a new connection knows nothing of this reader. */
    void onWelcome()
    {
        isFollowed = false;
    }

    void poll(final long nowNs)
    {
        if (isCalling || isEnded || isPaused && nowNs - pausedNs < RETRY_NS)
        {
            return;
        }
        isPaused = false;
        if (!isFollowed)
        {
            call(session.follow(channel), this::onFollowed);
        }
        else if (isReadNeeded || known > delivered)
        {
            knownAtRead = known;
            call(session.read(channel, delivered, true, isStarted ? PAGE_MESSAGES : 0), this::onPage);
        }
    }

    private <R> void call(final CompletableFuture<R> call, final Consumer<R> onReply)
    {
        isCalling = true;
        call.whenComplete((reply, error) ->
        {
            isCalling = false;
            if (error == null)
            {
                onReply.accept(reply);
            }
            else
            {
                onRefused((CallRefusedException)error);
            }
        });
    }

    private void onRefused(final CallRefusedException refusal)
    {
        isPaused = isStarted && RefusalClass.OUTAGE.has(refusal.code());
        pausedNs = session.nowNs();
        if (!isPaused)
        {
            end(refusal);
        }
    }

    /** The read starts after the session node has the reader, so each message is in the page or arrives later. */
    private void onFollowed(final ChatFollowed reply)
    {
        channelId = reply.channelId();
        isFollowed = true;
        isReadNeeded = true;
        if (isEnded)
        {
            session.unfollowIfUnused(channelId);
        }
    }

    private void onPage(final ChatRead page)
    {
        isReadNeeded = false;
        known = Math.max(known, page.last());
        if (isStarted)
        {
            final long missed = page.missed();
            if (missed > 0 && !isEnded)
            {
                session.callback(() -> listener.onMissed(channel, missed));
            }
            ReceivedEntry.allOf(page).forEach(this::deliver);
            // A number that the store does not have, as after a restore, must not be read in a tight loop.
            isPaused = page.last() < knownAtRead;
            pausedNs = session.nowNs();
            delivered = Math.max(delivered, page.reached());
        }
        else
        {
            isStarted = true;
            delivered = channel.hasReadMark() ? page.seen() : page.last();
            joined.complete(delivered);
        }
        deliverEarly();
    }

    void onEntry(final ReceivedEntry entry)
    {
        onLast(entry.number());
        if (early.size() < EARLY_MAX)
        {
            early.put(entry.number(), entry);
        }
        deliverEarly();
    }

    void onLast(final long last)
    {
        known = Math.max(known, last);
    }

    private void deliverEarly()
    {
        while (isStarted && !early.isEmpty() && early.firstKey() <= delivered + 1)
        {
            deliver(early.pollFirstEntry().getValue());
        }
    }

    private void deliver(final ReceivedEntry entry)
    {
        if (entry.number() <= delivered || isEnded)
        {
            return;
        }
        delivered = entry.number();
        if (entry.isMessage())
        {
            session.callback(() -> listener.onMessage(entry.toMessage(channel, channelId)));
        }
        else if (entry.kind() == ChatEntryKind.REMOVAL.value())
        {
            session.callback(() -> listener.onRemoved(channel, entry.subject()));
        }
    }

    void end(final CallRefusedException refusal)
    {
        if (!isEnded)
        {
            session.remove(this);
            if (!joined.completeExceptionally(refusal))
            {
                session.callback(() -> listener.onEnded(channel, refusal.code()));
            }
        }
    }
}
