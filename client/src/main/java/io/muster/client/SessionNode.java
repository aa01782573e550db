package io.muster.client;

/**
 * The address of a session node.
 *
 * @param nodeId  the id of the node, or 0 if unknown.
 * @param host    name or address. Resolving a name blocks each time a connection is opened.
 * @param tcpPort port for SBE messages over TCP.
 */
public record SessionNode(int nodeId, String host, int tcpPort)
{
    private static final int PORT_MAX = 65_535;

    /**
     * Parses the address of a session node.
     *
     * @throws IllegalArgumentException unless the text is {@code host:port}, or {@code [address]:port} for IPv6.
     */
    public static SessionNode of(final String hostAndPort)
    {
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

    /** True if a connection can be opened to this port. */
    static boolean isPort(final int port)
    {
        return port >= 1 && port <= PORT_MAX;
    }
}
