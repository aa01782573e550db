package io.muster.session.datagram;

import io.muster.node.limit.RateLimit;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.handler.codec.quic.QuicTokenHandler;
import org.agrona.concurrent.NanoClock;

import javax.crypto.KeyGenerator;
import javax.crypto.Mac;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * Lets the address of a browser prove itself by a Retry of QUIC, before a handshake costs time and a long reply. Also
 * limits the handshakes, which run on an event loop with players.
 * <pre>
 *   time:8 mac:32 first connection id
 * </pre>
 */
final class RetryTokens implements QuicTokenHandler
{
    private static final String ALGORITHM = "HmacSHA256";
    private static final int MAC_BYTES = 32;
    private static final int ID_OFFSET = Long.BYTES + MAC_BYTES;
    private static final int ID_BYTES_MAX = 20;
    private static final long LIFETIME_NS = TimeUnit.SECONDS.toNanos(10);
    /** A browser above this limit repeats its packet, and plays over WebSocket meanwhile. */
    private static final RateLimit HANDSHAKES = RateLimit.of(100, Duration.ofSeconds(1), 20);

    private final NanoClock clock;
    private final DatagramCounters counters;
    private final Mac mac;
    private long handshakesFullNs;

    RetryTokens(final NanoClock clock, final DatagramCounters counters)
    {
        this.clock = clock;
        this.counters = counters;
        handshakesFullNs = clock.nanoTime();
        try
        {
            mac = Mac.getInstance(ALGORITHM);
            mac.init(KeyGenerator.getInstance(ALGORITHM).generateKey());
        }
        catch (final GeneralSecurityException ex)
        {
            throw new IllegalStateException("every JDK has " + ALGORITHM, ex);
        }
    }

    @Override
    public boolean writeToken(final ByteBuf token, final ByteBuf connectionId, final InetSocketAddress address)
    {
        final long nowNs = clock.nanoTime();
        final byte[] id = ByteBufUtil.getBytes(connectionId);
        token.writeLong(nowNs).writeBytes(macOf(nowNs, id, address)).writeBytes(id);
        return true;
    }

    @Override
    public int validateToken(final ByteBuf token, final InetSocketAddress address)
    {
        final int at = token.readerIndex();
        final int idBytes = token.readableBytes() - ID_OFFSET;
        final long nowNs = clock.nanoTime();
        if (idBytes < 0 || nowNs - token.getLong(at) > LIFETIME_NS ||
            !MessageDigest.isEqual(ByteBufUtil.getBytes(token, at + Long.BYTES, MAC_BYTES),
            macOf(token.getLong(at), ByteBufUtil.getBytes(token, at + ID_OFFSET, idBytes), address)))
        {
            counters.forged.increment();
            return -1;
        }
        if (!HANDSHAKES.admits(handshakesFullNs, nowNs))
        {
            counters.shed.increment();
            return -1;
        }
        handshakesFullNs = HANDSHAKES.take(handshakesFullNs, nowNs);
        return ID_OFFSET;
    }

    @Override
    public int maxTokenLength()
    {
        return ID_OFFSET + ID_BYTES_MAX;
    }

    private byte[] macOf(final long timeNs, final byte[] id, final InetSocketAddress address)
    {
        mac.update(ByteBuffer.allocate(Long.BYTES + 2 * Integer.BYTES)
            .putLong(timeNs).putInt(address.getPort()).putInt(id.length).flip());
        mac.update(id);
        return mac.doFinal(address.getAddress().getAddress());
    }
}
