package io.muster.session.gateway;

import io.muster.codecs.RefusalCode;
import io.muster.codecs.frame.RefusalSentences;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.socket.DuplexChannel;
import io.netty.handler.codec.http.websocketx.CloseWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PingWebSocketFrame;
import io.netty.handler.ssl.SslHandler;

/**
 * The framing of messages on a connection. Messages are appended with their headers to the buffer for the socket, so
 * that a batch needs one write with either framing.
 */
enum Framing
{
    /** FIX Simple Open Framing Header: total length (uint32) and encoding type (uint16), big endian. */
    TCP
    {
        @Override
        void putHeader(final ByteBuf out, final int length)
        {
            out.writeInt(SOFH_LENGTH + length);
            out.writeShort(SOFH_ENCODING);
        }

        @Override
        int lengthOf(final long head)
        {
            return (int)(head >>> 16 & 0xFFFF) == SOFH_ENCODING && head >= 0 ? (int)(head >>> 32) - SOFH_LENGTH : -1;
        }

        @Override
        int headerBytes(final int length)
        {
            return SOFH_LENGTH;
        }

        @Override
        int maskOf(final long head, final int length)
        {
            return NO_MASK;
        }

        @Override
        void ping(final Channel channel)
        {
            // There is no such frame. Players over TCP send heartbeats.
        }

        /** The player reads the end of the stream after the last frame, and then closes the connection. */
        @Override
        void close(final Channel channel, final RefusalCode code)
        {
            final SslHandler tls = channel.pipeline().get(SslHandler.class);
            if (tls != null)
            {
                tls.closeOutbound();
            }
            else
            {
                ((DuplexChannel)channel).shutdownOutput();
            }
        }
    },

    /** RFC 6455: each message is one unfragmented binary frame without a mask. */
    WEB_SOCKET
    {
        @Override
        void putHeader(final ByteBuf out, final int length)
        {
            out.writeByte(FINAL_BINARY);
            if (length < LENGTH_OF_16_BITS)
            {
                out.writeByte(length);
            }
            else
            {
                out.writeByte(LENGTH_OF_16_BITS);
                out.writeShort(length);
            }
        }

        @Override
        int lengthOf(final long head)
        {
            final int lengthCode = ((int)(head >>> 48) & 0xFF) - MASKED;
            final boolean isLong = lengthCode == LENGTH_OF_16_BITS;
            final int length = isLong ? (int)(head >>> 32) & 0xFFFF : lengthCode;
            final boolean isShortestForm = isLong == length >= LENGTH_OF_16_BITS;
            return head >>> 56 == FINAL_BINARY && isShortestForm ? length : -1;
        }

        @Override
        int headerBytes(final int length)
        {
            return length < LENGTH_OF_16_BITS ? SHORT_HEADER_BYTES : HEAD_BYTES;
        }

        @Override
        int maskOf(final long head, final int length)
        {
            return (int)(length < LENGTH_OF_16_BITS ? head >>> 16 : head);
        }

        /** Browsers reply by themselves, also for a hidden page whose timers they delay. */
        @Override
        void ping(final Channel channel)
        {
            channel.writeAndFlush(new PingWebSocketFrame(), channel.voidPromise());
        }

        /** The close status is 4000 plus the code, so that a browser's close event contains the reason. */
        @Override
        void close(final Channel channel, final RefusalCode code)
        {
            channel.writeAndFlush(
                new CloseWebSocketFrame(CLOSE_STATUS_BASE + code.value(), RefusalSentences.of(code)));
        }
    };

    /** Length of the header before a message over TCP. */
    static final int SOFH_LENGTH = 6;
    /** SBE 1.0, little endian. */
    static final int SOFH_ENCODING = 0xEB50;
    /** Maximum length of a message, which must fit a WebSocket length of 16 bits. */
    static final int MESSAGE_BYTES_MAX = 0xFFFF;

    /** The mask of a message that is not masked. */
    static final int NO_MASK = 0;

    static final int FINAL_BINARY = 0x82;
    static final int LENGTH_OF_16_BITS = 126;

    /** The first bytes of a frame, which contain the header of any usual frame. */
    static final int HEAD_BYTES = Long.BYTES;

    private static final int MASKED = 0x80;
    private static final int SHORT_HEADER_BYTES = 6;
    private static final int CLOSE_STATUS_BASE = 4000;

    /**
     * Returns the length of a player's message if its frame is usual, whole and within a limit; otherwise -1.
     *
     * @param head     the first bytes of the frame, big endian.
     * @param readable the bytes that have arrived, from the beginning of the frame.
     */
    int wholeLength(final long head, final int readable, final int lengthMax)
    {
        final int length = lengthOf(head);
        return length >= 0 && length <= lengthMax && headerBytes(length) + length <= readable ? length : -1;
    }

    /** Returns the length of a player's message, or a negative number unless its frame is one binary message. */
    abstract int lengthOf(long head);

    /** Returns the length of the header before a player's message. */
    abstract int headerBytes(int length);

    /** Returns the mask of a player's message, big endian. */
    abstract int maskOf(long head, int length);

    /** Writes the header for a message of a given length. */
    abstract void putHeader(ByteBuf out, int length);

    /** Requests a sign of life that needs no program of the player. */
    abstract void ping(Channel channel);

    /** Ends the connection in the way of the transport. Called after the last frame was written. */
    abstract void close(Channel channel, RefusalCode code);
}
