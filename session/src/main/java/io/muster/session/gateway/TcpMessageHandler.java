package io.muster.session.gateway;

import io.muster.codecs.RefusalCode;
import io.muster.session.tls.LibraryChoice;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;

/**
 * Splits the bytes of a TCP connection into messages. Complete messages are read directly from the received buffer;
 * only the beginning of an incomplete one is copied.
 */
final class TcpMessageHandler extends ChannelInboundHandlerAdapter
{
    private final GatewayEventLoop loop;
    private final Connection connection;
    private final int frameBytesMax;
    private ByteBuf partial;

    TcpMessageHandler(final GatewayEventLoop loop, final Connection connection, final int frameBytesMax)
    {
        this.loop = loop;
        this.connection = connection;
        this.frameBytesMax = frameBytesMax;
    }

    /** True unless the handler has a part of a message. */
    boolean isBetweenMessages()
    {
        return partial == null;
    }

    @Override
    public void channelActive(final ChannelHandlerContext context)
    {
        if (context.pipeline().get(LibraryChoice.class) == null)
        {
            loop.opened(connection);
        }
    }

    @Override
    public void userEventTriggered(final ChannelHandlerContext context, final Object event)
    {
        if (event == SslHandshakeCompletionEvent.SUCCESS)
        {
            loop.opened(connection);
        }
    }

    @Override
    public void channelRead(final ChannelHandlerContext context, final Object message)
    {
        final ByteBuf in = (ByteBuf)message;
        try
        {
            if (partial == null)
            {
                split(in);
                storeRest(context, in);
            }
            else
            {
                partial.writeBytes(in);
                split(partial);
                storeRestOfPartial(context);
            }
            connection.storeIncomplete(partial == null ? 0 : partial.capacity());
        }
        finally
        {
            in.release();
        }
    }

    @Override
    public void channelReadComplete(final ChannelHandlerContext context)
    {
        loop.flush();
    }

    @Override
    public void channelWritabilityChanged(final ChannelHandlerContext context)
    {
        if (context.channel().isWritable())
        {
            loop.onDrained(connection);
        }
    }

    @Override
    public void channelInactive(final ChannelHandlerContext context)
    {
        if (partial != null)
        {
            partial.release();
            partial = null;
        }
        loop.onChannelClosed(connection);
    }

    @Override
    public void exceptionCaught(final ChannelHandlerContext context, final Throwable cause)
    {
        loop.onError(connection, cause);
    }

    private void split(final ByteBuf in)
    {
        while (!connection.isClosing && in.readableBytes() >= Framing.SOFH_LENGTH)
        {
            final long frameLength = in.getUnsignedInt(in.readerIndex());
            final int encoding = in.getUnsignedShort(in.readerIndex() + Integer.BYTES);
            if (encoding != Framing.SOFH_ENCODING || frameLength < Framing.SOFH_LENGTH)
            {
                loop.close(connection, RefusalCode.FRAME_MALFORMED);
            }
            else if (frameLength > Framing.SOFH_LENGTH + frameBytesMax)
            {
                loop.close(connection, RefusalCode.FRAME_TOO_LARGE);
            }
            else if (frameLength > in.readableBytes())
            {
                return;
            }
            else
            {
                final int start = in.readerIndex() + Framing.SOFH_LENGTH;
                in.skipBytes((int)frameLength);
                loop.onFrame(connection);
                loop.onMessage(connection, in, start, (int)frameLength - Framing.SOFH_LENGTH, Framing.NO_MASK);
            }
        }
        if (connection.isClosing)
        {
            in.skipBytes(in.readableBytes());
        }
    }

    private void storeRest(final ChannelHandlerContext context, final ByteBuf in)
    {
        if (in.isReadable())
        {
            partial = context.alloc().buffer(in.readableBytes()).writeBytes(in);
        }
    }

    /** Moves the rest to a buffer of its size, so that a short rest never occupies a long buffer. */
    private void storeRestOfPartial(final ChannelHandlerContext context)
    {
        if (partial.readerIndex() > 0)
        {
            final ByteBuf read = partial;
            partial = null;
            try
            {
                storeRest(context, read);
            }
            finally
            {
                read.release();
            }
        }
    }
}
