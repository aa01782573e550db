package io.muster.codecs.leaderboard;

import io.muster.codecs.LeaderboardRecordDecoder;
import io.muster.codecs.world.StoreLimits;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The rewards of a season, which are written as {@code 1:coins=100,crown=1 2-10:coins=10}. A rank receives the rewards
 * of all tiers that include it.
 */
public record SeasonRewards(List<Tier> tiers)
{
    private static final Pattern TIER = Pattern.compile("([1-9]\\d{0,8})(?:-([1-9]\\d{0,8}))?:(.+)");
    private static final Pattern AMOUNT =
        Pattern.compile("([\\w.-]{1," + StoreLimits.NAME_BYTES_MAX + "})=([1-9]\\d{0,14})");

    /** An amount of a currency or an item for each rank of a range, both ends included. */
    public record Tier(int firstRank, int lastRank, String asset, long amount)
    {
    }

    /** Parses rewards; an empty text has none. @throws IllegalArgumentException with a sentence for the author. */
    public static SeasonRewards of(final String text)
    {
        final List<Tier> tiers = new ArrayList<>();
        for (final String word : text.isEmpty() ? new String[0] : text.trim().split(" +"))
        {
            final Matcher tier = TIER.matcher(word);
            require(tier.matches(), word);
            final int firstRank = Integer.parseInt(tier.group(1));
            final int lastRank = tier.group(2) == null ? firstRank : Integer.parseInt(tier.group(2));
            for (final String part : tier.group(3).split(",", -1))
            {
                final Matcher amount = AMOUNT.matcher(part);
                require(amount.matches() && firstRank <= lastRank, word);
                tiers.add(new Tier(firstRank, lastRank, amount.group(1), Long.parseLong(amount.group(2))));
            }
        }
        if (text.length() > LeaderboardRecordDecoder.rewardsLength() || tiers.size() > StoreLimits.CHANGES_MAX)
        {
            throw new IllegalArgumentException("rewards have at most " + LeaderboardRecordDecoder.rewardsLength() +
                " characters and " + StoreLimits.CHANGES_MAX + " amounts");
        }
        return new SeasonRewards(List.copyOf(tiers));
    }

    private static void require(final boolean isValid, final String word)
    {
        if (!isValid)
        {
            throw new IllegalArgumentException("the reward '" + word +
                "' is not RANKS:ASSET=AMOUNT with a positive amount, such as 1:coins=100,crown=1 or 2-10:coins=10");
        }
    }

    /** Returns the amounts for a rank, sorted by asset. */
    public SortedMap<String, Long> ofRank(final int rank)
    {
        final SortedMap<String, Long> amounts = new TreeMap<>();
        tiers.stream().filter((tier) -> tier.firstRank <= rank && rank <= tier.lastRank)
            .forEach((tier) -> amounts.merge(tier.asset, tier.amount, Long::sum));
        return amounts;
    }
}
