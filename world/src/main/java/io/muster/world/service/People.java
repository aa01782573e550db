package io.muster.world.service;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.world.Owners;
import io.muster.world.friend.FriendLists;
import io.muster.world.friend.FriendRefusal;
import io.muster.world.leaderboard.LeaderboardReader;
import io.muster.world.link.ReadRefusal;
import io.muster.world.link.RecordSearch;
import io.muster.world.profile.Profile;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** Reads what other features know of accounts and guilds. An id that is no account has nothing. */
record People(ServiceParts parts)
{
    /** Unknown and deleted accounts are left out. */
    CompletableFuture<Map<Long, Profile>> profilesOf(final Collection<Long> ids)
    {
        return parts.agent.adopt(parts.others.profiles().byIds(ids));
    }

    /** True also if the masters do not reply. */
    CompletableFuture<Boolean> isSeated(final long accountId)
    {
        return parts.outbox.queries().find(new RecordSearch("users").where("account", accountId).columns("instance"))
            .thenApply((page) -> page.records().stream().anyMatch((it) -> it.path("instance").asLong() != 0))
            .exceptionally((away) -> true);
    }

    /** The master keeps an ended guild for a day, but not its members. */
    CompletableFuture<Boolean> hasGuild(final long guildId)
    {
        return Futures.orAway(parts.outbox.queries()
            .find(new RecordSearch("members").where("guild", guildId).columns("id").limit(1)))
            .thenApply((page) -> !page.records().isEmpty());
    }

    CompletableFuture<Map<Long, String>> names(final List<Long> ids)
    {
        return profilesOf(ids.stream().filter(Owners::isAccount).toList()).thenApply((found) ->
            new TreeMap<>(found.values().stream().collect(Collectors.toMap(Profile::accountId, Profile::name))));
    }

    /** True if others may read the documents of an account. */
    CompletableFuture<Boolean> isShown(final long id)
    {
        return !Owners.isAccount(id) ? Futures.of(false) :
            profilesOf(List.of(id)).thenApply((found) -> found.containsKey(id) && !found.get(id).isBanned());
    }

    /** Returns the existing accounts with a relation to an account, in ascending order. */
    CompletableFuture<List<Long>> related(final long id, final boolean isBlocked)
    {
        final FriendLists lists = new FriendLists(parts.store);
        final CompletableFuture<? extends Collection<Long>> all =
            !Owners.isAccount(id) ? Futures.of(List.of()) : isBlocked ? lists.blockedBy(id) : lists.friendsOf(id);
        return all.thenCompose(this::profilesOf).thenApply((found) -> found.keySet().stream().sorted().toList())
            .exceptionally((error) ->
            {
                Futures.requireUnlessDeleted(FriendRefusal.codeOf(error));
                return List.of();
            });
    }

    /** Returns {@code id} and {@code rank}, or null without a guild. */
    CompletableFuture<ObjectNode> guildOf(final long id)
    {
        return find("members", "id", id, "guild", "rank").thenApply((found) -> found.stream()
            .map((it) -> it.<ObjectNode>set("id", it.remove("guild"))).findFirst().orElse(null));
    }

    /** Returns the ranks by account. */
    CompletableFuture<Map<Long, Integer>> membersOf(final long guildId)
    {
        return find("members", "guild", guildId, "id", "rank").thenApply((found) -> new TreeMap<>(found.stream()
            .collect(Collectors.toMap((it) -> it.path("id").asLong(), (it) -> it.path("rank").asInt(), (a, b) -> b))));
    }

    /** Returns the accounts of a party, its leader first. The master knows parties by their users. */
    CompletableFuture<List<Long>> partyOf(final long id)
    {
        return number("users", "account", id, "id").thenCompose((user) -> number("party-users", "id", user, "party"))
            .thenCompose((party) -> number("parties", "id", party, "leader").thenCombine(
            find("party-users", "party", party, "id"), (leader, members) -> members.stream()
            .map((it) -> it.path("id").asLong()).sorted(Comparator.comparing((it) -> !it.equals(leader))).toList()))
            .thenCompose((users) -> Futures.map(users, (it) -> number("users", "id", it, "account")))
            .thenApply((accounts) -> accounts.stream().filter(Owners::isAccount).toList());
    }

    /** Returns null without an entry, or without such a leaderboard. */
    CompletableFuture<ObjectNode> rankOf(final long id, final String board)
    {
        return !Owners.isAccount(id) ? Futures.of(null) :
            parts.agent.adopt(new LeaderboardReader(parts.outbox.queries(), parts.store, parts.others.profiles())
            .around(board, 0, "", id, 1))
            .thenApply((page) -> page.entries().stream().filter((it) -> it.accountId() == id).findFirst()
            .map((it) -> Task.JSON.createObjectNode().put("board", board).put("season", page.season())
            .put("rank", it.rank()).put("value", it.value())).orElse(null))
            .exceptionally((error) ->
            {
                final RefusalCode code = ReadRefusal.codeOf(error, RefusalCode.STORE_AWAY);
                Futures.require(code == RefusalCode.LEADERBOARD_UNKNOWN ? RefusalCode.NONE : code);
                return null;
            });
    }

    /** Returns a column of the first record with a value, or 0. */
    private CompletableFuture<Long> number(
        final String table, final String field, final long value, final String column)
    {
        return find(table, field, value, column)
            .thenApply((found) -> found.isEmpty() ? 0 : found.get(0).path(column).asLong());
    }

    private CompletableFuture<List<ObjectNode>> find(
        final String table, final String field, final long value, final String... columns)
    {
        return value <= 0 ? Futures.of(List.of()) :
            findAll(new RecordSearch(table).where(field, value).columns(columns), new ArrayList<>());
    }

    private CompletableFuture<List<ObjectNode>> findAll(final RecordSearch search, final List<ObjectNode> found)
    {
        return parts.outbox.queries().find(search).thenCompose((page) ->
        {
            found.addAll(page.records());
            return page.next() == null ? Futures.of(found) : findAll(search.after(page.next()), found);
        });
    }
}
