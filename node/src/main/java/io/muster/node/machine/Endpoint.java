package io.muster.node.machine;

import io.muster.node.name.HostAddresses;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.UnknownHostException;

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

    /**
     * Like {@link #of}, but with the last known address in place of a name. The timeouts of the JDK's HTTP clients do
     * not include their own lookups, so URLs of other processes are built from this text.
     *
     * @throws UnknownHostException if the name has never had an address.
     */
    public static String resolved(final String host, final int port) throws UnknownHostException
    {
        if (HostAddresses.isLiteral(host))
        {
            return of(host, port);
        }
        final InetAddress address = HostAddresses.SYSTEM.awaitAddressOf(host);
        if (address == null)
        {
            throw new UnknownHostException(host);
        }
        return of(address.getHostAddress(), port);
    }

    /** True for an IPv6 address, and for a name that has only such addresses. */
    public static boolean isIpv6(final String host)
    {
        return HostAddresses.SYSTEM.awaitAddressOf(withoutBrackets(host)) instanceof Inet6Address;
    }

    /** Returns the host as it is written without a port. */
    public static String withoutBrackets(final String host)
    {
        return host.startsWith("[") && host.endsWith("]") ? host.substring(1, host.length() - 1) : host;
    }

    /** True if a host, with or without a port, is written as one of this machine alone. No name is resolved. */
    public static boolean isLoopback(final String host)
    {
        return host.matches("(?i)(localhost|127(\\.\\d{1,3}){3}|\\[::1])(:\\d+)?");
    }
}
