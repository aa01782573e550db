package io.muster.failover.fault.hostile;

import io.muster.codecs.CreateEncoder;
import io.muster.codecs.GameTypes;
import io.muster.codecs.JoinEncoder;
import io.muster.codecs.LeaveEncoder;
import io.muster.codecs.LoginEncoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.OutputAckEncoder;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteOrder;
import java.util.Arrays;

/** Encodes messages of players for a TCP connection, with their framing header. */
final class HostileFrames
{
    /** Length of the framing header: the length of the frame, and the encoding type. */
    static final int FRAMING_BYTES = 6;

    private static final int ENCODING_TYPE = 0xEB50;
    private static final int FRAME_BYTES_MAX = 16 * 1024;
    private static final byte[] ARENA = GameTypes.bytesOf("arena");

    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[FRAMING_BYTES + FRAME_BYTES_MAX]);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();

    /** Encodes a login. The name may be longer than the schema allows. */
    byte[] login(final long clientId, final byte[] name)
    {
        final int blockLength = new LoginEncoder().wrapAndApplyHeader(buffer, FRAMING_BYTES, header)
            .clientId(clientId).encodedLength();
        final int at = FRAMING_BYTES + MessageHeaderEncoder.ENCODED_LENGTH + blockLength;
        buffer.putShort(at, (short)name.length, ByteOrder.LITTLE_ENDIAN);
        buffer.putBytes(at + Short.BYTES, name);
        return framed(blockLength + Short.BYTES + name.length);
    }

    byte[] createArena(final long requestSeq, final int seats)
    {
        final CreateEncoder create = new CreateEncoder().wrapAndApplyHeader(buffer, FRAMING_BYTES, header)
            .requestSeq(requestSeq).putGameType(ARENA, 0).seatsMax((short)seats);
        create.attributesCount(0);
        return framed(create.putParameters(new byte[0], 0, 0).putJoinData(new byte[0], 0, 0).encodedLength());
    }

    byte[] join(final long requestSeq, final long instanceId)
    {
        return framed(new JoinEncoder().wrapAndApplyHeader(buffer, FRAMING_BYTES, header)
            .requestSeq(requestSeq).instanceId(instanceId).putJoinData(new byte[0], 0, 0).encodedLength());
    }

    byte[] leave(final long requestSeq, final long instanceId)
    {
        return framed(new LeaveEncoder().wrapAndApplyHeader(buffer, FRAMING_BYTES, header)
            .requestSeq(requestSeq).instanceId(instanceId).encodedLength());
    }

    byte[] outputAck(final long instanceId)
    {
        return framed(new OutputAckEncoder().wrapAndApplyHeader(buffer, FRAMING_BYTES, header)
            .instanceId(instanceId).outputSeq(1).ackedStateSeq(0).eventSeq(0).ackedTick(0).encodedLength());
    }

    /** Returns the same bytes several times in a row. */
    static byte[] repeat(final byte[] frame, final int count)
    {
        final byte[] frames = new byte[count * frame.length];
        for (int i = 0; i < count; i++)
        {
            System.arraycopy(frame, 0, frames, i * frame.length, frame.length);
        }
        return frames;
    }

    private byte[] framed(final int encodedLength)
    {
        final int length = FRAMING_BYTES + MessageHeaderEncoder.ENCODED_LENGTH + encodedLength;
        buffer.putInt(0, length, ByteOrder.BIG_ENDIAN);
        buffer.putShort(Integer.BYTES, (short)ENCODING_TYPE, ByteOrder.BIG_ENDIAN);
        return Arrays.copyOf(buffer.byteArray(), length);
    }
}
