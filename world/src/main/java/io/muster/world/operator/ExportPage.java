package io.muster.world.operator;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.codecs.ChatKind;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.world.ChatChannels;
import io.muster.world.account.AccountExport;
import io.muster.world.account.AccountOperations;
import io.muster.world.account.AccountState;
import io.muster.world.chat.Chat;
import io.muster.world.debt.Debts;
import io.muster.world.guild.GuildOperations;
import io.muster.world.leaderboard.ClosedSeason;
import io.muster.world.leaderboard.Leaderboard;
import io.muster.world.leaderboard.LeaderboardReader;
import io.muster.world.leaderboard.ParkedScores;
import io.muster.world.leaderboard.ScoreEntry;
import io.muster.world.link.FoundRecords;
import io.muster.world.link.ReadRefusal;
import io.muster.world.link.RecordSearch;
import io.muster.world.link.ReplicaQueries;
import io.muster.world.moderation.ReportQueue;
import io.muster.world.store.Store;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import static io.muster.world.operator.OperatorPages.await;

/**
 * The command that exports an account: its own data, and the data about the account that the master, guilds,
 * leaderboards and moderators have. If one part cannot be read, there is no export.
 */
public record ExportPage(
    AccountOperations accounts,
    ReplicaQueries queries,
    GuildOperations guilds,
    LeaderboardReader leaderboards,
    ParkedScores parked,
    ReportQueue reports,
    Debts debts,
    Store store)
{
    private static final int PAGE_REPORTS = 1_000;

    public void addTo(final OperatorPages pages)
    {
        pages.add("/accounts/export", (arguments) -> export(arguments.path("id").asLong()));
    }

    private ObjectNode export(final long id)
    {
        final ObjectNode json = await(accounts.export(id)).putNull("guild");
        records("members", "id", id).forEach((member) -> addGuild(id, member, json.putObject("guild")));
        final ArrayNode offers = json.putArray("guildOffers");
        records("guild-offers", "account", id).forEach((it) -> offers.addObject()
            .put("guildId", it.path("guild").asLong()).put("kind", it.path("kind").asText())
            .put("senderId", it.path("sender").asLong()));
        final ArrayNode mutes = json.putArray("mutes");
        records("mutes", "account", id).forEach((it) -> mutes.addObject()
            .put("channel", it.path("channel").asText()).put("reason", it.path("reason").asText())
            .put("sinceMs", it.path("since-ms").asLong()).put("untilMs", it.path("until-ms").asLong()));
        records("statuses", "id", id).forEach((it) -> json.set("status", it.path("status")));
        final ArrayNode scores = json.putArray("scores");
        await(leaderboards.list()).forEach((board) -> addScores(id, board, scores));
        if (json.at("/account/state").asText().equals(AccountState.BANNED.name()))
        {
            addWithheldScores(id, scores);
        }
        json.set("owed", await(debts.list(id, 0, Integer.MAX_VALUE)).path("items"));
        addReports(id, json.putArray("reportsMade"), json.putArray("reportsReceived"));
        return json;
    }

    private List<ObjectNode> records(final String table, final String field, final long id)
    {
        FoundRecords page = await(queries.find(new RecordSearch(table).where(field, id)));
        final List<ObjectNode> records = new ArrayList<>(page.records());
        while (page.next() != null)
        {
            page = await(queries.find(new RecordSearch(table).where(field, id).after(page.next())));
            records.addAll(page.records());
        }
        return records;
    }

    private void addGuild(final long id, final JsonNode member, final ObjectNode json)
    {
        final long guildId = member.path("guild").asLong();
        final int rank = member.path("rank").asInt();
        final JsonNode guild = await(guilds.describe(guildId));
        json.put("id", guildId).put("name", guild.path("name").asText()).put("rank", rank)
            .put("rankName", guild.path("ranks").path(rank).path("name").asText())
            .put("joinedMs", member.path("joined-ms").asLong());
        final List<ObjectNode> messages = new ArrayList<>();
        await(AccountExport.addMessages(
            store, Chat.listOf(ChatChannels.of(ChatKind.GUILD, guildId)), 0, messages::add));
        json.putArray("messages").addAll(messages.stream().filter((it) -> names(it, "accountId", id)).toList());

        final ArrayNode audit = json.putArray("audit");
        long before = Long.MAX_VALUE;
        while (before != 0)
        {
            // A new guild has no trail until the feed has delivered its first entry.
            final JsonNode page = await(guilds.audit(guildId, before).exceptionallyCompose((error) ->
                ReadRefusal.codeOf(error, RefusalCode.NONE) == RefusalCode.GUILD_UNKNOWN ?
                    CompletableFuture.completedFuture(json.objectNode()) : CompletableFuture.failedFuture(error)));
            page.path("items").valueStream().filter((it) -> names(it, "accountId", id) || names(it, "actorId", id))
                .forEach(audit::add);
            before = page.path("next").asLong();
        }
    }

    /** The seasons after the latest stored one are still in the master. */
    private void addScores(final long id, final Leaderboard board, final ArrayNode scores)
    {
        final int first = await(leaderboards.seasons(board.name())).stream().mapToInt(ClosedSeason::season).min()
            .orElse(1);
        IntStream.rangeClosed(first, board.season()).forEach((season) ->
            await(leaderboards.entryOf(board.name(), season, id)).ifPresent((entry) ->
            addScore(board, season, entry, scores)));
        await(parked.ofAccount(board, id)).forEach((entry) -> addScore(board, board.season(), entry, scores));
    }

    private static void addScore(final Leaderboard board, final int season, final ScoreEntry entry, final ArrayNode to)
    {
        to.addObject().put("board", board.name()).put("season", season).put("rank", entry.rank())
            .put("value", entry.value()).put("subValue", entry.subValue()).put("timeMs", entry.timeMs());
    }

    /** The entries of a banned account have the rank 0, so only a search of the whole table finds them. */
    private void addWithheldScores(final long id, final ArrayNode scores)
    {
        records("scores", "account", id).stream().filter((it) -> it.path("rank").asInt() == 0)
            .forEach((it) -> scores.addObject().put("board", it.path("board").asText())
            .put("season", it.path("season").asInt()).put("rank", 0).put("value", it.path("value").asLong())
            .put("subValue", it.path("sub-value").asInt()).put("timeMs", it.path("time-ms").asLong()));
    }

    /** The reported player must not learn who has reported it, also not from the reporter's words. */
    private void addReports(final long id, final ArrayNode made, final ArrayNode received)
    {
        long after = 0;
        do
        {
            final JsonNode page = await(reports.list(after, PAGE_REPORTS, false));
            page.path("items").valueStream().filter((it) -> names(it, "reporterId", id)).forEach(made::add);
            page.path("items").valueStream().filter((it) -> names(it, "accountId", id))
                .forEach((it) -> received.add(it.<ObjectNode>deepCopy().remove(List.of("reporterId", "reason"))));
            after = page.path("next").asLong();
        }
        while (after != 0);
    }

    private static boolean names(final JsonNode item, final String field, final long id)
    {
        return item.path(field).asLong() == id;
    }
}
