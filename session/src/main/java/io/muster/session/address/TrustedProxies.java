package io.muster.session.address;

import io.muster.node.settings.Settings;
import io.netty.handler.ipfilter.IpFilterRuleType;
import io.netty.handler.ipfilter.IpSubnetFilterRule;
import io.netty.util.NetUtil;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * The proxies that may name the address of a player. Any other host that sends such a header is a player that poses as
 * another one, so its header is ignored over WebSocket, and malformed over TCP.
 */
public final class TrustedProxies
{
    /** The form in which proxies name the address of a player over WebSocket. Over TCP it is the PROXY protocol. */
    public enum WebSocketForm
    {
        /** The header {@code X-Forwarded-For}, to which each proxy appends the address of its peer. */
        X_FORWARDED_FOR,
        /** The header {@code Forwarded} of RFC 7239. */
        FORWARDED,
        /** The PROXY protocol, in front of the TLS or HTTP data. */
        PROXY_PROTOCOL
    }

    /** Only one form is accepted: a proxy that sends one of them forwards the others as the player has sent them. */
    public final WebSocketForm webSocketForm;

    private final List<IpSubnetFilterRule> ranges = new ArrayList<>();

    /** @throws io.muster.node.error.CodedException if a range is malformed, or contains every address. */
    public TrustedProxies(final Settings settings)
    {
        final String text = settings.commaSeparated("session.trustedProxies", "",
            "address ranges of load balancers, such as 10.0.0.0/8, separated by commas");
        final String form = settings.text("session.webSocketProxyHeader", "x-forwarded-for",
            "how trusted proxies name a player over WebSocket: x-forwarded-for, forwarded or proxy-protocol");
        for (final String range : text.isEmpty() ? new String[0] : text.split(",", -1))
        {
            ranges.add(ruleOf(settings, range.trim()));
        }
        webSocketForm = formOf(settings, form);
    }

    /** True if the address belongs to a trusted proxy. */
    public boolean contains(final InetAddress address)
    {
        final InetSocketAddress peer = new InetSocketAddress(address, 0);
        for (int i = 0; i < ranges.size(); i++)
        {
            if (ranges.get(i).matches(peer))
            {
                return true;
            }
        }
        return false;
    }

    private static IpSubnetFilterRule ruleOf(final Settings settings, final String range)
    {
        final String malformed = "session.trustedProxies: '" + range + "' is not an address range such as 10.0.0.0/8";
        final int slash = range.indexOf('/');
        final String address = slash < 0 ? range : range.substring(0, slash);
        final String bits = slash < 0 ? address.contains(":") ? "128" : "32" : range.substring(slash + 1);
        settings.require(
            NetUtil.createInetAddressFromIpAddressString(address) != null && bits.matches("[0-9]{1,3}"), malformed);
        settings.require(Integer.parseInt(bits) > 0, "session.trustedProxies: '" + range +
            "' contains every address, so each player could pose as another one");
        try
        {
            return new IpSubnetFilterRule(address, Integer.parseInt(bits), IpFilterRuleType.ACCEPT);
        }
        catch (final IllegalArgumentException ex)
        {
            settings.require(false, malformed);
            throw ex;
        }
    }

    private static WebSocketForm formOf(final Settings settings, final String text)
    {
        for (final WebSocketForm form : WebSocketForm.values())
        {
            if (form.name().toLowerCase(Locale.ROOT).replace('_', '-').equals(text))
            {
                return form;
            }
        }
        settings.require(false,
            "session.webSocketProxyHeader must be x-forwarded-for, forwarded or proxy-protocol, not '" + text + "'");
        return null;
    }
}
