package io.muster.failover.fault.peer;

import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.HeaderFlyweight;
import io.aeron.protocol.SetupFlyweight;
import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;

/**
 * A stream of one message, written as Aeron's datagrams. A media driver without a key accepts it, see {@code
 * ForgedStreamTest}.
 */
public final class ForgedStream
{
    private static final int TERM_BYTES = 64 * 1024;
    private static final int MTU_BYTES = 1_408;
    private static final int TERM_ID = 5;

    private final ByteBuffer setup = ByteBuffer.allocateDirect(SetupFlyweight.HEADER_LENGTH);
    private final ByteBuffer data;
    private final SetupFlyweight setupHeader = new SetupFlyweight(new UnsafeBuffer(setup));
    private final DataHeaderFlyweight dataHeader;

    /** Creates the datagrams of a message, whose length is at most that of a datagram. */
    public ForgedStream(final int streamId, final DirectBuffer message, final int length)
    {
        final int frameLength = DataHeaderFlyweight.HEADER_LENGTH + length;
        data = ByteBuffer.allocateDirect(BitUtil.align(frameLength, DataHeaderFlyweight.HEADER_LENGTH));
        final UnsafeBuffer frame = new UnsafeBuffer(data);
        frame.putBytes(DataHeaderFlyweight.HEADER_LENGTH, message, 0, length);
        dataHeader = new DataHeaderFlyweight(frame);
        dataHeader.termOffset(0).termId(TERM_ID).streamId(streamId).frameLength(frameLength)
            .headerType(HeaderFlyweight.HDR_TYPE_DATA).flags(DataHeaderFlyweight.BEGIN_AND_END_FLAGS)
            .version(HeaderFlyweight.CURRENT_VERSION);
        setupHeader.termOffset(0).streamId(streamId).initialTermId(TERM_ID).activeTermId(TERM_ID)
            .termLength(TERM_BYTES).mtuLength(MTU_BYTES).ttl(0).frameLength(SetupFlyweight.HEADER_LENGTH)
            .headerType(HeaderFlyweight.HDR_TYPE_SETUP).version(HeaderFlyweight.CURRENT_VERSION);
    }

    /**
     * Sends the beginning of the stream and its message. The receiver needs a moment to open the stream, so the first
     * message may be lost. Repeat the call with the same session until there is an effect.
     */
    public void send(final DatagramChannel socket, final SocketAddress target, final int sessionId)
    {
        setupHeader.sessionId(sessionId);
        dataHeader.sessionId(sessionId);
        try
        {
            socket.send(setup.clear(), target);
            socket.send(data.clear(), target);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }
}
