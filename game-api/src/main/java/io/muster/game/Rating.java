package io.muster.game;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The rating of an account in one matchmaking queue.
 *
 * @param mean      the estimate of the player's skill.
 * @param deviation the uncertainty of the mean.
 * @param games     the number of rated matches.
 */
public record Rating(double mean, double deviation, long games)
{
    /** Reads the JSON of a document in {@link DocumentCollection#RATINGS}. A missing number is 0. */
    static Rating parse(final String json)
    {
        return new Rating(number(json, "mean"), number(json, "deviation"), (long)number(json, "games"));
    }

    private static double number(final String json, final String key)
    {
        final Matcher match =
            Pattern.compile('"' + key + "\"\\s*:\\s*(-?\\d+(\\.\\d+)?([eE][-+]?\\d+)?)").matcher(json);
        return match.find() ? Double.parseDouble(match.group(1)) : 0;
    }
}
