package io.muster.session.datagram;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.handler.codec.http3.DefaultHttp3SettingsFrame;
import io.netty.handler.codec.http3.Http3;
import io.netty.handler.codec.http3.Http3ServerConnectionHandler;
import io.netty.handler.codec.http3.Http3Settings;
import io.netty.handler.codec.quic.QuicChannel;
import org.agrona.concurrent.SystemNanoClock;

import java.util.concurrent.TimeUnit;

/** QUIC and HTTP/3 on the UDP port. Each connection of QUIC carries the datagrams of one session, and no streams. */
final class WebTransportServer
{
    /** The ids by which the drafts of WebTransport, and so the versions of browsers, enable it. */
    private static final long[] ENABLING_SETTINGS = { 0x2b603742L, 0xc671706aL, 0x14e9cd29L, 0x2c7cf000L };
    private static final int IDLE_S = 30;
    private static final int STREAM_BYTES = 16 * 1024;
    /** Datagrams that wait in either direction. The path repeats their messages, so old ones are worth nothing. */
    private static final int QUEUED_MAX = 16;
    /** A bit of the long header, or the fixed bit of the short one. */
    private static final int HEADER_BITS = 0xC0;
    private static final int TYPE_BITS = 0xB0;
    private static final int INITIAL = 0x80;
    private static final int INITIAL_BYTES_MIN = 1_200;

    private WebTransportServer()
    {
    }

    /** Adds QUIC to the end of the pipeline of one of the port's sockets. */
    static void addTo(final Channel socket, final DatagramPort port)
    {
        socket.pipeline().addLast(Http3.newQuicServerCodecBuilder()
            .sslEngineProvider((channel) -> port.certificates.context().newEngine(channel.alloc()))
            .tokenHandler(new RetryTokens(SystemNanoClock.INSTANCE, port.counters))
            .grease(false)
            .activeMigration(true)
            .maxIdleTimeout(IDLE_S, TimeUnit.SECONDS)
            .initialMaxData(STREAM_BYTES)
            .initialMaxStreamDataBidirectionalRemote(STREAM_BYTES)
            .initialMaxStreamsBidirectional(1)
            .datagram(QUEUED_MAX, QUEUED_MAX)
            .handler(new ChannelInitializer<QuicChannel>()
            {
                @Override
                protected void initChannel(final QuicChannel channel)
                {
                    final WebTransportSession session = new WebTransportSession(port, channel);
                    channel.pipeline().addLast(new Http3ServerConnectionHandler(
                        session.requests(), null, null, new DefaultHttp3SettingsFrame(settings()), true), session);
                }
            }).build(), new ChannelInboundHandlerAdapter()
            {
                @Override
                public void exceptionCaught(final ChannelHandlerContext context, final Throwable cause)
                {
                    port.counters.malformed.increment();
                }
            });
    }

    /** False for an Initial packet below the length of RFC 9000, whose reply could be longer than the packet. */
    static boolean isQuic(final byte firstByte, final int length)
    {
        return (firstByte & HEADER_BITS) != 0 && ((firstByte & TYPE_BITS) != INITIAL || length >= INITIAL_BYTES_MIN);
    }

    private static Http3Settings settings()
    {
        final Http3Settings settings = new Http3Settings((id, value) -> true)
            .enableConnectProtocol(true).enableH3Datagram(true).maxFieldSectionSize(STREAM_BYTES);
        for (final long id : ENABLING_SETTINGS)
        {
            settings.put(id, 1L);
        }
        return settings;
    }
}
