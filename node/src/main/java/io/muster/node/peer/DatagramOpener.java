package io.muster.node.peer;

import io.aeron.protocol.HeaderFlyweight;
import io.aeron.protocol.SetupFlyweight;
import io.muster.node.key.Encryption;
import io.muster.node.key.KeyFile;
import io.muster.node.settings.NodeSettings;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.concurrent.UnsafeBuffer;

import java.net.InetSocketAddress;
import java.nio.ByteOrder;
import java.util.function.Supplier;

import static io.muster.node.peer.SealedDatagram.EPOCH_SHIFT;
import static io.muster.node.peer.SealedDatagram.HEADER_BYTES;

/**
 * Decrypts the datagrams that arrive at one socket, and refuses those that are forged, cut or repeated. Only a datagram
 * with a valid tag changes any state. Keeps at least the {@link #GENERATION_MAX} senders that sent last.
 */
final class DatagramOpener
{
    static final int GENERATION_MAX = 1_024;

    private final byte[] nonce = new byte[DatagramCipher.NONCE_BYTES];
    private final PeerAuthentication authentication;
    private final Supplier<String> receiver;
    private Long2ObjectHashMap<SealingPeer> current = new Long2ObjectHashMap<>();
    private Long2ObjectHashMap<SealingPeer> previous = new Long2ObjectHashMap<>();
    private SealingPeer sender;

    /** @param receiver supplies the address of the socket, for warnings. */
    DatagramOpener(final PeerAuthentication authentication, final Supplier<String> receiver)
    {
        this.authentication = authentication;
        this.receiver = receiver;
    }

    /**
     * Replaces a datagram by its frames. Without frames, the buffer gets a type of frame that Aeron ignores.
     *
     * @param datagram wraps a whole byte buffer that has room for any datagram.
     * @return the length of the frames, or 0.
     */
    int open(final UnsafeBuffer datagram, final int length, final InetSocketAddress source)
    {
        sender = null;
        final KeyFile keys = authentication.keys();
        final int frameBytes = SealedDatagram.isSealed(datagram, length) ?
            openSealed(datagram, length, source, keys) : passPlain(datagram, length, source, keys);
        if (frameBytes == 0)
        {
            datagram.putShort(HeaderFlyweight.TYPE_FIELD_OFFSET, (short)HeaderFlyweight.HDR_TYPE_EXT);
        }
        return frameBytes;
    }

    /** Returns the sender of the last datagram, or null if that datagram was plain. */
    SealingPeer sender()
    {
        return sender;
    }

    private int passPlain(
        final UnsafeBuffer datagram, final int length, final InetSocketAddress source, final KeyFile keys)
    {
        if (keys.encryption() == Encryption.REQUIRE)
        {
            return refuse(datagram, length, source, "which was not encrypted, as the key file here requires");
        }
        if (authentication.encryption() == Encryption.REQUIRE && !isSetup(datagram))
        {
            // The peer encrypts as soon as it has read a datagram of this process, and repeats what was refused.
            authentication.refusedPeers().onUnverifiedDatagram();
            return 0;
        }
        return length;
    }

    private int openSealed(
        final UnsafeBuffer datagram, final int length, final InetSocketAddress source, final KeyFile keys)
    {
        if (authentication.encryption() == Encryption.OFF)
        {
            authentication.step.onSealed();
            authentication.refusedPeers().onUnverifiedDatagram();
            return 0;
        }
        final byte[] text = length > NodeSettings.SEAL_BYTES ? decrypt(datagram, length, keys) : null;
        if (text == null)
        {
            return refuse(datagram, length, source, "which was not encrypted with the cluster's key");
        }
        authentication.step.onOpened();
        final long number = SealedDatagram.numberOf(datagram);
        if (!sender.window.add(number))
        {
            // Networks repeat datagrams too, so this needs no warning.
            authentication.refusedPeers().onUnverifiedDatagram();
            return 0;
        }
        return sender.assemble(
            datagram.getByte(SealedDatagram.KIND_OFFSET), number, text, length - NodeSettings.SEAL_BYTES, datagram);
    }

    /** Tries the key of the sender's last datagram, and then each secret, since the sender may have a new first one. */
    private byte[] decrypt(final UnsafeBuffer datagram, final int length, final KeyFile keys)
    {
        final long number = SealedDatagram.numberOf(datagram);
        final long id = datagram.getLong(SealedDatagram.ID_OFFSET, ByteOrder.BIG_ENDIAN);
        datagram.getBytes(0, nonce, 0, Long.BYTES);
        sender = find(id);

        final boolean hasKey = sender != null && sender.secrets == keys.secrets() &&
            sender.epoch == number >>> EPOCH_SHIFT;
        byte[] text = hasKey ? decrypt(datagram, length, sender.key) : null;
        for (int i = 0; text == null && i < keys.secrets().size(); i++)
        {
            final byte[] key = SealedDatagram.keyOf(keys.secrets().get(i), id, number);
            text = decrypt(datagram, length, key);
            if (text != null)
            {
                sender = sender == null ? keep(new SealingPeer(id, authentication.random().nextLong())) : sender;
                sender.key = key;
                sender.secrets = keys.secrets();
                sender.epoch = number >>> EPOCH_SHIFT;
            }
        }
        return text;
    }

    private byte[] decrypt(final UnsafeBuffer datagram, final int length, final byte[] key)
    {
        return authentication.cipher().open(key, nonce, datagram.byteBuffer(), HEADER_BYTES, length - HEADER_BYTES);
    }

    private SealingPeer find(final long id)
    {
        final SealingPeer recent = current.get(id);
        final SealingPeer earlier = recent == null ? previous.get(id) : null;
        return earlier == null ? recent : keep(earlier);
    }

    private SealingPeer keep(final SealingPeer peer)
    {
        if (current.size() == GENERATION_MAX)
        {
            previous = current;
            current = new Long2ObjectHashMap<>();
        }
        current.put(peer.id, peer);
        return peer;
    }

    private int refuse(final UnsafeBuffer datagram, final int length, final InetSocketAddress source, final String why)
    {
        final boolean isBeginning = SealedDatagram.isSealed(datagram, length) ?
            length == SetupFlyweight.HEADER_LENGTH + NodeSettings.SEAL_BYTES : isSetup(datagram);
        authentication.refusedPeers().onUnreadable(source, isBeginning, receiver, why);
        return 0;
    }

    static boolean isSetup(final UnsafeBuffer frame)
    {
        final short type = frame.getShort(HeaderFlyweight.TYPE_FIELD_OFFSET, ByteOrder.LITTLE_ENDIAN);
        return type == HeaderFlyweight.HDR_TYPE_SETUP;
    }
}
