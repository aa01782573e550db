package io.muster.failover.simulation.player;

import io.muster.client.state.Seat;
import io.muster.codecs.AttachedDecoder;
import io.muster.codecs.OutputDecoder;
import io.muster.codecs.SeatClosedDecoder;
import io.muster.failover.simulation.game.GameAction;
import io.muster.failover.simulation.game.LedgerPayload;
import io.muster.failover.simulation.game.SentBeforeClosedArrives;
import io.muster.failover.simulation.node.SimulatedConnection;
import io.muster.failover.simulation.runtime.InvariantViolation;
import org.agrona.collections.IntArrayList;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A player's seat, as the client keeps it, with the inputs sent and the outputs received there. Checks that each output
 * arrives once and in order, and that the game answers each input once.
 */
final class PlayLedger
{
    private static final int INPUTS_MAX = 12;

    private final int player;
    private final PlayerFrameWriter writer;
    private final Seat seat = new Seat(INPUTS_MAX, (INPUTS_MAX + 1) * LedgerPayload.BYTES);
    private final UnsafeBuffer input = new UnsafeBuffer(new byte[LedgerPayload.BYTES]);
    private final SentBeforeClosedArrives arrivals;
    /** For each output that any client of the player has received, the inputs that the game had answered with it. */
    private final IntArrayList answeredByOutput = new IntArrayList();
    private int seating;
    private int inputs;
    private int outputs;
    private int answeredInputs;
    private boolean isLastInputSent;
    /** The first Leave of this seat, or 0. */
    private long leaveSeq;
    private long leaveNs;
    /** The inputs before that Leave; 0 if the connection has changed since, which ends the wait for them. */
    private int inputsBeforeLeave;

    PlayLedger(final int player, final PlayerFrameWriter writer, final SentBeforeClosedArrives arrivals)
    {
        this.arrivals = arrivals;
        this.player = player;
        this.writer = writer;
    }

    /** Takes a seat. */
    void take(final long instanceId, final int index, final int seatsMax, final long nowNs)
    {
        seat.take(instanceId, index, seatsMax, nowNs);
        seating++;
        inputs = 0;
        outputs = 0;
        answeredInputs = 0;
        isLastInputSent = false;
        leaveSeq = 0;
        answeredByOutput.clear();
    }

    /** Forgets what the client knows of the seat. The numbers come with the next Attached. */
    void restart(final long nowNs)
    {
        seat.take(seat.instanceId(), seat.index(), seat.seatsMax(), nowNs);
        seat.awaitNumbers();
    }

    void onLeaveSent(final long requestSeq, final long nowNs)
    {
        if (leaveSeq == 0)
        {
            leaveSeq = requestSeq;
            leaveNs = nowNs;
            inputsBeforeLeave = (int)lastInputSeq();
        }
    }

    /** Returns the number of the last input of the client, or 0. */
    long lastInputSeq()
    {
        return seat.instanceId() == 0 ? 0 : seat.inputs().lastSeq();
    }

    void onClosed(final SeatClosedDecoder message)
    {
        if (leaveSeq != 0 && message.requestSeq() == leaveSeq)
        {
            arrivals.onLeft(player, seating, inputsBeforeLeave, leaveNs);
        }
        arrivals.onSeatClosed(player, seating, message.reason(), answeredByOutput.size());
        release();
    }

    void release()
    {
        seat.release();
    }

    /** Continues over a new connection. */
    void resume(final long nowNs)
    {
        seat.resume(nowNs);
        inputsBeforeLeave = 0;
    }

    /** Adds an input, if there is room for one. */
    void play(final GameAction action, final long nowNs)
    {
        LedgerPayload.putInput(input, player, seating, inputs + 1, action);
        if (seat.instanceId() != 0 && seat.isNumbered() && seat.addInput(input, 0, LedgerPayload.BYTES, nowNs) != 0)
        {
            inputs++;
        }
    }

    /** Schedules the unacknowledged inputs to be sent again, unless the client has just done so. */
    void rewind(final long nowNs)
    {
        if (seat.instanceId() != 0 && seat.isNumbered())
        {
            seat.onAttached(seat.inputs().ackedSeq(), nowNs);
        }
    }

