package io.muster.client;

import io.muster.client.state.Seat;
import io.muster.codecs.OutputDecoder;
import io.muster.codecs.StateDecoder;
import io.muster.codecs.WelcomeDecoder;
import org.agrona.DirectBuffer;

/** Sends the inputs of a player to the instance where it has a seat, and receives outputs and states of the game. */
final class InstanceTraffic
{
    private final Output output = new Output();
    private final Player player;
    private final Client client;
    private final PlayerListener listener;
    private final SessionPublisher publisher;
    private final Seat seat;
    private long masterEventSeq;
    private long masterInstanceId;
    private int masterSeat;
    private int masterSeatsMax;

    InstanceTraffic(
        final Player player,
        final Client client,
        final PlayerListener listener,
        final SessionPublisher publisher,
        final Seat seat)
    {
        this.player = player;
        this.client = client;
        this.listener = listener;
        this.publisher = publisher;
        this.seat = seat;
    }

    /** Stores the seat in the Welcome. It is needed only if the events about the seat are lost. */
    void onWelcome(final WelcomeDecoder message)
    {
        masterEventSeq = message.eventSeq();
        masterInstanceId = message.instanceId();
        masterSeat = message.seat();
        masterSeatsMax = message.seatsMax();
    }

    /** Events up to this one may be lost. Uses the seat of the last Welcome if that is later. */
    void onResync(final long eventSeq)
    {
        if (eventSeq > masterEventSeq || masterInstanceId == seat.instanceId())
        {
            return;
        }
        if (masterInstanceId == 0)
        {
            seat.release();
        }
        else
        {
            seat.take(masterInstanceId, masterSeat, masterSeatsMax, client.nowNs());
        }
    }

    /** Buffers an input until the game has received it. Returns its number, or 0 without a seat or space. */
    long input(final DirectBuffer buffer, final int offset, final int length)
    {
        return seat.instanceId() == 0 ? 0 : seat.addInput(buffer, offset, length, client.nowNs());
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

    void onAttached(final long instanceId, final long ackedInputSeq)
    {
        if (isHere(instanceId))
        {
            seat.onAttached(ackedInputSeq, client.nowNs());
            listener.onAttached(player);
        }
    }

    void onOutput(final OutputDecoder message)
    {
        if (!isHere(message.instanceId()))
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
        if (!isHere(message.instanceId()))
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
