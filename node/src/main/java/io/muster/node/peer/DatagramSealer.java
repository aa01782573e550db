package io.muster.node.peer;

import io.muster.node.key.Encryption;
import io.muster.node.settings.NodeSettings;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;

import static io.muster.node.peer.SealedDatagram.EPOCH_SHIFT;

/**
 * Encrypts the datagrams of one socket.
 * <p>
 * Streams leave room for the header and the tag. A log keeps the packet size with which it began, so its full packets
 * may have no room. Such a packet leaves in two halves. So no path needs a larger MTU than without encryption.
 */
final class DatagramSealer
{
    /** Two sockets repeat a nonce only if their ids and their numbers both meet. 2^55 numbers remain. */
    private static final int FIRST_NUMBER_BITS = 55;

    final long id;

    private final UnsafeBuffer nonce = new UnsafeBuffer(new byte[DatagramCipher.NONCE_BYTES]);
    private final PeerAuthentication authentication;
    private long number;
    private List<byte[]> secrets;
    private byte[] key;

    DatagramSealer(final PeerAuthentication authentication)
    {
        this(authentication, authentication.random().nextLong(),
            authentication.random().nextLong() >>> Long.SIZE - FIRST_NUMBER_BITS);
    }

    DatagramSealer(final PeerAuthentication authentication, final long id, final long number)
    {
        this.authentication = authentication;
        this.id = id;
        this.number = number;
    }

    /** True if all datagrams must be encrypted. */
    boolean isOn()
    {
        return authentication.encryption().includes(Encryption.SEND);
    }

    /** Returns the number of datagrams for some frames: 1 or 2. */
    int partsOf(final ByteBuffer frames)
    {
        return frames.remaining() + NodeSettings.SEAL_BYTES > authentication.mtuBytes ? 2 : 1;
    }

    /** Returns a datagram, which is valid until the next call of any sealer. The frames keep their position. */
    ByteBuffer seal(final ByteBuffer frames, final int part)
    {
        final boolean isWhole = partsOf(frames) == 1;
        final int firstBytes = isWhole ? frames.remaining() : frames.remaining() / 2;
        final int length = part == 0 ? firstBytes : frames.remaining() - firstBytes;
        final byte kind = isWhole ? SealedDatagram.WHOLE : (byte)(SealedDatagram.FIRST_HALF + part);

        advance();
        nonce.putLong(0, SealedDatagram.nonceOf(number, kind), ByteOrder.LITTLE_ENDIAN);
        final byte[] sealed =
            authentication.cipher().seal(key, nonce.byteArray(), frames, frames.position() + part * firstBytes, length);
        return authentication.outgoing().clear().put(nonce.byteArray(), 0, Long.BYTES).putLong(id)
            .put(sealed, 0, length + DatagramCipher.TAG_BYTES).flip();
    }

    private void advance()
    {
        final List<byte[]> latest = authentication.keys().secrets();
        if (latest != secrets || number + 1 >>> EPOCH_SHIFT != number >>> EPOCH_SHIFT)
        {
            secrets = latest;
            key = SealedDatagram.keyOf(latest.get(0), id, number + 1);
        }
        number++;
    }
}
