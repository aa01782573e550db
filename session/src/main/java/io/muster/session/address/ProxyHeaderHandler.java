package io.muster.session.address;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.haproxy.HAProxyCommand;
import io.netty.handler.codec.haproxy.HAProxyMessage;
import io.netty.handler.codec.haproxy.HAProxyProxiedProtocol;
import io.netty.handler.codec.haproxy.HAProxyProxiedProtocol.AddressFamily;
import io.netty.util.NetUtil;

import java.net.InetAddress;
import java.util.function.Consumer;

/**
 * Handles the header of the PROXY protocol with which a trusted proxy begins each connection, behind Netty's decoder.
 * The next handlers see the connection as active after it, and receive the bytes that follow.
 */
public final class ProxyHeaderHandler extends SimpleChannelInboundHandler<HAProxyMessage>
{
    private final Consumer<InetAddress> onAddress;

    /**
     * @param onAddress receives the address of the player, or null for a connection of the proxy itself, such as a
     *                  health check.
     */
    public ProxyHeaderHandler(final Consumer<InetAddress> onAddress)
    {
        this.onAddress = onAddress;
    }

    /** Delays the event until the header is complete. */
    @Override
    public void channelActive(final ChannelHandlerContext context)
    {
        // The next handlers would start to send.
    }

    @Override
    protected void channelRead0(final ChannelHandlerContext context, final HAProxyMessage header)
    {
        onAddress.accept(addressOf(header));
        context.fireChannelActive();
        context.pipeline().remove(this);
    }

    private static InetAddress addressOf(final HAProxyMessage header)
    {
        final HAProxyProxiedProtocol protocol = header.proxiedProtocol();
        final boolean hasAddress = header.command() == HAProxyCommand.PROXY && header.sourceAddress() != null &&
            (protocol.addressFamily() == AddressFamily.AF_IPv4 || protocol.addressFamily() == AddressFamily.AF_IPv6);
        return hasAddress ? NetUtil.createInetAddressFromIpAddressString(header.sourceAddress()) : null;
    }
}
