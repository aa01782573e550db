package io.muster.codecs.leaderboard;

import io.muster.codecs.LeaderboardRecordDecoder;
import io.muster.codecs.world.StoreLimits;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The rewards of a season, which are written as {@code 1:coins=100,crown=1 2-10:coins=10}. A rank receives the rewards
 * of all tiers that include it.
 */
public record SeasonRewards(List<Tier> tiers)
{
    private static final long AMOUNT_MAX = 999_999_999_999_999L;
    private static final String RANKS = "([1-9]\\d{0,8})(?: ?[-\u2013] ?([1-9]\\d{0,8}))? ?: ?";
    private static final String PLAIN_ASSET = "[\\w.-]+";
    /** Any other name does not begin with a digit, so that misspelt ranks never become a part of it. */
    private static final String ASSET = "(" + PLAIN_ASSET + "|[^\\d #,;=:\\p{C}][^,;=\\p{C}]*?) ?=";
    /** An amount may have separators, so it ends only where the next ranks or the next asset begin. */
    private static final Pattern REWARD = Pattern.compile("(?:[,; ]*" + RANKS + "|(?!^) ?, ?)" + ASSET +
        " ?([^=:]+?)(?:[,; ]*$|(?=[,; ]+" + RANKS + "| ?, ?" + ASSET + "))");

    /** An amount of a currency or an item for each rank of a range, both ends included. */
    public record Tier(int firstRank, int lastRank, String asset, long amount)
    {
    }

    /** Parses the {@link #text} of rewards. @throws IllegalArgumentException with a sentence for the author. */
    public static SeasonRewards of(final String text)
    {
        return of(text, Long::parseLong);
    }

    /**
     * Parses rewards as people write them. An empty text and {@code none} have no rewards.
     *
     * @param amounts parses an amount, or throws an IllegalArgumentException that continues a sentence about it.
     * @throws IllegalArgumentException with a sentence for the author.
     */
    public static SeasonRewards of(final String given, final ToLongFunction<String> amounts)
    {
        final String text = given.replaceAll("[\\s\\h]+", " ").trim().replaceFirst("^(?i)none$", "");
        final List<Tier> tiers = new ArrayList<>();
        final Matcher reward = REWARD.matcher(text).useAnchoringBounds(false);
        int firstRank = 0;
        int lastRank = 0;
        for (int at = 0; at < text.length(); at = reward.end())
        {
            require(reward.region(at, text.length()).lookingAt(), text.substring(at).strip());
            if (reward.group(1) != null)
            {
                firstRank = Integer.parseInt(reward.group(1));
                lastRank = reward.group(2) == null ? firstRank : Integer.parseInt(reward.group(2));
            }
            final long amount = amountOf(reward.group(4), amounts);
            require(firstRank <= lastRank && amount > 0 && amount <= AMOUNT_MAX &&
                bytesOf(reward.group(3)) <= StoreLimits.NAME_BYTES_MAX && !reward.group(3).matches(".* \\d.*:.*"),
                reward.group().strip());
            tiers.add(new Tier(firstRank, lastRank, reward.group(3), amount));
        }
        final SeasonRewards rewards = new SeasonRewards(List.copyOf(tiers));
        if (bytesOf(rewards.text()) > LeaderboardRecordDecoder.rewardsLength() ||
            tiers.size() > StoreLimits.CHANGES_MAX)
        {
            throw new IllegalArgumentException("rewards have at most " + LeaderboardRecordDecoder.rewardsLength() +
                " bytes and " + StoreLimits.CHANGES_MAX + " amounts");
        }

        return rewards;
    }

    private static long amountOf(final String text, final ToLongFunction<String> amounts)
    {
        try
        {
            return amounts.applyAsLong(text);
        }
        catch (final IllegalArgumentException ex)
        {
            throw new IllegalArgumentException("the amount '" + text + "' of a reward " + ex.getMessage(), ex);
        }
    }

    private static int bytesOf(final String text)
    {
        return text.getBytes(StandardCharsets.UTF_8).length;
    }

    private static void require(final boolean isValid, final String word)
    {
        if (!isValid)
        {
            throw new IllegalArgumentException("the reward '" + word +
                "' is not RANKS:ASSET=AMOUNT with a positive amount, such as 1:coins=100,crown=1 or 2-10:coins=10");
        }
    }

    /** Returns the form in which the log has the rewards. */
    public String text()
    {
        final StringBuilder text = new StringBuilder();
        String previous = "";
        for (final Tier tier : tiers)
        {
            final String ranks = " " + tier.firstRank + (tier.lastRank == tier.firstRank ? "" : "-" + tier.lastRank);
            text.append(ranks.equals(previous) ? "," : ranks + ":").append(tier.asset).append('=').append(tier.amount);
            previous = ranks;
        }

        return text.toString().strip();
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
