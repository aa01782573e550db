package io.muster.session.gateway;

import io.muster.codecs.ClosingEncoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.RefusalCode;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import org.agrona.ExpandableArrayBuffer;

import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** Tells a client without TLS that this node needs TLS, in clear text. The handshake would only close its socket. */
final class PlainClientRefusal extends ChannelInboundHandlerAdapter
{
    private static final byte TLS_HANDSHAKE = 22;
    private static final String SENTENCE = "The session node uses TLS, but the client does not";
    private static final byte[] CLOSING = closing();
    private static final byte[] BAD_REQUEST = ("HTTP/1.1 400 Bad Request\r\nConnection: close\r\n" +
        "Content-Type: text/plain\r\n\r\n" + SENTENCE + ": connect to wss://\n").getBytes(StandardCharsets.US_ASCII);

    private final Framing framing;
    private boolean isRefused;

    PlainClientRefusal(final Framing framing)
    {
        this.framing = framing;
    }

    @Override
    public void channelRead(final ChannelHandlerContext context, final Object message)
    {
        final ByteBuf in = (ByteBuf)message;
        if (isRefused || !in.isReadable())
        {
            in.release();
        }
        else if (in.getByte(in.readerIndex()) == TLS_HANDSHAKE)
        {
            context.fireChannelRead(in);
            if (!context.isRemoved())
            {
                context.pipeline().remove(this);
            }
        }
        else
        {
            in.release();
            isRefused = true;
            context.writeAndFlush(Unpooled.wrappedBuffer(framing == Framing.TCP ? CLOSING : BAD_REQUEST))
                .addListener(ChannelFutureListener.CLOSE);
        }
    }

    private static byte[] closing()
    {
        final ExpandableArrayBuffer frame = new ExpandableArrayBuffer();
        final int length = new ClosingEncoder()
            .wrapAndApplyHeader(frame, Framing.SOFH_LENGTH, new MessageHeaderEncoder())
            .code(RefusalCode.TLS_MISMATCH).sentence(SENTENCE).limit();
        frame.putInt(0, length, ByteOrder.BIG_ENDIAN);
        frame.putShort(Integer.BYTES, (short)Framing.SOFH_ENCODING, ByteOrder.BIG_ENDIAN);
        return Arrays.copyOf(frame.byteArray(), length);
    }
}
