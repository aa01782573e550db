package io.muster.game.runner;

import io.muster.game.Change;

import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * A write of a game: changes of one account that are applied together. Immutable, so a host may keep it.
 *
 * @param number    counts the writes of the instance from 1. The outcome carries it back.
 * @param accountId 0 for a visitor.
 */
public record GameWrite(long number, long accountId, List<Change> changes)
{
    /** True if there is a change, and all names, reasons, amounts and versions are valid. */
    public boolean isWellFormed()
    {
        return !changes.isEmpty() && changes.stream().allMatch(GameWrite::isValid) &&
            changes.stream().filter(GameTrade::is).allMatch((it) -> GameTrade.of(it).isWellFormed(this));
    }

    static boolean isValid(final Change change)
    {
        if (change.name().isEmpty() || !isShortText(change.name()))
        {
            return false;
        }
        if (change.isOfDocument())
        {
            return change.expectedVersion() >= (change.isCondition() ? Change.ABSENT : Change.ANY_VERSION);
        }
        final long amount = change.kind() == Change.Kind.SPEND ? -change.delta() : change.delta();
        return amount >= 1 && amount <= Change.AMOUNT_MAX &&
            isShortText(change.contents().getStringWithoutLengthUtf8(0, change.contents().capacity()));
    }

    /** Half of a surrogate pair has no UTF-8, so two such names would become the same one. */
    static boolean isShortText(final String text)
    {
        return text.getBytes(StandardCharsets.UTF_8).length <= Change.NAME_BYTES_MAX && text.codePoints()
            .noneMatch((it) -> Character.isISOControl(it) || Character.getType(it) == Character.SURROGATE);
    }
}
