package io.muster.client.memory;

import org.agrona.DirectBuffer;

/**
 * The seat of a player, with its inputs and the numbers of its outputs.
 *
 * @deprecated Use {@link io.muster.client.state.Seat}.
 */
@Deprecated
public final class Seat
{
    private final io.muster.client.state.Seat seat;
    private final InputWindow inputs;

    public Seat(final int inputsMax, final int inputBytesMax)
    {
        seat = new io.muster.client.state.Seat(inputsMax, inputBytesMax);
        inputs = new InputWindow(seat.inputs());
    }

    public InputWindow inputs()
    {
        return inputs;
    }

    public void take(final long instanceId, final int index, final int seatsMax, final long nowNs)
    {
        seat.take(instanceId, index, seatsMax, nowNs);
    }

    public void release()
    {
        seat.release();
    }

    public void resume(final long nowNs)
    {
        seat.resume(nowNs);
    }

    public long instanceId()
    {
        return seat.instanceId();
    }

    public int index()
    {
        return seat.index();
    }

    public int seatsMax()
    {
        return seat.seatsMax();
    }

    public boolean isAttached()
    {
        return seat.isAttached();
    }

    public long addInput(final DirectBuffer payload, final int offset, final int length, final long nowNs)
    {
        return seat.addInput(payload, offset, length, nowNs);
    }

    public long inputToSend()
    {
        return seat.inputToSend();
    }

    public void onInputSent()
    {
        seat.onInputSent();
    }

    public void onAttached(final long ackedInputSeq, final long nowNs)
    {
        seat.onAttached(ackedInputSeq, nowNs);
    }

    public void onAcked(final long ackedInputSeq, final long nowNs)
    {
        seat.onAcked(ackedInputSeq, nowNs);
    }

    public void checkProgress(final long nowNs)
    {
        seat.checkProgress(nowNs);
    }

    public boolean onOutput(final long seq, final long nowNs)
    {
        return seat.onOutput(seq, nowNs);
    }

    public long outputSeq()
    {
        return seat.outputSeq();
    }

    public boolean isAckDue(final long nowNs)
    {
        return seat.isAckDue(nowNs);
    }

    public void onOutputsTold()
    {
        seat.onAcksSent();
    }
}
