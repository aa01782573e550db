package io.muster.world.operator;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.codecs.BooleanType;
import io.muster.codecs.ChangeLeaderboardEncoder;
import io.muster.codecs.DefineLeaderboardEncoder;
import io.muster.codecs.Keyword;
import io.muster.codecs.LeaderboardChange;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.ReportScoreEncoder;
import io.muster.codecs.ScoreOperator;
import io.muster.codecs.ScoreOrder;
import io.muster.codecs.frame.RefusalSentences;
import io.muster.codecs.leaderboard.ScheduleSpellings;
import io.muster.codecs.leaderboard.SeasonRewards;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.text.UnitParser;
import io.muster.node.time.RunTimeout;
import io.muster.world.account.Account;
import io.muster.world.account.AccountOperations;
import io.muster.world.account.AccountState;
import io.muster.world.leaderboard.Leaderboard;
import io.muster.world.leaderboard.LeaderboardChanges;
import io.muster.world.leaderboard.LeaderboardChanges.ChangedScore;
import io.muster.world.leaderboard.LeaderboardReader;
import io.muster.world.leaderboard.ScorePage;
import io.muster.world.link.ReadRefusal;

import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import static io.muster.codecs.leaderboard.LeaderboardLimits.PAGE_ENTRIES_MAX;
import static io.muster.node.text.PlainJson.JSON;

/** The commands that read and change leaderboards. The master recognizes a repeated change by its {@code keyHash}. */
public record LeaderboardPages(LeaderboardReader reader, LeaderboardChanges changes, AccountOperations accounts)
{
    /** Below the time for which callers wait, so that they learn the cause. */
    private static final int WAIT_S = 10;

    public void addTo(final OperatorPages pages)
    {
        pages.add("/leaderboard/list", (arguments) ->
            itemsOf(await(reader.list()).stream().map(LeaderboardPages::jsonOf).toList()));
        pages.add("/leaderboard/show", (arguments) -> jsonOf(await(reader.board(nameOf(arguments)))));
        pages.add("/leaderboard/seasons", (arguments) -> itemsOf(await(reader.seasons(nameOf(arguments)))));
        pages.add("/leaderboard/entries", this::entries);
        pages.add("/leaderboard/put", this::put);
        pages.add("/leaderboard/score", this::score);
        pages.add("/leaderboard/strike", this::strike);
        pages.add("/leaderboard/close", (arguments) -> resultOf("closed", change(arguments, LeaderboardChange.CLOSE)));
        pages.add("/leaderboard/delete", this::delete);
    }

    private static ObjectNode itemsOf(final List<?> items)
    {
        return JSON.createObjectNode().set("items", JSON.valueToTree(items));
    }

    private static ObjectNode jsonOf(final Leaderboard board)
    {
        final ObjectNode json = JSON.valueToTree(board);
        Stream.of("operator", "order", "subOrder")
            .forEach((field) -> json.put(field, json.get(field).asText().toLowerCase(Locale.ROOT)));
        return json.without("archiveId");
    }

    private ObjectNode entries(final JsonNode arguments)
    {
        final int limit = (int)Math.min(arguments.path("limit").asLong(Long.MAX_VALUE), PAGE_ENTRIES_MAX);
        final int season = arguments.path("season").asInt();
        final String cursor = arguments.path("cursor").asText();
        final ScorePage page = await(arguments.has("around") ?
            reader.around(nameOf(arguments), season, cursor, arguments.path("around").asLong(), limit) :
            reader.top(nameOf(arguments), season, cursor, limit));
        final ObjectNode json = itemsOf(page.entries()).put("season", page.season()).put("startsMs", page.startsMs())
            .put("endsMs", page.endsMs()).put("total", page.total());
        return page.next().isEmpty() ? json : json.put("next", page.next());
    }

    /**
     * Keeps the parts of the definition that the request does not name. The master does that itself, because another
     * request may change them meanwhile. */
    private ObjectNode put(final JsonNode given)
    {
        final ObjectNode arguments = await(reader.list()).stream().filter((it) -> it.name().equals(nameOf(given)))
            .findFirst().map(LeaderboardPages::jsonOf).orElseGet(JSON::createObjectNode).setAll((ObjectNode)given);
        final long key = arguments.path("keyHash").asLong();
        try
        {
            final String schedule = given.optional("schedule").map((it) -> scheduleOf(it.asText()))
                .orElse(arguments.path("schedule").asText());
            final String zone = ScheduleSpellings.zone(arguments.path("zone").asText("UTC"));
            final String rewards = rewardsOf(arguments.path("rewards").asText());
            final long board = Keyword.of(nameOf(arguments));
            final ScoreOperator operator = ScoreOperator.valueOf(wordOf(arguments, "operator", "best", "last", "sum"));
            final ScoreOrder order = ScoreOrder.valueOf(wordOf(arguments, "order", "descending", "ascending"));
            final ScoreOrder subOrder = ScoreOrder.valueOf(wordOf(arguments, "subOrder", "descending", "ascending"));
            return resultOf("defined", await(changes.send(key, (buffer, header) -> new DefineLeaderboardEncoder()
                .wrapAndApplyHeader(buffer, 0, header).key(key).board(board).scoreOperator(operator).order(order)
                .subOrder(subOrder).keepsSchedule(lacks(given, "schedule")).keepsZone(lacks(given, "zone"))
                .keepsRewards(lacks(given, "rewards")).schedule(schedule).zone(zone).rewards(rewards).limit())))
                .put("schedule", schedule).put("zone", zone).put("rewards", rewards);
        }
        catch (final IllegalArgumentException ex)
        {
            throw ErrorCode.OPTION_INVALID.exception(ex.getMessage() + "; nothing was changed", ex);
        }
    }

