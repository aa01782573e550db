package io.muster.node.peer;

import io.aeron.driver.MediaDriver;
import io.aeron.driver.media.SendChannelEndpoint;
import io.aeron.driver.media.UdpChannel;
import io.aeron.protocol.HeaderFlyweight;
import io.aeron.protocol.SetupFlyweight;
import org.agrona.concurrent.status.AtomicCounter;

import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * The sending end of a channel, which signs the SETUP frames of its streams and leaves all other frames as they are. It
 * signs nothing without a key.
 */
public class SigningSendEndpoint extends SendChannelEndpoint
{
    private static final int TYPE_OFFSET = 6;

    private final SetupSignature signature;
    private final byte[] signed = new byte[SetupSignature.SIGNED_BYTES];
    private final ByteBuffer datagram = ByteBuffer.allocateDirect(SetupSignature.SIGNED_BYTES);

    /** Creates an endpoint as Aeron's supplier does. */
    public SigningSendEndpoint(
        final PeerAuthentication authentication,
        final UdpChannel channel,
        final AtomicCounter statusIndicator,
        final MediaDriver.Context context)
    {
        super(channel, statusIndicator, context);
        signature = authentication.signature();
    }

    @Override
    public int send(final ByteBuffer buffer)
    {
        return isSetup(buffer) ? unsignedLength(super.send(sign(buffer))) : super.send(buffer);
    }

    @Override
    public int send(final ByteBuffer buffer, final InetSocketAddress address)
    {
        return isSetup(buffer) ? unsignedLength(super.send(sign(buffer), address)) : super.send(buffer, address);
    }

    /** Data frames are multiples of 32 bytes, so the length alone excludes nearly all of them. */
    private boolean isSetup(final ByteBuffer buffer)
    {
        if (signature == null || buffer.remaining() != SetupFlyweight.HEADER_LENGTH)
        {
            return false;
        }
        final short type = buffer.getShort(buffer.position() + TYPE_OFFSET);
        final short littleEndian = buffer.order() == ByteOrder.LITTLE_ENDIAN ? type : Short.reverseBytes(type);
        return littleEndian == HeaderFlyweight.HDR_TYPE_SETUP;
    }

    private ByteBuffer sign(final ByteBuffer setup)
    {
        setup.get(signed, 0, SetupFlyweight.HEADER_LENGTH);
        signature.sign(signed);
        datagram.clear();
        datagram.put(signed).flip();
        return datagram;
    }

    /** The caller expects the length of its frame. */
    private static int unsignedLength(final int sent)
    {
        return Math.min(sent, SetupFlyweight.HEADER_LENGTH);
    }
}
