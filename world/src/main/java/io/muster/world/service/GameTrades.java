package io.muster.world.service;

import io.muster.codecs.ChangeKind;
import io.muster.codecs.Keyword;
import io.muster.codecs.match.TextHash;
import io.muster.world.store.Change;
import io.muster.world.store.Write;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Turns the write of a game that ends with a trade into one with a {@link Task}. Repeats give the same write. */
final class GameTrades
{
    private record OtherSide(long account, SortedMap<String, Long> wanted)
    {
    }

    private GameTrades()
    {
    }

    /** Returns any other write as it is. The store refuses a trade that stays as it is. */
    static Write withWork(final Write write)
    {
        final List<Change> changes = write.changes();
        final Change last = changes.size() < 2 ? null : changes.get(changes.size() - 1);
        if (last == null || last.kind() != ChangeKind.PUT || last.collection() != Keyword.NONE)
        {
            return write;
        }
        final OtherSide other = Task.read(last.contents(), OtherSide.class);
        final String reason = new String(changes.get(0).contents(), StandardCharsets.UTF_8);
        final SortedMap<String, Long> given = new TreeMap<>();
        changes.stream().filter((it) -> it != last).forEach((it) -> given.merge(it.name(), -it.delta(), Long::sum));
        final List<Change> moves = new ArrayList<>();
        given.forEach((asset, amount) -> moves.add(Change.move(asset, -amount, reason)));
        moves.add(new Task(Task.Sort.TRADE, TextHash.mix(TextHash.mix(write.writer()) + write.number()), 0, 0,
            other.account, "", reason, new Task.Terms(given, other.wanted), null, 0).put(0));
        return new Write(write.owner(), write.writer(), write.number(), write.fence(), write.instanceId(),
            write.isRelease(), moves, null, write.followsSeat());
    }
}
