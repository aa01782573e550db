package io.muster.session.address;

import io.netty.handler.codec.http.HttpHeaders;
import io.netty.util.NetUtil;

import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Reads the address of a player from the headers {@code X-Forwarded-For} or {@code Forwarded} (RFC 7239). Each proxy
 * appends the address of its peer. So the player is the last address that is not a trusted proxy: whatever is before it
 * may be invented.
 */
public final class ForwardedHeader
{
    private static final String FOR = "for=";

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
            for (final String hop : header.split(","))
            {
                hops.add(isStandard ? forOf(hop) : hop.trim());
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

    /** Returns the value of the parameter {@code for}, or an empty text. */
    private static String forOf(final String hop)
    {
        for (final String parameter : hop.split(";"))
        {
            final String trimmed = parameter.trim();
            if (trimmed.toLowerCase(Locale.ROOT).startsWith(FOR))
            {
                return trimmed.substring(FOR.length()).replace("\"", "");
            }
        }
        return "";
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
