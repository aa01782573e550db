package io.muster.session.datagram;

import io.muster.codecs.datagram.DatagramFormat;
import io.muster.codecs.datagram.UdpEnvelope;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteBuffer;

/** The buffers in which one thread opens and seals the datagrams of all its players. */
public final class DatagramBuffers
{
    final UnsafeBuffer body = new UnsafeBuffer(new byte[DatagramFormat.BODY_BYTES_MAX]);
    /** A datagram from a {@link DatagramMailbox}. */
    final UnsafeBuffer mail = new UnsafeBuffer(new byte[UdpEnvelope.BYTES_MAX]);

    private final UnsafeBuffer outgoing = new UnsafeBuffer(new byte[UdpEnvelope.BYTES_MAX]);
    private final ByteBuffer direct = ByteBuffer.allocateDirect(UdpEnvelope.BYTES_MAX);

    /** Returns the datagram for a body, which is valid until the next call. */
    ByteBuffer seal(final UdpEnvelope envelope, final DirectBuffer sent, final int bodyBytes, final long challenge)
    {
        final int length = envelope.seal(UdpEnvelope.FROM_SESSION, sent, bodyBytes, challenge, outgoing);
        return direct.clear().put(outgoing.byteArray(), 0, length).flip();
    }
}
