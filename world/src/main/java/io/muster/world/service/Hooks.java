package io.muster.world.service;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.codecs.BooleanType;
import io.muster.codecs.Keyword;
import io.muster.codecs.LoginNotedDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.ResultNotedDecoder;
import io.muster.codecs.Trigger;
import io.muster.codecs.match.TextHash;
import io.muster.world.account.AccountHooks;
import io.muster.world.feed.FeedEntry;
import io.muster.world.leaderboard.ScoreEntry;
import io.muster.world.link.CheckedText;
import io.muster.world.link.ReadRefusal;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/**
 * Starts the hooks and checks of services for the other features. A hook is stored before its cause is acknowledged, so
 * the future of such a method fails if the method must be called again. Any thread may call the methods.
 */
public final class Hooks implements AccountHooks
{
    /** The time for which a login waits for the hook of a new account. */
    private static final long CREATION_WAIT_MS = 2_000;

    private final ServiceParts parts;
    private final Closings closings;

    Hooks(final ServiceParts parts, final Closings closings)
    {
        this.parts = parts;
        this.closings = closings;
    }

    /** True if the services have a hook. */
    public boolean has(final Trigger hook)
    {
        return parts.catalog.has(hook);
    }

    @Override
    public CompletableFuture<?> onAuthenticated(final long accountId)
    {
        return !has(Trigger.ACCOUNT_CREATED) ? Futures.DONE : parts.agent.enter(() -> CompletableFuture.anyOf(
            parts.agent.pause(CREATION_WAIT_MS), parts.calls.submit(WelcomePolicy.requestOf(accountId))));
    }

    @Override
    public CompletableFuture<Void> settle(final long accountId)
    {
        return parts.agent.enter(() -> closings.settle(accountId));
    }

    /** Ends the calls of a guild, and returns the documents that it keeps for accounts. */
    public CompletableFuture<Void> onDisbanded(final long guildId, final long leaderId)
    {
        return parts.agent.enter(() -> new GuildClosings(parts, closings).settle(guildId, leaderId));
    }

    public CompletableFuture<Void> on(final FeedEntry entry, final LoginNotedDecoder login)
    {
        return enqueue(Trigger.LOGGED_IN, login.accountId(), idOf(entry), null, null);
    }

    public CompletableFuture<Void> on(final FeedEntry entry, final ResultNotedDecoder result)
    {
        if (result.skipsHook() == BooleanType.TRUE)
        {
            return Futures.DONE;
        }
        final long resultId = Math.max(0, result.resultId());
        final ObjectNode end = Task.JSON.createObjectNode().put("instanceId", result.instanceId())
            .put("game", result.gameType()).put("queue", Keyword.text(result.queue()))
            .put("players", result.playersTotal());
        final Map<Long, Short> ranks = new TreeMap<>();
        result.players().forEach((it) -> ranks.putIfAbsent(it.accountId(), it.rank()));
        return Futures.all(ranks.entrySet(), (it) ->
            enqueue(Trigger.MATCH_ENDED, it.getKey(), idOf(entry), end.deepCopy().put("rank", it.getValue()),
                new Task.Hold(0, resultId, 0)));
    }

    /** Masters that were restored use a number again, but at another time. */
    private static long idOf(final FeedEntry entry)
    {
        return TextHash.mix(entry.number()) + entry.timeMs();
    }

    /** @param seasonKey identifies the season among those of all leaderboards. */
    public CompletableFuture<Void> onRanked(
        final long seasonKey, final long board, final int season, final ScoreEntry entry)
    {
        return enqueue(Trigger.SEASON_CLOSED, entry.accountId(), seasonKey, Task.JSON.createObjectNode()
            .put("board", Keyword.text(board)).put("season", season).put("rank", entry.rank())
            .put("value", entry.value()), null);
    }

    private CompletableFuture<Void> enqueue(
        final Trigger hook, final long accountId, final long id, final JsonNode value, final Task.Hold hold)
    {
        if (accountId <= 0 || !has(hook))
        {
            return accountId <= 0 || parts.catalog.isKnown() ? Futures.DONE :
                CompletableFuture.failedFuture(new ReadRefusal(RefusalCode.STORE_AWAY));
        }
        final Task task = Task.run(id, parts.nowMs(), hook, "", String.valueOf(value)).with(hold, 0);
        return parts.agent.enter(() -> parts.inboxes.add(accountId, task)).thenApply((ignored) -> null);
    }

    @Override
    public boolean checksNames()
    {
        return has(Trigger.NAME);
    }

    @Override
    public CompletableFuture<CheckedText> checkName(final long accountId, final String name)
    {
        return checkText(Trigger.NAME, accountId, name);
    }

    /** The future never fails. */
    public CompletableFuture<CheckedText> checkText(final Trigger check, final long accountId, final String text)
    {
        return !has(check) ? Futures.of(new CheckedText(RefusalCode.NONE, text)) :
            check(check, accountId, Task.JSON.getNodeFactory().textNode(text)).thenApply((reply) -> new CheckedText(
            reply.code(), reply.code() != RefusalCode.NONE ? reply.text() :
            Task.read(reply.text().getBytes(StandardCharsets.UTF_8), String.class)));
    }

    /** The result is the value itself if the services have no such check. */
    CompletableFuture<Reply> check(final Trigger check, final long accountId, final JsonNode value)
    {
        final Reply unchanged = new Reply(RefusalCode.NONE, value.toString(), 0);
        final Request request = Request.of(Books.ownerOf(Math.max(0, accountId)), check, unchanged.text());
        return parts.agent.enter(() -> parts.calls.submit(request))
            .thenApply((reply) -> reply.code() == RefusalCode.METHOD_UNKNOWN ? unchanged : reply);
    }
}
