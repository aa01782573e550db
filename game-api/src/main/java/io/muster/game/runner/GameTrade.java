package io.muster.game.runner;

import io.muster.game.Change;
import io.muster.game.Stage;

import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The other side of a write whose spends go into escrow. It travels as a last change without a collection, so that
 * journals, standbys and spools carry it like any change, and a world node that knows no trades refuses the write.
 *
 * @param wanted empty for a transfer.
 */
public record GameTrade(long account, Map<String, Long> wanted)
{
    /** Returns the changes of the giving account. */
    public Change[] changes(final Map<String, Long> given, final String reason)
    {
        return Stream.concat(
            new TreeMap<>(given).entrySet().stream().map((it) -> Change.spend(it.getKey(), it.getValue(), reason)),
            Stream.of(Change.store("", "trade", Json.print(JsonValues.treeOf(this))))).toArray(Change[]::new);
    }

    /** True for the change that stands for a trade. */
    public static boolean is(final Change change)
    {
        return change.isOfDocument() && !change.isCondition() && change.collection().isEmpty() &&
            change.name().equals("trade");
    }

    /** Returns the trade of such a change. */
    public static GameTrade of(final Change change)
    {
        final String json = change.contents().getStringWithoutLengthUtf8(0, change.contents().capacity());
        return (GameTrade)JsonValues.STRICT.valueOf(Json.parse("trade", json), GameTrade.class, "trade");
    }

    /** True if the other account can get a write with both sides. */
    boolean isWellFormed(final GameWrite write)
    {
        return account > 0 && account != write.accountId() && write.changes().size() > 1 &&
            write.changes().size() - 1 + wanted.size() <= Stage.WRITE_CHANGES_MAX && wanted.entrySet().stream()
            .allMatch((it) -> GameWrite.isValid(Change.spend(it.getKey(), it.getValue(), "")));
    }
}
