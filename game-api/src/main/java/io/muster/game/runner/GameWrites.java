package io.muster.game.runner;

import io.muster.game.BalanceChange;
import io.muster.game.Change;
import io.muster.game.DocumentChange;
import io.muster.game.DocumentCollection;
import io.muster.game.GameType;
import io.muster.game.Player;
import io.muster.game.Stage;
import io.muster.game.WriteOutcome;
import io.muster.game.WriteOutcome.Cause;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;

/** Numbers and validates the writes of one game, and queues their outcomes for the next tick. */
final class GameWrites
{
    /** The writes of one tick may have so many MiB, and one more for each seat, which holds a whole account. */
    private static final int TICK_MIB_MIN = 16;

    /** A smaller or refused write counts as so many bytes, since the host keeps a record of each. */
    private static final int COUNTED_BYTES_MIN = 512;

    /** A message of the store that waits for the next tick. */
    sealed interface StoreNotice
    {
    }

    record QueuedChange(int seat, BalanceChange change) implements StoreNotice
    {
    }

    record QueuedDocument(int seat, DocumentChange change) implements StoreNotice
    {
    }

    /** @param userId finds the seat of a visitor, who has no account id. */
    record QueuedOutcome(WriteOutcome outcome, long userId) implements StoreNotice
    {
        boolean isFor(final Player player)
        {
            return player.accountId() == outcome.accountId() && (player.hasAccount() || player.userId() == userId);
        }
    }

    final Queue<StoreNotice> outcomes = new ArrayDeque<>();
    private final GameType type;
    private final int tickMibMax;
    GameListener listener;
    long count;
    private long countedTick;
    private long tickBytes;

    GameWrites(final GameSetup setup, final GameListener listener)
    {
        type = setup.type();
        tickMibMax = TICK_MIB_MIN + setup.seatsMax();
        this.listener = listener;
    }

    long write(final Player player, final List<Change> changes, final long tick)
    {
        changes.stream().filter(Change::isOfDocument).forEach(this::checkAccess);
        final GameWrite write = new GameWrite(count + 1, player.accountId(), changes);
        final Cause cause = refusalOf(write);
        countBytes(cause == Cause.NONE ? bytesOf(changes) : 0, tick);
        count++;
        if (cause == Cause.NONE)
        {
            listener.onWrite(write);
        }
        else
        {
            listener.onWriteRefused(write, cause);
            outcomes.add(new QueuedOutcome(WriteOutcome.refused(count, player.accountId(), cause), player.userId()));
        }
        return write.number();
    }

    private void checkAccess(final Change change)
    {
        final String name = collectionOf(change).name();
        if (type.readOnlyCollections().contains(name) != change.isCondition())
        {
            throw new IllegalArgumentException("the game type " + type.name() + (change.isCondition() ?
                " holds the collection '" + name + "', so use Change.ifVersion and not a condition" :
                " loads the collection '" + name + "' read-only, so only a service can change it"));
        }
    }

    /** A host can pause a game only between ticks. A refusal would not help, because its outcome needs memory too. */
    private void countBytes(final long bytes, final long tick)
    {
        tickBytes = (tick == countedTick ? tickBytes : 0) + Math.max(COUNTED_BYTES_MIN, bytes);
        countedTick = tick;
        if (tickBytes > (long)tickMibMax << 20)
        {
            throw new IllegalStateException("the writes of one tick exceed " + tickMibMax +
                " MiB, where each counts as at least " + COUNTED_BYTES_MIN + " bytes");
        }
    }

    private static long bytesOf(final List<Change> changes)
    {
        return changes.stream().mapToLong((it) -> it.contents().capacity()).sum();
    }

    private Cause refusalOf(final GameWrite write)
    {
        final List<Change> changes = write.changes();
        if (write.accountId() == 0)
        {
            return Cause.ACCOUNT_REQUIRED;
        }
        if (!write.isWellFormed())
        {
            return Cause.WRITE_MALFORMED;
        }
        if (changes.stream().filter(Change::isOfDocument)
            .anyMatch((it) -> it.contents().capacity() > collectionOf(it).bytesMax()))
        {
            return Cause.DOCUMENT_TOO_LARGE;
        }
        return changes.size() > Stage.WRITE_CHANGES_MAX || bytesOf(changes) > Stage.WRITE_BYTES_MAX ?
            Cause.PAYLOAD_TOO_LARGE : Cause.NONE;
    }

    private DocumentCollection collectionOf(final Change change)
    {
        if (GameTrade.is(change))
        {
            return DocumentCollection.of("", DocumentCollection.BYTES_MAX);
        }
        return type.collections().stream().filter((it) -> it.name().equals(change.collection())).findFirst()
            .orElseThrow(() -> new IllegalArgumentException("the game type " + type.name() +
                " does not declare the collection '" + change.collection() + "': see GameType.collections()"));
    }
}
