package io.muster.game.standby;

import io.muster.codecs.BooleanType;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.PrimarySilentEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.StandbyAckEncoder;
import io.muster.codecs.StandbyFailedEncoder;
import io.muster.codecs.StandbyReadyEncoder;
import io.muster.codecs.StandbyStepsEncoder;
import io.muster.game.instance.InstanceHost;
import io.muster.game.instance.MasterPublisher;
import io.muster.game.output.StepBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.ringbuffer.RingBuffer;

/** Sends the packets between the nodes of pairs, and their commands to the master. A packet may be lost. */
final class PairMessages
{
    private static final int HEADER_BYTES = MessageHeaderEncoder.ENCODED_LENGTH;
    private static final int COMMAND_BYTES_MAX = 64;

    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final StandbyStepsEncoder steps = new StandbyStepsEncoder();
    private final StandbyAckEncoder ack = new StandbyAckEncoder();
    private final UnsafeBuffer command = new UnsafeBuffer(new byte[COMMAND_BYTES_MAX]);
    private final RingBuffer packets;
    private final InstanceHost host;

    /** @param packets the worker's ring to the game agent, whose type id is the receiving node. */
    PairMessages(final RingBuffer packets, final InstanceHost host)
    {
        this.packets = packets;
        this.host = host;
    }

    /** Sends a part of a stream. Returns false if there is no room. */
    boolean steps(final Pair pair, final StepBuffer stream, final long position, final int length)
    {
        final int index = packets.tryClaim(pair.peerId(),
            HEADER_BYTES + StandbyStepsEncoder.BLOCK_LENGTH + StandbyStepsEncoder.bytesHeaderLength() + length);
        if (index >= 0)
        {
            steps.wrapAndApplyHeader(packets.buffer(), index, header)
                .instanceId(pair.instanceId()).epoch(pair.epoch()).position(position)
                .putBytes(stream.buffer(), stream.indexOf(position), length);
            packets.commit(index);
        }
        return index >= 0;
    }

    void ack(
        final Pair pair, final long received, final long applied, final boolean isComplete, final boolean isDiverged)
    {
        final int index = packets.tryClaim(pair.peerId(), HEADER_BYTES + StandbyAckEncoder.BLOCK_LENGTH);
        if (index >= 0)
        {
            ack.wrapAndApplyHeader(packets.buffer(), index, header)
                .instanceId(pair.instanceId()).epoch(pair.epoch()).receivedPosition(received).appliedPosition(applied)
                .isComplete(isComplete ? BooleanType.TRUE : BooleanType.FALSE)
                .isDiverged(isDiverged ? BooleanType.TRUE : BooleanType.FALSE);
            packets.commit(index);
        }
    }

    /** @param master the way of the instance's own commands, which must not be overtaken. */
    void ready(final Pair pair, final MasterPublisher master)
    {
        master.forward(command, 0, new StandbyReadyEncoder().wrapAndApplyHeader(command, 0, header)
            .instanceId(pair.instanceId()).epoch(pair.epoch()).limit());
    }

    void failed(final Pair pair, final RefusalCode code)
    {
        host.counters().standbysFailed.increment();
        send(new StandbyFailedEncoder().wrapAndApplyHeader(command, 0, header)
            .instanceId(pair.instanceId()).epoch(pair.epoch()).code(code).limit());
    }

    void primarySilent(final Pair pair)
    {
        send(new PrimarySilentEncoder().wrapAndApplyHeader(command, 0, header)
            .instanceId(pair.instanceId()).epoch(pair.epoch()).limit());
    }

    private void send(final int length)
    {
        host.master().forward(command, 0, length);
    }
}
