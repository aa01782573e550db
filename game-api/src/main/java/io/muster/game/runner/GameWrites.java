package io.muster.game.runner;

import io.muster.game.Change;
import io.muster.game.DocumentCollection;
import io.muster.game.GameType;
import io.muster.game.Player;
import io.muster.game.Stage;
import io.muster.game.WriteOutcome;
import io.muster.game.WriteOutcome.Cause;

import java.nio.charset.StandardCharsets;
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
        final Cause cause = refusalOf(player, changes);
        final GameWrite write = new GameWrite(++count, player.accountId(), changes);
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

    private Cause refusalOf(final Player player, final List<Change> changes)
    {
        if (!player.hasAccount())
        {
            return Cause.ACCOUNT_REQUIRED;
        }
        if (changes.isEmpty() || !changes.stream().allMatch(GameWrites::isWellFormed))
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

    private static boolean isWellFormed(final Change change)
    {
        if (change.name().isEmpty() || !isShortText(change.name()))
        {
            return false;
        }
        if (change.isOfDocument())
        {
            return change.expectedVersion() >= Change.ANY_VERSION;
        }
        final long amount = change.kind() == Change.Kind.SPEND ? -change.delta() : change.delta();
        return amount >= 1 && amount <= Change.AMOUNT_MAX &&
            isShortText(change.contents().getStringWithoutLengthUtf8(0, change.contents().capacity()));
    }

    /** Half of a surrogate pair has no UTF-8, so two such names would become the same one. */
    private static boolean isShortText(final String text)
    {
        return text.getBytes(StandardCharsets.UTF_8).length <= Change.NAME_BYTES_MAX && text.codePoints()
            .noneMatch((it) -> Character.isISOControl(it) || Character.getType(it) == Character.SURROGATE);
    }
}
