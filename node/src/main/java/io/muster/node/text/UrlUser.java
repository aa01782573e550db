package io.muster.node.text;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the user of a URL that people write. */
public final class UrlUser
{
    private static final Pattern ESCAPES = Pattern.compile("(%\\p{XDigit}{2})+");

    private UrlUser()
    {
    }

    /** Decodes the escapes. A plus sign stays, and so does a percent sign that begins no UTF-8, as in ada%acme.com. */
    public static String decoded(final String user)
    {
        return ESCAPES.matcher(user).replaceAll((escapes) ->
        {
            final String text = URLDecoder.decode(escapes.group(), StandardCharsets.UTF_8);
            return Matcher.quoteReplacement(text.contains("\uFFFD") ? escapes.group() : text);
        });
    }
}