    private static BooleanType lacks(final JsonNode given, final String part)
    {
        return given.has(part) ? BooleanType.FALSE : BooleanType.TRUE;
    }

    private static String scheduleOf(final String text)
    {
        return ScheduleSpellings.schedule(text, (longStep) ->
        {
            throw new IllegalArgumentException(longStep);
        });
    }

    private String rewardsOf(final String text)
    {
        final SeasonRewards rewards = SeasonRewards.of(text, UnitParser::wholeNumber);

        return rewards.text();
    }

    /** Returns one of some words in capitals. The first word is the default. */
    private static String wordOf(final JsonNode arguments, final String field, final String... words)
    {
        final String word = arguments.path(field).asText(words[0]);
        if (!List.of(words).contains(word))
        {
            throw new IllegalArgumentException(field + " is one of " + String.join(", ", words));
        }
        return word.toUpperCase(Locale.ROOT);
    }

    private ObjectNode score(final JsonNode arguments)
    {
        final long key = arguments.path("keyHash").asLong();
        final long board = boardOf(arguments);
        final Account account = OperatorPages.await(accounts.describe(arguments.path("id").asLong()));
        if (account.state() != AccountState.ACTIVE && account.state() != AccountState.BANNED)
        {
            throw OperatorPages.errorOf(RefusalCode.OWNER_DELETED);
        }
        return resultOf("scored", await(changes.send(key, (buffer, header) -> new ReportScoreEncoder()
            .wrapAndApplyHeader(buffer, 0, header).key(key).board(board).accountId(account.id()).instanceId(0).tick(0)
            .value(arguments.path("value").asLong()).subValue(arguments.path("subValue").asInt())
            .isOfService(BooleanType.FALSE).limit())));
    }

    /** The master does not know whose scores are parked, so it accepts any account while there are some. */
    private ObjectNode strike(final JsonNode arguments)
    {
        final ChangedScore struck = change(arguments, LeaderboardChange.STRIKE);
        return resultOf(struck.rank() > 0 ? "struck" : "had no rank; any withheld or parked score is struck", struck);
    }

    private ObjectNode delete(final JsonNode arguments)
    {
        return resultOf("deleted", change(arguments, LeaderboardChange.DELETE));
    }

    private ChangedScore change(final JsonNode arguments, final LeaderboardChange change)
    {
        final long key = arguments.path("keyHash").asLong();
        final long board = boardOf(arguments);
        return await(changes.send(key, (buffer, header) -> new ChangeLeaderboardEncoder()
            .wrapAndApplyHeader(buffer, 0, header).key(key).board(board).accountId(arguments.path("id").asLong())
            .change(change).limit()));
    }

    /** The outcome goes into the audit, which so keeps a struck score with its origin. */
    private static ObjectNode resultOf(final String outcome, final ChangedScore changed)
    {
        final ObjectNode json = JSON.createObjectNode();
        if (changed.isRepeated())
        {
            return json.put("outcome", "repeated");
        }
        json.put("outcome", outcome).put("season", changed.season());
        return changed.rank() == 0 ? json : json.put("rank", changed.rank()).put("value", changed.value())
            .put("subValue", changed.subValue()).put("instanceId", changed.instanceId()).put("tick", changed.tick())
            .put("outcome", outcome + " " + changed.value() + "/" + changed.subValue() + " at rank " + changed.rank() +
                (changed.instanceId() == 0 ? "" : " of instance " + changed.instanceId() + " tick " + changed.tick()));
    }

    private static String nameOf(final JsonNode arguments)
    {
        return arguments.path("board").asText();
    }

    private static long boardOf(final JsonNode arguments)
    {
        if (!Keyword.isKeyword(nameOf(arguments)))
        {
            throw errorOf(RefusalCode.LEADERBOARD_UNKNOWN);
        }
        return Keyword.of(nameOf(arguments));
    }

    private static <T> T await(final CompletableFuture<T> result)
    {
        try
        {
            return RunTimeout.failAfter(result, WAIT_S, TimeUnit.SECONDS).join();
        }
        catch (final CompletionException ex)
        {
            throw errorOf(ReadRefusal.codeOf(ex, RefusalCode.MASTER_UNAVAILABLE));
        }
    }

    private static CodedException errorOf(final RefusalCode code)
    {
        final ErrorCode error = switch (code)
        {
            case LEADERBOARD_UNKNOWN, SEASON_UNKNOWN, SCORE_UNKNOWN -> ErrorCode.LEADERBOARD_NOT_FOUND;
            case SCORE_CURSOR_INVALID, LIMIT_OUT_OF_RANGE -> ErrorCode.OPTION_INVALID;
            case STORE_AWAY, ACCOUNTS_AWAY, AUTH_BUSY, MASTER_UNAVAILABLE, QUERIES_FULL, FEED_FULL ->
                ErrorCode.WORLD_DATABASE_AWAY;
            default -> ErrorCode.LEADERBOARD_CHANGE_REFUSED;
        };
        return error.exception(RefusalSentences.of(code) + " (" + code + ")");
    }
}
