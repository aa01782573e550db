package io.muster.game.runner;

import io.muster.game.Change;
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
    /** @param userId finds the seat of a visitor, who has no account id. */
    record QueuedOutcome(WriteOutcome outcome, long userId)
    {
        boolean isFor(final Player player)
        {
            return player.accountId() == outcome.accountId() && (player.hasAccount() || player.userId() == userId);
        }
    }

    final Queue<QueuedOutcome> outcomes = new ArrayDeque<>();
    private final GameType type;
    private final GameListener listener;
    long count;

    GameWrites(final GameType type, final GameListener listener)
    {
        this.type = type;
        this.listener = listener;
    }

    long write(final Player player, final List<Change> changes)
    {
        changes.stream().filter(Change::isOfDocument).forEach(this::collectionOf);
        final GameWrite write = new GameWrite(++count, player.accountId(), changes);
        final Cause cause = refusalOf(write);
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
        final long bytes = changes.stream().mapToLong((it) -> it.contents().capacity()).sum();
        return changes.size() > Stage.WRITE_CHANGES_MAX || bytes > Stage.WRITE_BYTES_MAX ?
            Cause.PAYLOAD_TOO_LARGE : Cause.NONE;
    }

    private DocumentCollection collectionOf(final Change change)
    {
        return type.collections().stream().filter((it) -> it.name().equals(change.collection())).findFirst()
            .orElseThrow(() -> new IllegalArgumentException("the game type " + type.name() +
                " does not declare the collection '" + change.collection() + "': see GameType.collections()"));
    }
}
