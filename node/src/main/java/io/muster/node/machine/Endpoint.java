package io.muster.node.machine;

import java.net.Inet6Address;
import java.net.InetSocketAddress;

/**
 * A host and a port in one text, as Aeron, URLs and settings have it. An IPv6 address contains colons, so it stands in
 * brackets there, but not where it is alone.
 */
public final class Endpoint
{
    private Endpoint()
    {
    }

    /** Returns {@code host:port}, or {@code [address]:port} for an IPv6 address. */
    public static String of(final String host, final int port)
    {
        final String plain = withoutBrackets(host);
        return (plain.indexOf(':') < 0 ? plain : '[' + plain + ']') + ':' + port;
    }

    /** True for an IPv6 address, and for a name that has only such addresses. */
    public static boolean isIpv6(final String host)
    {
        return new InetSocketAddress(withoutBrackets(host), 0).getAddress() instanceof Inet6Address;
    }

    /** Returns the host as it is written without a port. */
    public static String withoutBrackets(final String host)
    {
        return host.startsWith("[") && host.endsWith("]") ? host.substring(1, host.length() - 1) : host;
    }
}
