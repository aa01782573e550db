package io.muster.node.text;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.regex.Pattern;

/** Checks the URL of another system. A fault is the end of a sentence about that URL, and quotes no part of it. */
public final class WebUrls
{
    private static final Pattern LOOPBACK = Pattern.compile("localhost|127(\\.\\d{1,3}){3}|\\[::1]");

    private WebUrls()
    {
    }

    /** Returns why no request can go to a URL, or an empty text. */
    public static String faultOf(final String url)
    {
        if (!url.matches("(?s)https?://.*"))
        {
            return url.isEmpty() ? "is missing" : "must begin with https:// or http://, in lower case";
        }
        if (url.matches("(?s)\\w+://[^/?#]*@.*"))
        {
            return "must not have a user or a password";
        }
        try
        {
            final URI uri = new URI(url);
            return uri.getHost() == null ? "must have a host of letters, digits, - and dots, and a port of digits" :
                uri.getPort() > Character.MAX_VALUE ? "has a port above 65535" : "";
        }
        catch (final URISyntaxException ex)
        {
            return url.matches("\\w+://") ? "has no host" :
                "cannot have character " + (ex.getIndex() + 1) + " as it is; escape it, as in %20 for a space";
        }
    }

    /** Like {@link #faultOf}, and also refuses a URL whose traffic somebody in the network could read or forge. */
    public static String secureFaultOf(final String url)
    {
        final String fault = faultOf(url);
        return !fault.isEmpty() || url.startsWith("https:") || LOOPBACK.matcher(URI.create(url).getHost()).matches() ?
            fault : "must be a URL with https, or with http and a loopback address";
    }
}
