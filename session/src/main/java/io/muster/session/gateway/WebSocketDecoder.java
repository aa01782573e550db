package io.muster.session.gateway;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.websocketx.CloseWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PingWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PongWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocket13FrameDecoder;
import io.netty.handler.codec.http.websocketx.WebSocketDecoderConfig;
import io.netty.handler.codec.http.websocketx.WebSocketFrame;

import java.util.List;

/**
 * Decodes the frames of one WebSocket connection. Nearly every frame is a whole binary message that one read contains.
 * Such a message is passed on where it is, without a buffer or an object. Netty decodes and validates all other frames.
 */
final class WebSocketDecoder extends WebSocket13FrameDecoder
{
    private final GatewayEventLoop loop;
    private final Connection connection;
    private final int frameBytesMax;

    /** False while Netty has a part of a frame, and after a close frame or a corrupt frame. */
    private boolean isBetweenFrames = true;
    private boolean isFragmented;
    private boolean isCorrupt;

    WebSocketDecoder(final WebSocketDecoderConfig config, final GatewayEventLoop loop, final Connection connection)
    {
        super(config);
        this.loop = loop;
        this.connection = connection;
        frameBytesMax = config.maxFramePayloadLength();
        // The reads of a backlog end inside frames. Netty would keep the decoded frames of up to 16 reads, which count
        // as an incomplete message: a node that is behind would then close its players for want of memory.
        setCumulator((allocator, kept, in) ->
            MERGE_CUMULATOR.cumulate(allocator, kept.refCnt() == 1 ? kept.discardReadBytes() : kept, in));
    }

    /** Returns the memory of a frame that is not complete yet. */
    int bufferedBytes()
    {
        return internalBuffer().capacity();
    }

    /** True unless the decoder has a part of a frame or of a message. */
    boolean isBetweenMessages()
    {
        return isBetweenFrames && !isFragmented && actualReadableBytes() == 0;
    }

    @Override
    public void channelRead(final ChannelHandlerContext context, final Object message) throws Exception
    {
        if (!(message instanceof ByteBuf in) || !isBetweenFrames || isFragmented)
        {
            super.channelRead(context, message);
            return;
        }

        try
        {
            while (in.isReadable())
            {
                if (!readWholeMessage(in))
                {
                    super.channelRead(context, in.retain());
                    return;
                }
            }
        }
        finally
        {
            in.release();
        }
    }

    @Override
    protected void decode(final ChannelHandlerContext context, final ByteBuf in, final List<Object> out)
        throws Exception
    {
        if (isCorrupt)
        {
            in.skipBytes(in.readableBytes()); // Netty would discard one byte in each call.
            return;
        }

        isBetweenFrames = false;
        isCorrupt = true; // Remains set if Netty throws.
        super.decode(context, in, out);
        isCorrupt = false;
        if (!out.isEmpty())
        {
            final WebSocketFrame frame = (WebSocketFrame)out.get(out.size() - 1);
            isBetweenFrames = !(frame instanceof CloseWebSocketFrame);
            if (!(frame instanceof PingWebSocketFrame || frame instanceof PongWebSocketFrame))
            {
                isFragmented = !frame.isFinalFragment();
            }
        }
    }

    /** Returns false, and reads nothing, unless a whole valid binary message is next. */
    private boolean readWholeMessage(final ByteBuf in)
    {
        if (in.readableBytes() < Framing.HEAD_BYTES)
        {
            return false;
        }

        final long head = in.getLong(in.readerIndex());
        final int length = Framing.WEB_SOCKET.wholeLength(head, in.readableBytes(), frameBytesMax);
        if (length < 0)
        {
            return false;
        }

        final int start = in.readerIndex() + Framing.WEB_SOCKET.headerBytes(length);
        in.readerIndex(start + length);
        loop.onFrame(connection);
        loop.onMessage(connection, in, start, length, Framing.WEB_SOCKET.maskOf(head, length));
        return true;
    }
}
