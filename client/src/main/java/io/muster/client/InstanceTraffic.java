package io.muster.client;

import io.muster.client.state.Seat;
import io.muster.codecs.AttachedDecoder;
import io.muster.codecs.OutputDecoder;
import io.muster.codecs.StateDecoder;
import org.agrona.DirectBuffer;

/** Sends the inputs of a player to the instance where it has a seat, and receives outputs and states of the game. */
final class InstanceTraffic
{
    private final Output output = new Output();
    private final Player player;
    private final Client client;
    private final GuardedListener listener;
    private final SessionPublisher publisher;
    private final Seat seat;

    InstanceTraffic(
        final Player player,
        final Client client,
        final GuardedListener listener,
        final SessionPublisher publisher,
        final Seat seat)
    {
        this.player = player;
        this.client = client;
        this.listener = listener;
        this.publisher = publisher;
        this.seat = seat;
    }

    /** Buffers an input until the game has received it. Returns its number, or 0 without a seat or space. */
    long input(final DirectBuffer buffer, final int offset, final int length)
    {
        return seat.instanceId() == 0 || player.isSpectator() ?
            0 : seat.addInput(buffer, offset, length, client.nowNs());
    }

    void checkProgress(final long nowNs)
    {
        if (seat.instanceId() != 0)
        {
            seat.checkProgress(nowNs);
        }
    }

    /** Sends inputs and acknowledgements while there is space in the send buffer. */
    void send(final long nowNs)
    {
        if (seat.instanceId() == 0)
        {
            return;
        }
        for (long seq = seat.inputToSend(); seq != 0 && publisher.input(seat, seq); seq = seat.inputToSend())
        {
            seat.onInputSent();
        }
        if (seat.isAckDue(nowNs) && publisher.outputAck(seat))
        {
            seat.onAcksSent();
        }
    }

    void onAttached(final AttachedDecoder message)
    {
        if (isHere(message.instanceId()))
        {
            seat.onNumbers(message.ackedInputSeq(), message.ackedOutputSeq(), message.ackedStateSeq());
            seat.onAttached(message.ackedInputSeq(), client.nowNs());
            listener.onAttached(player);
        }
    }

    void onOutput(final OutputDecoder message)
    {
        if (!isHere(message.instanceId()) || !seat.isNumbered())
        {
            return;
        }
        seat.onAcked(message.ackedInputSeq(), client.nowNs());
        if (seat.onOutput(message.outputSeq(), client.nowNs()))
        {
            output.instanceId = message.instanceId();
            output.outputSeq = message.outputSeq();
            output.ackedInputSeq = message.ackedInputSeq();
            output.tick = message.tick();
            message.wrapPayload(output.payload);
            listener.onOutput(player, output);
        }
    }

    void onState(final StateDecoder message)
    {
        if (!isHere(message.instanceId()) || !seat.isNumbered())
        {
            return;
        }
        seat.onAcked(message.ackedInputSeq(), client.nowNs());
        seat.onState(message.previousStateSeq(), message.stateSeq(), client.nowNs());
        output.instanceId = message.instanceId();
        output.outputSeq = message.stateSeq();
        output.ackedInputSeq = message.ackedInputSeq();
        output.tick = message.tick();
        message.wrapPayload(output.payload);
        listener.onState(player, message.key(), output);
    }

    private boolean isHere(final long instanceId)
    {
        return instanceId != 0 && instanceId == seat.instanceId();
    }
}
