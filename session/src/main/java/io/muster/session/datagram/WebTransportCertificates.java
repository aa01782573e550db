package io.muster.session.datagram;

import io.muster.node.tls.SelfSignedCertificate;
import io.netty.handler.codec.http3.Http3;
import io.netty.handler.codec.quic.QuicSslContext;
import io.netty.handler.codec.quic.QuicSslContextBuilder;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;

/**
 * The certificates of WebTransport, which browsers accept by their hashes if they are valid for at most 14 days. Each
 * serves for three days, and is valid for five more on either side, since the clocks of players differ. An offer also
 * has the hash of the next certificate. Any thread may call this class.
 */
final class WebTransportCertificates
{
    static final Duration USE = Duration.ofDays(3);
    private static final Duration MARGIN = Duration.ofDays(5);

    private final InstantSource clock;
    private Instant since = Instant.EPOCH;
    private SelfSignedCertificate present;
    private SelfSignedCertificate next;
    private QuicSslContext context;

    WebTransportCertificates(final InstantSource clock)
    {
        this.clock = clock;
        rotate();
    }

    synchronized byte[] hashes()
    {
        rotate();
        return ByteBuffer.allocate(2 * present.sha256().length).put(present.sha256()).put(next.sha256()).array();
    }

    synchronized QuicSslContext context()
    {
        rotate();
        return context;
    }

    private void rotate()
    {
        final long periods = Duration.between(since, clock.instant()).dividedBy(USE);
        if (periods != 0)
        {
            since = periods == 1 ? since.plus(USE) : clock.instant();
            present = periods == 1 ? next : create(since);
            next = create(since.plus(USE));
            context = QuicSslContextBuilder.forServer(present.key(), null, present.certificate())
                .applicationProtocols(Http3.supportedApplicationProtocols()).build();
        }
    }

    private static SelfSignedCertificate create(final Instant firstUse)
    {
        return SelfSignedCertificate.create(firstUse.minus(MARGIN), firstUse.plus(USE).plus(MARGIN));
    }
}