    /** Sends one last input, which shows whether the game still answers. */
    void playLast(final long nowNs)
    {
        if (!isLastInputSent && seat.isNumbered())
        {
            isLastInputSent = true;
            play(GameAction.NOTHING, nowNs);
        }
    }

    void onAttached(final AttachedDecoder message, final long nowNs)
    {
        if (message.instanceId() != 0 && message.instanceId() == seat.instanceId())
        {
            if (!seat.isNumbered())
            {
                continueAfter(message.ackedInputSeq(), message.ackedOutputSeq());
            }
            seat.onNumbers(message.ackedInputSeq(), message.ackedOutputSeq(), message.ackedStateSeq());
            seat.onAttached(message.ackedInputSeq(), nowNs);
        }
    }

    /** A restarted client may lose its unanswered inputs, and may get unacknowledged outputs again; nothing else. */
    private void continueAfter(final long inputSeq, final long outputSeq)
    {
        final int received = answeredByOutput.size();
        InvariantViolation.check(
            inputSeq >= answeredWith(received) && inputSeq <= inputs && outputSeq >= 0 && outputSeq <= received,
            "RestartKeepsSeat", "player " + player + " in " + this + " continues after input " + inputSeq +
            " and output " + outputSeq);
        inputs = (int)inputSeq;
        outputs = (int)outputSeq;
        answeredInputs = answeredWith(outputs);
    }

    private int answeredWith(final int output)
    {
        return output == 0 ? 0 : answeredByOutput.getInt(output - 1);
    }

    void onOutput(final OutputDecoder message, final long nowNs)
    {
        if (message.instanceId() == 0 || message.instanceId() != seat.instanceId() || !seat.isNumbered())
        {
            return;
        }
        seat.onAcked(message.ackedInputSeq(), nowNs);
        if (seat.onOutput(message.outputSeq(), nowNs))
        {
            final int at = message.limit() + OutputDecoder.payloadHeaderLength();
            check(LedgerPayload.player(message.buffer(), at), LedgerPayload.number(message.buffer(), at),
                LedgerPayload.inputCount(message.buffer(), at));
        }
    }

    private void check(final int forPlayer, final int number, final int inputCount)
    {
        if (forPlayer != player || number != outputs + 1 || inputCount < answeredInputs ||
            inputCount > answeredInputs + 1 || inputCount > inputs)
        {
            throw new InvariantViolation("OutputsOnce", "player " + player + " in instance " + seat.instanceId() +
                " receives output " + number + " for player " + forPlayer + " after " + inputCount +
                " inputs, but the last one was output " + outputs + " after " + answeredInputs + " of " + inputs);
        }
        outputs++;
        answeredInputs = inputCount;
        if (outputs > answeredByOutput.size())
        {
            answeredByOutput.addInt(inputCount);
        }
    }

    /**
     * Sends the inputs and acknowledgements that are due.
     *
     * @param eventSeq the last message of its mailbox that the player has received.
     */
    void sendDue(final SimulatedConnection connection, final long eventSeq, final long nowNs)
    {
        if (seat.instanceId() == 0)
        {
            return;
        }
        seat.checkProgress(nowNs);
        while (seat.inputToSend() != 0 && writer.input(connection, seat, eventSeq))
        {
            seat.onInputSent();
        }
        if (seat.isAckDue(nowNs) && writer.outputAck(connection, seat, eventSeq))
        {
            seat.onAcksSent();
        }
    }

    /** Returns the instance in which the player has a seat, or 0. */
    long instanceId()
    {
        return seat.instanceId();
    }

    int answeredInputs()
    {
        return answeredInputs;
    }

    /** True if the game has answered every input, including the last one. */
    boolean isAnswered()
    {
        return seat.instanceId() == 0 || isLastInputSent && seat.isNumbered() && answeredInputs == inputs;
    }

    @Override
    public String toString()
    {
        return "instance " + seat.instanceId() + ", inputs " + answeredInputs + " of " + inputs + ", output " + outputs;
    }
}
