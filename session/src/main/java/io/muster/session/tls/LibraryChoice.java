package io.muster.session.tls;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.ssl.SslContext;

import java.util.List;
import java.util.concurrent.Executor;

/**
 * Reads a client's first record, and replaces itself with the handler of a TLS library. BoringSSL lacks some groups and
 * cipher suites of the JDK, such as X448, so the JDK serves each client that does not offer the usual algorithms.
 */
public final class LibraryChoice extends ByteToMessageDecoder
{
    private static final int HANDSHAKE_RECORD = 22;
    private static final int RECORD_HEADER_BYTES = 5;
    /** The type and length of the message, the version, and the random bytes. */
    private static final int HELLO_PREFIX_BYTES = 4 + 2 + 32;
    private static final int SUPPORTED_GROUPS = 10;
    private static final int GROUP_P256 = 23;
    private static final int TLS13_AES_128_GCM = 0x1301;
    private static final int ECDSA_AES_128_GCM = 0xC02B;
    private static final int RSA_AES_128_GCM = 0xC02F;

    private final TlsContexts contexts;
    private final Executor handshakes;

    public LibraryChoice(final TlsContexts contexts, final Executor handshakes)
    {
        this.contexts = contexts;
        this.handshakes = handshakes;
    }

    @Override
    protected void decode(final ChannelHandlerContext context, final ByteBuf in, final List<Object> out)
    {
        if (in.readableBytes() < RECORD_HEADER_BYTES)
        {
            return;
        }

        final int body = in.readerIndex() + RECORD_HEADER_BYTES;
        final int length =
            in.getByte(in.readerIndex()) == HANDSHAKE_RECORD ? in.getUnsignedShort(body - Short.BYTES) : 0;
        if (body + length <= in.writerIndex())
        {
            final SslContext chosen =
                contexts.boring != null && isUsual(in.slice(body, length)) ? contexts.boring : contexts.jdk;
            context.pipeline().replace(this, null, new TlsHandler(chosen.newEngine(context.alloc()), handshakes));
        }
    }

    private static boolean isUsual(final ByteBuf hello)
    {
        try
        {
            hello.skipBytes(HELLO_PREFIX_BYTES);
            hello.skipBytes(hello.readUnsignedByte()); // The id of the session.
            final ByteBuf suites = readVector(hello);
            hello.skipBytes(hello.readUnsignedByte()); // The methods of compression.
            final ByteBuf extensions = readVector(hello);
            while (extensions.readUnsignedShort() != SUPPORTED_GROUPS)
            {
                readVector(extensions);
            }
            return has(readVector(readVector(extensions)), GROUP_P256) &&
                (has(suites, TLS13_AES_128_GCM) || has(suites, ECDSA_AES_128_GCM) && has(suites, RSA_AES_128_GCM));
        }
        catch (final IndexOutOfBoundsException incomplete)
        {
            return false; // The JDK joins a message of several records, and refuses a malformed message.
        }
    }

    private static ByteBuf readVector(final ByteBuf in)
    {
        return in.readSlice(in.readUnsignedShort());
    }

    private static boolean has(final ByteBuf numbers, final int wanted)
    {
        for (int i = 0; i < numbers.capacity(); i += Short.BYTES)
        {
            if (numbers.getUnsignedShort(i) == wanted)
            {
                return true;
            }
        }
        return false;
    }
}
