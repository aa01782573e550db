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
    private static final int MASKED = 0x80;
    private static final int SHORT_HEADER_BYTES = 6;
    private static final int LONG_HEADER_BYTES = 8;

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
        if (in.readableBytes() < LONG_HEADER_BYTES)
        {
            return false;
        }

        final int start = in.readerIndex();
        final long header = in.getLong(start);
        final int lengthCode = ((int)(header >>> 48) & 0xFF) - MASKED;
        final boolean isLong = lengthCode == Framing.LENGTH_OF_16_BITS;
        final int length = isLong ? (int)(header >>> 32) & 0xFFFF : lengthCode;
        final int headerBytes = isLong ? LONG_HEADER_BYTES : SHORT_HEADER_BYTES;
        final boolean isShortestForm = isLong == length >= Framing.LENGTH_OF_16_BITS;
        if (header >>> 56 != Framing.FINAL_BINARY || lengthCode < 0 || !isShortestForm || length > frameBytesMax ||
            headerBytes + length > in.readableBytes())
        {
            return false;
        }

        in.skipBytes(headerBytes + length);
        loop.onFrame(connection);
        loop.onMessage(connection, in, start + headerBytes, length, (int)(isLong ? header : header >>> 16));
        return true;
    }
}
