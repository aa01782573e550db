package io.muster.node.status;

import java.net.HttpURLConnection;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the values of the headers Content-Type and Retry-After. */
public final class HttpHeaders
{
    private static final Pattern CHARSET = Pattern.compile("(?i);\\s*charset\\s*=\\s*\"?([^\";\\s]+)\"?");
    /** Some hosts name an epoch time instead of a delay, Apple in milliseconds. No delay is as long as these. */
    private static final double EPOCH_S_MIN = 1e9;
    private static final double EPOCH_MS_MIN = 1e12;

    private HttpHeaders()
    {
    }

    /** Returns the charset of a content type: UTF-8 if it names none, and null if that is unknown. */
    public static Charset charsetOf(final String type)
    {
        final Matcher named = CHARSET.matcher(type);
        return named.find() ? Charset.forName(named.group(1), null) : StandardCharsets.UTF_8;
    }

    /** Returns a content type that names UTF-8 instead of its charset. */
    public static String inUtf8(final String type)
    {
        return CHARSET.matcher(type).replaceAll("; charset=utf-8");
    }

    /** Returns the wait that a reply asks for, or 0. A date counts from the host's own time, if it sends that. */
    static long retryAfterMsOf(final HttpURLConnection reply)
    {
        final String text = reply.getHeaderField("Retry-After");
        if (text == null)
        {
            return 0;
        }
        final long nowMs = reply.getHeaderFieldDate("Date", System.currentTimeMillis());
        if (!text.strip().matches("\\d+(\\.\\d+)?"))
        {
            return Math.max(0, reply.getHeaderFieldDate("Retry-After", nowMs) - nowMs);
        }
        final double number = Double.parseDouble(text);
        return (long)Math.max(0, Math.ceil(
            number >= EPOCH_MS_MIN ? number - nowMs : number * 1_000 - (number >= EPOCH_S_MIN ? nowMs : 0)));
    }
}
