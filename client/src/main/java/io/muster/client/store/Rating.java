package io.muster.client.store;

import io.muster.client.call.CallRefusedException;
import io.muster.codecs.RefusalCode;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The rating of an account in a queue.
 *
 * @param deviation the uncertainty of the mean.
 * @param games     the number of rated games.
 */
public record Rating(double mean, double deviation, double volatility, long games)
{
    /** Reads the JSON object that match nodes store. Four numbers need no library. */
    static Rating of(final StoredDocument document)
    {
        final String json = document.text();
        return new Rating(
            number(json, "mean"), number(json, "deviation"), number(json, "volatility"), (long)number(json, "games"));
    }

    private static double number(final String json, final String key)
    {
        final Matcher matcher = Pattern.compile('"' + key + "\"\\s*:\\s*([-+.\\deE]+)").matcher(json);
        if (!matcher.find())
        {
            throw new CallRefusedException(RefusalCode.FRAME_MALFORMED);
        }
        return Double.parseDouble(matcher.group(1));
    }
}
