package io.muster.game;

import java.util.Objects;

/**
 * The declaration of a leaderboard. A game node creates the leaderboard when it registers, and updates its schedule and
 * rewards unless an operator has defined them. The operator and the orders of an existing leaderboard never change.
 * <pre>
 *   Leaderboard.best("fastest-lap").ascending().withSeasons("0 4 * * mon", "Europe/Berlin").withRewards("1:coins=100")
 * </pre>
 *
 * @param name           1 to 12 of {@code a-z 0-9 - _ .}.
 * @param isAscending    true if a lower value is better.
 * @param isSubAscending true if a lower sub-value is better. The sub-value decides between equal values.
 * @param schedule       the ends of seasons: hourly, daily, weekly, monthly or five fields of cron; empty for none.
 * @param rewards        granted when a season closes, such as {@code 1:coins=100,crown=1 2-10:coins=10}.
 */
public record Leaderboard(
    String name,
    Operator operator,
    boolean isAscending,
    boolean isSubAscending,
    String schedule,
    String zone,
    String rewards)
{
    /** The magnitude of a value: 2^53 - 1, which JavaScript holds exactly. */
    public static final long VALUE_MAX = (1L << 53) - 1;

    /** The effect of a score on the entry of its account. */
    public enum Operator
    {
        BEST, LAST, SUM
    }

    /** @throws IllegalArgumentException if the name is not valid. */
    public Leaderboard
    {
        if (!AttributeSchema.isWord(name))
        {
            throw new IllegalArgumentException("a leaderboard is named by 1 to 12 of a-z 0-9 - _ . and not " + name);
        }
        Objects.requireNonNull(operator, "operator");
        Objects.requireNonNull(schedule, "schedule");
        Objects.requireNonNull(zone, "zone");
        Objects.requireNonNull(rewards, "rewards");
    }

    /** Declares a leaderboard that keeps the best score of each account. Higher values are better. */
    public static Leaderboard best(final String name)
    {
        return new Leaderboard(name, Operator.BEST, false, false, "", "UTC", "");
    }

    /** Declares a leaderboard that keeps the latest score of each account. */
    public static Leaderboard last(final String name)
    {
        return new Leaderboard(name, Operator.LAST, false, false, "", "UTC", "");
    }

    /** Declares a leaderboard that adds up the scores of each account. */
    public static Leaderboard sum(final String name)
    {
        return new Leaderboard(name, Operator.SUM, false, false, "", "UTC", "");
    }

    /** Returns this leaderboard with lower values first. */
    public Leaderboard ascending()
    {
        return new Leaderboard(name, operator, true, isSubAscending, schedule, zone, rewards);
    }

    /** Returns this leaderboard with lower sub-values first. */
    public Leaderboard subAscending()
    {
        return new Leaderboard(name, operator, isAscending, true, schedule, zone, rewards);
    }

    /** Returns this leaderboard with seasons. A game node does not start if the schedule or the zone is not valid. */
    public Leaderboard withSeasons(final String newSchedule, final String newZone)
    {
        return new Leaderboard(name, operator, isAscending, isSubAscending, newSchedule, newZone, rewards);
    }

    /** Returns this leaderboard with rewards. A game node does not start if they are not valid. */
    public Leaderboard withRewards(final String newRewards)
    {
        return new Leaderboard(name, operator, isAscending, isSubAscending, schedule, zone, newRewards);
    }
}
