package io.muster.client;

import io.muster.client.wire.NodeList;

import java.net.URI;

/**
 * The address of a session node.
 *
 * @param nodeId  the id of the node, or 0 if unknown.
 * @param host    name or address. Resolving a name blocks each time a connection is opened.
 * @param tcpPort port for SBE messages over TCP, or the port of the URL.
 * @param url     the {@code ws://} or {@code wss://} URL for WebSocket; null for messages directly over TCP.
 */
public record SessionNode(int nodeId, String host, int tcpPort, URI url) implements NodeList.Address
{
    private static final int PORT_MAX = 65_535;
    private static final int WS_PORT = 80;
    private static final int WSS_PORT = 443;

    /** Creates an address without WebSocket. */
    public SessionNode(final int nodeId, final String host, final int tcpPort)
    {
        this(nodeId, host, tcpPort, null);
    }

    /**
     * Parses the address of a session node.
     *
     * @throws IllegalArgumentException unless the text is {@code host:port}, {@code [address]:port} for IPv6, or a
     *                                  {@code ws://} or {@code wss://} URL.
     */
    public static SessionNode of(final String hostAndPort)
    {
        if (hostAndPort.contains("://"))
        {
            return ofUrl(0, hostAndPort);
        }
        final int colon = hostAndPort.lastIndexOf(':');
        if (colon <= 0 || !hostAndPort.substring(colon + 1).matches("[0-9]{1,5}"))
        {
            throw new IllegalArgumentException("a session node is host:port, not '" + hostAndPort + "'");
        }
        final int port = Integer.parseInt(hostAndPort.substring(colon + 1));
        if (!isPort(port))
        {
            throw new IllegalArgumentException("a port is 1 to " + PORT_MAX + ", not " + port);
        }
        final String host = hostAndPort.substring(0, colon);
        final boolean isBracketed = host.startsWith("[") && host.endsWith("]");
        if (!isBracketed && host.indexOf(':') >= 0)
        {
            throw new IllegalArgumentException("an IPv6 address needs brackets, such as [::1]:7000: '" + hostAndPort +
                "'");
        }
        return new SessionNode(0, isBracketed ? host.substring(1, host.length() - 1) : host, port);
    }

    /** @throws IllegalArgumentException unless the text is a URL for WebSocket. */
    static SessionNode ofUrl(final int nodeId, final String text)
    {
        final URI url = URI.create(text);
        final int port = url.getPort() >= 0 ? url.getPort() : text.startsWith("wss:") ? WSS_PORT : WS_PORT;
        if (!text.matches("wss?://.*") || url.getHost() == null || url.getUserInfo() != null || !isPort(port))
        {
            throw new IllegalArgumentException("a URL of a session node is ws[s]://host[:port][/path], not '" + text +
                "'");
        }
        return new SessionNode(nodeId, url.getHost().replaceAll("[\\[\\]]", ""), port, url);
    }

    /** True if the URL requires TLS. */
    boolean isSecure()
    {
        return url != null && "wss".equals(url.getScheme());
    }

    /** True if a connection can be opened to this port. */
    static boolean isPort(final int port)
    {
        return port >= 1 && port <= PORT_MAX;
    }
}
