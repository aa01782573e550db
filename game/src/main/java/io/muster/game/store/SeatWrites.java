package io.muster.game.store;

import io.muster.game.runner.GameWrite;

import java.util.ArrayDeque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.Executor;

/**
 * Carries the writes and releases of the seats of one instance to the spool, and counts them until their outcomes.
 * <p>
 * A primary passes them through its gate, which waits for the standby. A standby keeps them instead. It makes the same
 * writes with the same ids, so after a takeover it repeats those without an outcome, and the store applies each once.
 * Every other instance keeps its writes too while there is room, since the seed of a saved game contains them.
 */
final class SeatWrites
{
    /** Limit of the writes that the standbys of one worker keep. Beyond it a standby gives up. */
    static final long KEPT_BYTES_MAX = 16 << 20;

    /** More than the bytes of a write or a change beside its contents. */
    static final int OVERHEAD_BYTES = 128;

    private static final GameWrite RELEASE = new GameWrite(0, 0, List.of());

    /** The holdings that wait for an outcome. */
    final Set<Holding> unresolved = new LinkedHashSet<>();

    /** Null in a standby. */
    Executor gate = Runnable::run;

    private final StoreClient client;

    SeatWrites(final StoreClient client)
    {
        this.client = client;
    }

    void release(final Holding holding)
    {
        write(holding, RELEASE);
    }

    void write(final Holding holding, final GameWrite write)
    {
        holding.writeCount++;
        unresolved.add(holding);
        keep(holding, write);
        if (gate != null)
        {
            gate.execute(() -> submit(holding, write));
        }
    }

    /** Adds the next write without an outcome. A write without changes is a release. */
    void keep(final Holding holding, final GameWrite write)
    {
        if (gate != null && client.unresolvedBytes > KEPT_BYTES_MAX)
        {
            discardKept(holding);
            return;
        }
        holding.kept = holding.kept == null ? new ArrayDeque<>() : holding.kept;
        holding.kept.add(write.changes().isEmpty() ? RELEASE : write);
        count(bytesOf(write));
    }

    private void count(final long bytes)
    {
        client.keptBytes += gate == null ? bytes : 0;
        client.unresolvedBytes += gate == null ? 0 : bytes;
    }

    private void submit(final Holding holding, final GameWrite write)
    {
        client.channel.submitWrite(bytesOf(write),
            write == RELEASE ? (agent) -> agent.release(holding) : (agent) -> agent.write(holding, write));
    }

    /** Counts the outcome of the oldest write or release of a seat. */
    void onOutcome(final long accountId, final long fence)
    {
        final Holding holding =
            unresolved.stream().filter((it) -> it.owner == accountId && it.fence == fence).findFirst().orElse(null);
        if (holding == null)
        {
            return;
        }
        if (isKept(holding))
        {
            count(-bytesOf(holding.kept.remove()));
        }
        if (++holding.outcomeCount == holding.writeCount)
        {
            unresolved.remove(holding);
        }
    }

    /** True if a standby has each write without an outcome. It lacks those from before its seed. */
    boolean areAllKept()
    {
        return unresolved.isEmpty() || unresolved.stream().allMatch(SeatWrites::isKept);
    }

    private static boolean isKept(final Holding holding)
    {
        return holding.kept != null && holding.kept.size() == holding.writeCount - holding.outcomeCount;
    }

    /** Gives a seat of a standby to the spool of this node, with its kept writes. */
    void adopt(final Holding holding, final boolean isSeated)
    {
        final long lastNumber = holding.outcomeCount;
        final boolean isHeld = isSeated || holding.kept != null && holding.kept.contains(RELEASE);
        client.channel.submitWrite(OVERHEAD_BYTES, (agent) -> agent.adopt(holding, lastNumber, isHeld));
        if (holding.kept != null)
        {
            holding.kept.forEach((write) -> submit(holding, write));
            client.keptBytes -= bytesOf(holding.kept);
            client.unresolvedBytes += bytesOf(holding.kept);
        }
    }

    void discardKept(final Holding holding)
    {
        if (holding.kept != null)
        {
            count(-bytesOf(holding.kept));
            holding.kept = null;
        }
    }

    /** Forgets the writes of an instance that has ended, which gets no further outcome. A standby still needs them. */
    void onClosed()
    {
        if (gate != null)
        {
            unresolved.forEach(this::discardKept);
        }
    }

    private static long bytesOf(final Queue<GameWrite> kept)
    {
        return kept.stream().mapToLong(SeatWrites::bytesOf).sum();
    }

    private static int bytesOf(final GameWrite write)
    {
        return Math.max(
            OVERHEAD_BYTES, write.changes().stream().mapToInt((it) -> OVERHEAD_BYTES + it.contents().capacity()).sum());
    }
}
