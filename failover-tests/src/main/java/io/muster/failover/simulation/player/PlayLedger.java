package io.muster.failover.simulation.player;

import io.muster.client.state.Seat;
import io.muster.codecs.OutputDecoder;
import io.muster.failover.simulation.game.LedgerPayload;
import io.muster.failover.simulation.game.GameAction;
import io.muster.failover.simulation.node.SimulatedConnection;
import io.muster.failover.simulation.runtime.InvariantViolation;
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
    private int seating;
    private int inputs;
    private int outputs;
    private int answeredInputs;
    private boolean isLastInputSent;

    PlayLedger(final int player, final PlayerFrameWriter writer)
    {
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
    }

    void release()
    {
        seat.release();
    }

    /** Continues over a new connection. */
    void resume(final long nowNs)
    {
        seat.resume(nowNs);
    }

    /** Adds an input, if there is room for one. */
    void play(final GameAction action, final long nowNs)
    {
        LedgerPayload.putInput(input, player, seating, inputs + 1, action);
        if (seat.instanceId() != 0 && seat.addInput(input, 0, LedgerPayload.BYTES, nowNs) != 0)
        {
            inputs++;
        }
    }

    /** Sends one last input, which shows whether the game still answers. */
    void playLast(final long nowNs)
    {
        if (!isLastInputSent)
        {
            isLastInputSent = true;
            play(GameAction.NOTHING, nowNs);
        }
    }

    void onAttached(final long instanceId, final long ackedInputSeq, final long nowNs)
    {
        if (instanceId != 0 && instanceId == seat.instanceId())
        {
            seat.onAttached(ackedInputSeq, nowNs);
        }
    }

    void onOutput(final OutputDecoder message, final long nowNs)
    {
        if (message.instanceId() == 0 || message.instanceId() != seat.instanceId())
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

    /** True if the game has answered every input, including the last one. */
    boolean isAnswered()
    {
        return seat.instanceId() == 0 || isLastInputSent && answeredInputs == inputs;
    }

    @Override
    public String toString()
    {
        return "instance " + seat.instanceId() + ", inputs " + answeredInputs + " of " + inputs + ", output " + outputs;
    }
}
