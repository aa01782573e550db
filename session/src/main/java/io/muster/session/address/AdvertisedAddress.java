package io.muster.session.address;

import io.muster.node.link.NodeRegistration.SessionPart;
import io.muster.node.machine.Endpoint;
import io.muster.node.machine.Preflight;
import io.muster.node.settings.Settings;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.regex.Pattern;

/**
 * The address at which players reach a session node. It differs from the bound one behind NAT, a port mapping or a load
 * balancer.
 */
public final class AdvertisedAddress
{
    /** A name, an IPv4 address, or an IPv6 address, which has at least two colons. */
    private static final Pattern HOST = Pattern.compile("[A-Za-z0-9._-]+|[0-9a-fA-F]*:[0-9a-fA-F]*:[0-9a-fA-F:.]*");

    public final String host;
    private final int tcpPort;
    private final int webSocketPort;
    private final String webSocketUrl;

    /**
     * @param boundHost the default host.
     * @throws io.muster.node.error.CodedException if players could not connect to the address.
     */
    public AdvertisedAddress(final Settings settings, final String boundHost)
    {
        host = settings.text("session.playerHost", boundHost, "host name or address that players receive");
        tcpPort = settings.count(
            "session.playerTcpPort", 0, 0, 65_535, "TCP port that players receive; 0: the one of this machine");
        webSocketPort = settings.count(
            "session.playerWebSocketPort", 0, 0, 65_535,
            "WebSocket port that players receive; 0: the one of this machine");
        webSocketUrl = settings.text(
            "session.playerWebSocketUrl", "", "wss://host/path that players receive instead of host and port");

        Preflight.checkReachable("session.playerHost", host);
        settings.require(HOST.matcher(host).matches(),
            "session.playerHost must be a host name or an address, without scheme, port and brackets: '" + host + "'");
        if (!webSocketUrl.isEmpty())
        {
            final String urlHost = hostOf(webSocketUrl);
            settings.require(urlHost != null,
                "session.playerWebSocketUrl must begin with ws:// or wss:// and a host: '" + webSocketUrl + "'");
            Preflight.checkReachable("session.playerWebSocketUrl", urlHost);
        }
    }

    public boolean hasWebSocketUrl()
    {
        return !webSocketUrl.isEmpty();
    }

    /** Returns the address for the master and for players. @param boundTcpPort the default port, as is the next. */
    public SessionPart of(final int boundTcpPort, final int boundWebSocketPort)
    {
        return new SessionPart(
            tcpPort == 0 ? boundTcpPort : tcpPort,
            webSocketPort == 0 ? boundWebSocketPort : webSocketPort,
            host,
            webSocketUrl);
    }

    /** Returns the address of a node with a certificate. Clients take a host and a port without a URL for ws://. */
    public SessionPart securedOf(final int boundTcpPort, final int boundWebSocketPort)
    {
        final SessionPart plain = of(boundTcpPort, boundWebSocketPort);
        return !webSocketUrl.isEmpty() ? plain : new SessionPart(
            plain.tcpPort(), plain.webSocketPort(), host, "wss://" + Endpoint.of(host, plain.webSocketPort()) + "/");
    }

    /** Returns null if the text is not a URL for WebSocket. */
    private static String hostOf(final String url)
    {
        try
        {
            final URI uri = new URI(url);
            return "ws".equals(uri.getScheme()) || "wss".equals(uri.getScheme()) ? uri.getHost() : null;
        }
        catch (final URISyntaxException ex)
        {
            return null;
        }
    }
}
