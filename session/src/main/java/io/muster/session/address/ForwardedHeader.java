package io.muster.session.address;

import io.netty.handler.codec.http.HttpHeaders;
import io.netty.util.NetUtil;

import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads the address of a player from the headers {@code X-Forwarded-For} or {@code Forwarded} (RFC 7239). Each proxy
 * appends the address of its peer. So the player is the last address that is not a trusted proxy: whatever is before it
 * may be invented.
 */
public final class ForwardedHeader
{
    private static final String FOR = "for=";
    private static final Pattern QUOTED_PAIR = Pattern.compile("\\\\(.)");

    private final TrustedProxies proxies;

    public ForwardedHeader(final TrustedProxies proxies)
    {
        this.proxies = proxies;
    }

    /**
     * Returns the address of the player.
     *
     * @param proxy the trusted proxy that has sent the request. It is the result if it names nobody else.
     */
    public InetAddress playerOf(final HttpHeaders headers, final InetAddress proxy)
    {
        final boolean isStandard = proxies.webSocketForm == TrustedProxies.WebSocketForm.FORWARDED;
        final List<String> hops = new ArrayList<>();
        for (final String header : headers.getAll(isStandard ? "Forwarded" : "X-Forwarded-For"))
        {
            for (final String hop : isStandard ? split(header, ',') : List.of(header.split(",")))
            {
                if (!hop.isBlank())
                {
                    hops.add(isStandard ? forOf(hop) : hop.trim());
                }
            }
        }
        InetAddress player = proxy;
        for (int i = hops.size() - 1; i >= 0 && proxies.contains(player); i--)
        {
            final InetAddress hop = addressOf(hops.get(i));
            if (hop == null)
            {
                return player; // Such as "unknown", or an invented value.
            }
            player = hop;
        }
        return player;
    }

    /** Returns the first address of each header in which proxies name players. A player may have invented them. */
    static List<InetAddress> anyOf(final HttpHeaders headers)
    {
        return Stream.of(headers.get("X-Forwarded-For", "").split(",", 2)[0], headers.get("X-Real-IP", ""),
            forOf(headers.get("Forwarded", "").split(",", 2)[0]))
            .map((text) -> addressOf(text.trim())).filter(Objects::nonNull).toList();
    }

    /** Returns the value of the parameter {@code for}, or an empty text if there is not exactly one. */
    private static String forOf(final String hop)
    {
        final List<String> values = split(hop, ';').stream().map(String::trim)
            .filter((parameter) -> parameter.regionMatches(true, 0, FOR, 0, FOR.length()))
            .map((parameter) -> parameter.substring(FOR.length())).toList();
        return values.size() == 1 ? unquoted(values.get(0)) : "";
    }

    /**
     * Splits a text at the separators outside of quoted strings. It reads from the end, because proxies have written
     * the end: from the beginning, a quote that the player has left open would hide what the proxies have appended.
     */
    private static List<String> split(final String text, final char separator)
    {
        final List<String> parts = new ArrayList<>();
        boolean isQuoted = false;
        int end = text.length();
        for (int i = end - 1; i >= 0; i--)
        {
            // A quote within a quoted string follows a backslash, and the opening quote follows an equals sign.
            if (text.charAt(i) == '"' && !(isQuoted && i > 0 && text.charAt(i - 1) == '\\'))
            {
                isQuoted = !isQuoted;
            }
            else if (text.charAt(i) == separator && !isQuoted)
            {
                parts.add(text.substring(i + 1, end));
                end = i;
            }
        }
        parts.add(text.substring(0, end));
        Collections.reverse(parts);
        return parts;
    }

    private static String unquoted(final String value)
    {
        return value.length() > 1 && value.startsWith("\"") && value.endsWith("\"") ?
            QUOTED_PAIR.matcher(value.substring(1, value.length() - 1)).replaceAll("$1") : value;
    }

    /** Returns null for a text that is not an address. The address may have a port, and IPv6 then has brackets. */
    private static InetAddress addressOf(final String text)
    {
        final int bracket = text.indexOf(']');
        final int colon = text.indexOf(':');
        final String address = text.startsWith("[") && bracket > 0 ? text.substring(1, bracket) :
            colon > 0 && colon == text.lastIndexOf(':') ? text.substring(0, colon) : text;
        return NetUtil.createInetAddressFromIpAddressString(address);
    }
}
