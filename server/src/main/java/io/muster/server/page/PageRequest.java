package io.muster.server.page;

import io.netty.channel.ChannelFuture;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.function.Function;

/**
 * A request for a file of a page.
 *
 * @param path decoded and relative to the page. That of a directory is empty, or ends with a slash.
 * @param out  sends the parts of the reply.
 */
record PageRequest(HttpRequest http, String path, Function<HttpObject, ChannelFuture> out)
{
    static final String INDEX = "index.html";

    /**
     * Returns the decoded path of an address, without its query and without repeated slashes.
     *
     * @throws IllegalArgumentException if an escape is malformed.
     */
    static String decode(final String target)
    {
        // In a path, unlike in a query, a plus is no space.
        return URLDecoder.decode(target.replaceFirst("(?s)\\?.*", "").replace("+", "%2B"), StandardCharsets.UTF_8)
            .replaceAll("//+", "/");
    }

    static String encode(final String path)
    {
        return URLEncoder.encode(path, StandardCharsets.UTF_8).replace("+", "%20").replace("%2F", "/");
    }

    /** Returns the path up to its last slash. */
    static String directoryOf(final String path)
    {
        return path.substring(0, path.lastIndexOf('/') + 1);
    }

    /** Returns the path of the file, which is the index for a directory. */
    String fileName()
    {
        return path.equals(directoryOf(path)) ? path + INDEX : path;
    }

    /** Returns the query with its question mark, or an empty text. */
    String query()
    {
        return http.uri().replaceFirst("^[^?]*", "");
    }

    /** Returns all values of a header, or an empty text. */
    String header(final CharSequence name)
    {
        return String.join(",", http.headers().getAll(name));
    }

    /** True if the browser has the contents with this tag. A proxy may have made the tag weak. */
    boolean hasTag(final String tag)
    {
        final String known = header(HttpHeaderNames.IF_NONE_MATCH);
        return known.contains(tag) || known.equals("*");
    }

    /** Returns how much the browser prefers an encoding, from 0 for a refusal to 1. */
    double qualityOf(final String encoding)
    {
        double ofOthers = 0;
        for (final String item : header(HttpHeaderNames.ACCEPT_ENCODING).toLowerCase(Locale.ROOT).split(","))
        {
            final String[] parts = item.replaceAll("\\s", "").split(";q=", 2);
            final double quality =
                parts.length == 1 ? 1 : parts[1].matches("[01](\\.\\d{0,3})?") ? Double.parseDouble(parts[1]) : 0;
            if (parts[0].equals(encoding))
            {
                return quality;
            }
            ofOthers = parts[0].equals("*") ? quality : ofOthers;
        }
        return ofOthers;
    }
}
