package io.muster.world.web;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.node.error.ErrorCode;
import io.muster.world.leaderboard.Leaderboard;
import io.muster.world.leaderboard.LeaderboardReader;
import io.muster.world.leaderboard.ScorePage;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Reads leaderboards, with their running and closed seasons. The origin of a score is not public. */
record LeaderboardReads(LeaderboardReader boards)
{
    Map<String, ReadHandler> operations()
    {
        return Map.of(
            "listLeaderboards",
            (call) -> boards.list().thenApply((all) -> ReadCall.list(all.stream().map(LeaderboardReads::jsonOf))),
            "readLeaderboard", (call) -> boards.board(call.text("board")).thenApply(LeaderboardReads::jsonOf),
            "listEntries", (call) -> entries(call).thenApply(LeaderboardReads::pageOf),
            "listSeasons", (call) -> boards.seasons(call.text("board")).thenApply((all) ->
            ReadCall.list(all.stream().map((it) -> seasonOf(it.season(), it.startsMs(), it.endsMs(), it.total())))));
    }

    private CompletableFuture<ScorePage> entries(final ReadCall call)
    {
        if (call.number("around") == 0)
        {
            return boards.top(call.text("board"), (int)call.number("season"), call.text("cursor"), call.limit());
        }
        if (!call.text("cursor").isEmpty())
        {
            throw ErrorCode.READ_INVALID.exception("the parameter around excludes cursor");
        }
        return boards.around(call.text("board"), (int)call.number("season"), "", call.number("around"), call.limit());
    }

    private static ObjectNode jsonOf(final Leaderboard board)
    {
        return JsonNodeFactory.instance.objectNode().put("name", board.name())
            .put("operator", board.operator().name().toLowerCase(Locale.ROOT))
            .put("schedule", board.schedule()).put("zone", board.zone())
            .setAll(seasonOf(board.season(), board.startsMs(), board.endsMs(), board.total()));
    }

    private static ObjectNode pageOf(final ScorePage page)
    {
        final List<ObjectNode> entries = page.entries().stream().map((entry) -> JsonNodeFactory.instance.objectNode()
            .put("rank", entry.rank()).put("accountId", Long.toString(entry.accountId())).put("name", entry.name())
            .put("value", entry.value()).put("subValue", entry.subValue()).put("timeMs", entry.timeMs())).toList();
        return seasonOf(page.season(), page.startsMs(), page.endsMs(), page.total())
            .setAll(ReadCall.page(entries, page.next().isEmpty() ? null : page.next()));
    }

    private static ObjectNode seasonOf(final int season, final long startsMs, final long endsMs, final int total)
    {
        return JsonNodeFactory.instance.objectNode().put("season", season).put("startsMs", startsMs)
            .put("endsMs", endsMs).put("total", total);
    }
}
