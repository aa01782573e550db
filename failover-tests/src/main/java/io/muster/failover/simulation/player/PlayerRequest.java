package io.muster.failover.simulation.player;

import io.muster.codecs.CreateEncoder;
import io.muster.codecs.JoinEncoder;
import io.muster.codecs.LeaveEncoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.frame.FrameSchema;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import static io.muster.codecs.frame.MusterFrames.FRAMES;

/**
 * A request of a player to the master.
 *
 * @param frame the whole request, header first.
 */
record PlayerRequest(long requestSeq, DirectBuffer frame)
{
    private static final int BYTES_MAX = 64;

    /** @param gameType in the format of frames. */
    static DirectBuffer create(final long requestSeq, final byte[] gameType, final int seatsMax)
    {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[BYTES_MAX]);
        final CreateEncoder create = new CreateEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .requestSeq(requestSeq).putGameType(gameType, 0).seatsMax((short)seatsMax);
        create.attributesCount(0);

        return new UnsafeBuffer(buffer, 0, create.putParameters(buffer, 0, 0).putJoinData(buffer, 0, 0).limit());
    }

    static DirectBuffer join(final long requestSeq, final long instanceId)
    {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[BYTES_MAX]);
        return new UnsafeBuffer(buffer, 0, new JoinEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .requestSeq(requestSeq).instanceId(instanceId).putJoinData(buffer, 0, 0).limit());
    }

    static DirectBuffer leave(final long requestSeq, final long instanceId, final long inputSeq)
    {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[BYTES_MAX]);
        return new UnsafeBuffer(buffer, 0, new LeaveEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .requestSeq(requestSeq).instanceId(instanceId).inputSeq(inputSeq).limit());
    }

    @Override
    public String toString()
    {
        return FRAMES.nameOf(FrameSchema.templateId(frame, 0)) + " " + requestSeq;
    }
}
