package io.muster.codecs.datagram;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * Protects the body of a datagram on UDP.
 * <pre>
 *   kind:1 connectionId:8 body challenge:8 tag:16
 * </pre>
 * The first 13 bytes, which end with the body's packet number, are not encrypted. They are also the nonce: the kind
 * differs between the directions, and no packet number is used twice.
 */
public final class UdpEnvelope
{
    /** The first byte of a datagram. That of QUIC is higher, so both share a port. */
    public static final byte FROM_PLAYER = 1;
    public static final byte FROM_SESSION = 2;

    /** The id of the connection, and a key of AES-128. */
    public static final int SECRET_BYTES = Long.BYTES + 16;
    public static final int CONNECTION_ID_OFFSET = 1;
    public static final int BODY_OFFSET = CONNECTION_ID_OFFSET + Long.BYTES;

    private static final int TAG_BYTES = 16;
    private static final int OVERHEAD_BYTES = BODY_OFFSET + Long.BYTES + TAG_BYTES;

    public static final int BYTES_MIN = OVERHEAD_BYTES + DatagramFormat.HEADER_BYTES;
    public static final int BYTES_MAX = OVERHEAD_BYTES + DatagramFormat.BODY_BYTES_MAX;

    private final AesCcm cipher;
    private final long connectionId;

    /** @param secret of DatagramsOffered. */
    public UdpEnvelope(final byte[] secret)
    {
        connectionId = new UnsafeBuffer(secret).getLong(0, ByteOrder.LITTLE_ENDIAN);
        cipher = new AesCcm(Arrays.copyOfRange(secret, Long.BYTES, SECRET_BYTES), TAG_BYTES);
    }

    /** Returns the challenge of an opened datagram. */
    public static long challengeOf(final DirectBuffer datagram, final int bodyBytes)
    {
        return datagram.getLong(BODY_OFFSET + bodyBytes, ByteOrder.LITTLE_ENDIAN);
    }

    /**
     * Writes a datagram, and returns its length.
     *
     * @param datagram wraps a whole array of {@link #BYTES_MAX} bytes, here and below.
     */
    public int seal(
        final byte kind, final DirectBuffer body, final int bodyBytes, final long challenge,
        final UnsafeBuffer datagram)
    {
        datagram.putByte(0, kind);
        datagram.putLong(CONNECTION_ID_OFFSET, connectionId, ByteOrder.LITTLE_ENDIAN);
        datagram.putBytes(BODY_OFFSET, body, 0, bodyBytes);
        datagram.putLong(BODY_OFFSET + bodyBytes, challenge, ByteOrder.LITTLE_ENDIAN);
        final int length = bodyBytes + OVERHEAD_BYTES;
        cipher.seal(datagram.byteArray(), datagram.byteArray(), AesCcm.NONCE_BYTES, textBytesOf(length));
        return length;
    }

    /** Decrypts a datagram in place. Returns the length of its body, or -1 unless it is authentic and of that kind. */
    public int open(final byte kind, final UnsafeBuffer datagram, final int length)
    {
        return length >= BYTES_MIN && length <= BYTES_MAX && datagram.getByte(0) == kind &&
            cipher.open(datagram.byteArray(), datagram.byteArray(), AesCcm.NONCE_BYTES, textBytesOf(length)) ?
            length - OVERHEAD_BYTES : -1;
    }

    private static int textBytesOf(final int length)
    {
        return length - AesCcm.NONCE_BYTES - TAG_BYTES;
    }
}
