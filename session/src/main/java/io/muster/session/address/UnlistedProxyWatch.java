package io.muster.session.address;

import io.muster.session.address.TrustedProxies.WebSocketForm;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.ProtocolDetectionState;
import io.netty.handler.codec.haproxy.HAProxyMessageDecoder;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.util.NetUtil;
import org.agrona.concurrent.NanoClock;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Notices a proxy whose players count as one address, from the first request of each connection. It only informs the
 * operator, and never trusts an address. Any player can forge the headers, so those from a public address count only if
 * most connections have them. The event loops share this object, and any thread may read its finding.
 */
public final class UnlistedProxyWatch
{
    /** The time for which a finding lasts, and over which public addresses are counted. */
    public static final long WINDOW_NS = TimeUnit.HOURS.toNanos(1);

    private static final int PUBLIC_PLAYERS_MIN = 20;
    private static final int UNNAMED_CONNECTIONS_MIN = 50;
    private static final String LIST_IT = ". If that is your proxy, add it to session.trustedProxies.";

    private final TrustedProxies proxies;
    private final ForwardedHeader header;
    private final boolean expectsProxy;
    private final NanoClock clock;
    private final Set<InetAddress> hiddenPlayers = new HashSet<>();

    private long windowNs;
    private int requestCount;
    private int hiddenCount;
    private InetAddress unnamedPeer;
    private int unnamedCount;
    private String finding;
    private long foundNs;

    /** @param expectsProxy true if players are told to connect to another address than that of this node. */
    public UnlistedProxyWatch(final TrustedProxies proxies, final boolean expectsProxy, final NanoClock clock)
    {
        this.proxies = proxies;
        this.expectsProxy = expectsProxy;
        this.clock = clock;
        header = new ForwardedHeader(proxies);
        windowNs = clock.nanoTime();
    }

    /** Returns a sentence for the operator, or null if no such proxy was seen in the last hour. */
    public synchronized String finding()
    {
        return clock.nanoTime() - foundNs < WINDOW_NS ? finding : null;
    }

    /** Returns a handler for the first bytes of a connection. It passes them on, and then leaves the pipeline. */
    public ChannelHandler ofBytes(final InetAddress peer)
    {
        return new FirstRead((bytes) -> onBytes((ByteBuf)bytes, peer));
    }

    /** Returns such a handler for the first HTTP request. */
    public ChannelHandler ofRequests(final InetAddress peer)
    {
        return new FirstRead((request) -> onRequest(((HttpRequest)request).headers(), peer));
    }

    void onBytes(final ByteBuf first, final InetAddress peer)
    {
        if (isPrivate(peer) && !proxies.contains(peer) &&
            HAProxyMessageDecoder.detectProtocol(first).state() == ProtocolDetectionState.DETECTED)
        {
            found(NetUtil.toAddressString(peer) + " sends the PROXY protocol, and its connections fail" + LIST_IT);
        }
    }

    void onRequest(final HttpHeaders headers, final InetAddress peer)
    {
        if (proxies.webSocketForm != WebSocketForm.PROXY_PROTOCOL || !proxies.contains(peer))
        {
            final InetAddress counted = header.playerOf(headers, peer);
            count(counted, ForwardedHeader.anyOf(headers).stream()
                .filter((named) -> !named.equals(counted) && !proxies.contains(named)).findFirst().orElse(null),
                expectsProxy && counted.equals(peer) && headers.contains(HttpHeaderNames.ORIGIN));
        }
    }

    /**
     * @param counted      the address whose limits apply to the connection.
     * @param hiddenOrNull another address that the headers name.
     * @param lacksProxy   true for a browser that should have come through a proxy, which would have named it.
     */
    private synchronized void count(final InetAddress counted, final InetAddress hiddenOrNull, final boolean lacksProxy)
    {
        if (clock.nanoTime() - windowNs >= WINDOW_NS)
        {
            windowNs = clock.nanoTime();
            requestCount = 0;
            hiddenCount = 0;
            hiddenPlayers.clear();
        }
        requestCount++;

        if (hiddenOrNull != null)
        {
            hiddenCount++;
            if (hiddenPlayers.size() < PUBLIC_PLAYERS_MIN)
            {
                hiddenPlayers.add(hiddenOrNull);
            }
            if (isPrivate(counted) || hiddenPlayers.size() == PUBLIC_PLAYERS_MIN && hiddenCount > requestCount / 2)
            {
                found(NetUtil.toAddressString(counted) + (proxies.contains(counted) ?
                    " names players in another header than that of session.webSocketProxyHeader." :
                    " forwards players of other addresses" + LIST_IT));
            }
        }
        else
        {
            unnamedCount = !lacksProxy || !isPrivate(counted) ? 0 : counted.equals(unnamedPeer) ? unnamedCount + 1 : 1;
            unnamedPeer = counted;
            if (unnamedCount >= UNNAMED_CONNECTIONS_MIN)
            {
                found("All browsers come from " + NetUtil.toAddressString(counted) +
                    ". Let that proxy send X-Forwarded-For, and list it in session.trustedProxies.");
            }
        }
    }

    private synchronized void found(final String sentence)
    {
        finding = sentence;
        foundNs = clock.nanoTime();
    }

    /** The JDK does not count the unique local addresses of IPv6, fc00::/7, as those of a site. */
    private static boolean isPrivate(final InetAddress address)
    {
        return address.isLoopbackAddress() || address.isSiteLocalAddress() || address.isLinkLocalAddress() ||
            address instanceof Inet6Address && (address.getAddress()[0] & 0xfe) == 0xfc;
    }

    private static final class FirstRead extends ChannelInboundHandlerAdapter
    {
        private final Consumer<Object> reader;

        FirstRead(final Consumer<Object> reader)
        {
            this.reader = reader;
        }

        @Override
        public void channelRead(final ChannelHandlerContext context, final Object message)
        {
            reader.accept(message);
            context.fireChannelRead(message);
            if (!context.isRemoved())
            {
                context.pipeline().remove(this);
            }
        }
    }
}
