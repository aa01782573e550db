package io.muster.session.datagram;

import io.muster.node.status.Counters;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import org.junit.jupiter.api.Test;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotSame;

class WebTransportCertificatesTest
{
    private Instant now = Instant.parse("2030-01-01T00:00:00Z");
    private long nowNs;

    @Test
    void shouldChangeToTheCertificateThatOffersHaveNamed()
    {
        final WebTransportCertificates certificates = new WebTransportCertificates(() -> now);
        final String first = HexFormat.of().formatHex(certificates.hashes());
        final Object context = certificates.context();

        now = now.plus(WebTransportCertificates.USE).minusSeconds(1);
        assertEquals(first, HexFormat.of().formatHex(certificates.hashes()));
        now = now.plusSeconds(1);
        assertNotSame(context, certificates.context());
        final String second = HexFormat.of().formatHex(certificates.hashes());
        assertEquals(first.substring(64), second.substring(0, 64));
        now = now.plus(Duration.ofDays(30));
        assertFalse(second.contains(HexFormat.of().formatHex(certificates.hashes(), 0, 32)));
    }

    @Test
    void shouldTakeARetryTokenOnlyFromItsAddressInTimeAndWithinTheRate()
    {
        final RetryTokens tokens = new RetryTokens(() -> nowNs, new DatagramCounters(new Counters()));
        final InetSocketAddress address = new InetSocketAddress("127.0.0.1", 5);
        final ByteBuf token = Unpooled.buffer();
        tokens.writeToken(token, Unpooled.wrappedBuffer(new byte[8]), address);

        assertEquals(-1, tokens.validateToken(token, new InetSocketAddress("127.0.0.2", 5)));
        assertEquals(-1, tokens.validateToken(token.slice(0, 7), address));
        assertEquals(20, IntStream.range(0, 50).filter((i) -> tokens.validateToken(token, address) == 40).count());
        nowNs += Duration.ofSeconds(11).toNanos();
        assertEquals(-1, tokens.validateToken(token, address));
    }
}
