package io.muster.game;

import io.muster.game.runner.JsonValues;
import io.muster.game.service.SeasonRank;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/**
 * The accounts and guilds that the calls of a {@link ServiceRehearsal} read. Each method returns this object. At first
 * the account 7 has the name {@code player7}, and nothing else.
 */
public final class RehearsedPeople
{
    private final Map<Long, String> names = new HashMap<>();
    private final Map<Long, Set<Long>> friends = new HashMap<>();
    private final Map<Long, Set<Long>> blocks = new HashMap<>();
    private final Map<Long, Guild> guilds = new TreeMap<>();
    private final Map<Long, List<Long>> parties = new HashMap<>();
    private final Map<List<Object>, SeasonRank> ranks = new HashMap<>();

    RehearsedPeople()
    {
    }

    /** Sets the name of an account. */
    public RehearsedPeople name(final long accountId, final String name)
    {
        names.put(accountId, name);
        return this;
    }

    /** Makes two accounts friends. */
    public RehearsedPeople befriend(final long accountId, final long otherId)
    {
        setOf(friends, accountId).add(otherId);
        setOf(friends, otherId).add(accountId);
        return this;
    }

    /** Enters a block, which ends a friendship. Calls can read the block, but a rehearsal refuses nothing for it. */
    public RehearsedPeople block(final long accountId, final long blockedId)
    {
        setOf(friends, accountId).remove(blockedId);
        setOf(friends, blockedId).remove(accountId);
        setOf(blocks, accountId).add(blockedId);
        return this;
    }

    /** Sets the guild of an account, with its rank. A guild exists while it has a member. */
    public RehearsedPeople guild(final long accountId, final Guild guild)
    {
        guilds.put(accountId, guild);
        return this;
    }

    /** Puts accounts into a party, whose leader is the first. */
    public RehearsedPeople party(final long... accountIds)
    {
        final List<Long> members = LongStream.of(accountIds).boxed().toList();
        members.forEach((it) -> parties.put(it, members));
        return this;
    }

    /** Sets the entry of an account in a leaderboard. */
    public RehearsedPeople rank(final long accountId, final SeasonRank rank)
    {
        ranks.put(List.of(accountId, rank.board()), rank);
        return this;
    }

    private static Set<Long> setOf(final Map<Long, Set<Long>> sets, final Object accountId)
    {
        return sets.computeIfAbsent((Long)accountId, (same) -> new TreeSet<>());
    }

    /** Returns the ranks by account, or nothing if the key is not that of a guild. */
    Map<Long, Integer> membersOf(final Object key)
    {
        final Map<Long, Integer> members = new TreeMap<>();
        guilds.entrySet().stream().filter((it) -> it.getValue().id() != 0 && key.equals("guild/" + it.getValue().id()))
            .forEach((it) -> members.put(it.getKey(), it.getValue().rank()));
        return members;
    }

    /** Returns the tree of the answer to a question, or null. */
    Object answer(final String word, final List<?> arguments)
    {
        final Object first = arguments.get(0);
        return switch (word)
        {
            case "names" -> arguments.stream().filter((it) -> (Long)it > 0)
                .collect(Collectors.toMap((it) -> it, (it) -> names.getOrDefault(it, "player" + it)));
            case "friends", "blocked" -> List.copyOf(setOf(word.equals("friends") ? friends : blocks, first));
            case "party" -> parties.get(first);
            case "members" -> membersOf(first);
            default -> Optional.<Record>ofNullable(word.equals("guild") ? guilds.get(first) : ranks.get(arguments))
                .map(JsonValues::treeOf).orElse(null);
        };
    }
}
