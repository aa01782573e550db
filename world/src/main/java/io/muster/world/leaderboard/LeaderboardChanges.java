package io.muster.world.leaderboard;

import io.muster.codecs.BooleanType;
import io.muster.codecs.LeaderboardChangedDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.world.link.Outbox;
import io.muster.world.link.ReadRefusal;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Sends the changes of operators to the master. Each has a key, by which the master applies a repeated change once. A
 * future fails with a {@link ReadRefusal}, or stays open if the link ends; the caller then completes it by a timeout.
 */
public final class LeaderboardChanges
{
    private final Map<Long, CompletableFuture<ChangedScore>> pending = new ConcurrentHashMap<>();
    private final Outbox outbox;

    /** The result of a change, with the entry after a score or before a strike. A repetition has only zeros. */
    public record ChangedScore(
        boolean isRepeated, int season, int rank, long value, int subValue, long instanceId, int tick)
    {
    }

    public LeaderboardChanges(final Outbox outbox)
    {
        this.outbox = outbox;
    }

    /** Sends DefineLeaderboard, ReportScore or ChangeLeaderboard. @param key of the command; not 0. */
    public CompletableFuture<ChangedScore> send(final long key, final Outbox.Encoding command)
    {
        final CompletableFuture<ChangedScore> reply = pending.computeIfAbsent(key, (it) -> new CompletableFuture<>());
        reply.whenComplete((changed, error) -> pending.remove(key, reply));
        outbox.command(command);
        return reply;
    }

    public void on(final LeaderboardChangedDecoder event)
    {
        final CompletableFuture<ChangedScore> reply = pending.get(event.key());
        if (reply != null && event.code() != RefusalCode.NONE)
        {
            reply.completeExceptionally(new ReadRefusal(event.code()));
        }
        else if (reply != null)
        {
            reply.complete(new ChangedScore(event.isRepeated() == BooleanType.TRUE, event.season(),
                event.rank(), event.value(), event.subValue(), event.instanceId(), event.tick()));
        }
    }
}
