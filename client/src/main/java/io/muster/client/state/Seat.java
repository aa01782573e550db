package io.muster.client.state;

import org.agrona.DirectBuffer;

import java.util.concurrent.TimeUnit;

/**
 * The seat of a player in an instance, with its buffered inputs and its acknowledgements. It outlives connections;
 * {@link #resume} is called for each new one.
 */
public final class Seat
{
    /** Time without progress after which unacknowledged inputs are sent again. */
    static final long RESEND_NS = TimeUnit.SECONDS.toNanos(1);

    /** Maximum delay of an acknowledgement; the next input may contain it earlier. */
    static final long ACK_AFTER_NS = TimeUnit.MILLISECONDS.toNanos(100);

    /** Number of outputs after which an acknowledgement is sent at once. */
    static final int ACK_EVERY = 16;

    /**
     * The game node sends {@code Attached} for each input that arrives out of order, so one lost input causes several.
     * Inputs are not sent again within this time.
     */
    static final long ATTACHED_REPEAT_NS = TimeUnit.MILLISECONDS.toNanos(100);

    /** Maximum time for which a leave waits for the numbers of a restored seat. */
    static final long NUMBERS_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(3);

    /** Inputs are sent again below the rate limit of a session node, which would drop them and cause the next gap. */
    private static final long RESENT_INPUT_NS = TimeUnit.MILLISECONDS.toNanos(6);
    private static final int RESENT_BURST = 32;

    private final InputWindow inputs;
    private long instanceId;
    private int index;
    private int seatsMax;
    private boolean isAttached;
    /** False from {@link #awaitNumbers} until the game node has sent the numbers of the earlier client. */
    private boolean isNumbered;
    /** True if another client of the same user may have used the seat while this one was not connected. */
    private boolean mayBeBehind;
    private long nextInputSeq;
    private long progressNs;
    private long rewoundNs;
    /** The inputs up to this number are paced. */
    private long resentSeq;
    private int resendCredit = RESENT_BURST;
    private long creditedNs;
    private long outputSeq;
    private long ackedOutputSeq;
    private long unackedNs;
    private long stateSeq;
    private long ackedStateSeq;

    /**
     * @param inputsMax  inputs that may be unacknowledged.
     * @param inputBytes their payloads together.
     */
    public Seat(final int inputsMax, final int inputBytes)
    {
        inputs = new InputWindow(inputsMax, inputBytes);
    }

    /** Takes a seat. */
    public void take(final long instanceId, final int index, final int seatsMax, final long nowNs)
    {
        this.instanceId = instanceId;
        this.index = index;
        this.seatsMax = seatsMax;
        inputs.clear();
        resentSeq = 0;
        outputSeq = 0;
        ackedOutputSeq = 0;
        stateSeq = 0;
        ackedStateSeq = 0;
        resume(nowNs);
        isNumbered = true;
        mayBeBehind = false;
    }

    /** Marks the seat as restored from an earlier client. Inputs wait until {@link #onNumbers} has numbered them. */
    public void awaitNumbers()
    {
        isNumbered = false;
    }

    /** Continues after the numbers that the game node has, if an earlier client has reached them. */
    public void onNumbers(final long lastInputSeq, final long lastOutputSeq, final long lastStateSeq)
    {
        if (!isNumbered || mayBeBehind)
        {
            if (lastInputSeq > (isNumbered ? inputs.lastSeq() : 0))
            {
                inputs.continueAfter(lastInputSeq);
            }
            outputSeq = Math.max(outputSeq, lastOutputSeq);
            stateSeq = Math.max(stateSeq, lastStateSeq);
        }
        isNumbered = true;
        mayBeBehind = false;
    }

    /** False while a restored seat waits for its numbers. It cannot place outputs and states until then. */
    public boolean isNumbered()
    {
        return isNumbered;
    }

    /** True if inputs are still to be sent on this connection, so that a leave would overtake them. */
    public boolean hasInputsToSend(final long nowNs)
    {
        return nextInputSeq <= inputs.lastSeq() && (isNumbered || nowNs - progressNs < NUMBERS_TIMEOUT_NS);
    }

    /** Removes the seat. */
    public void release()
    {
        instanceId = 0;
    }

    /**
     * Handles a new connection. Inputs are delayed until the game node has attached the seat. Received outputs are
     * acknowledged at once, so that the game node need not repeat them.
     */
    public void resume(final long nowNs)
    {
        isAttached = false;
        mayBeBehind = true;
        nextInputSeq = inputs.ackedSeq() + 1;
        progressNs = nowNs;
        ackedOutputSeq = 0;
        ackedStateSeq = 0;
        unackedNs = nowNs - ACK_AFTER_NS;
    }

    /** Returns the instance, or 0. */
    public long instanceId()
    {
        return instanceId;
    }

    /** Returns the seat, from 0. */
    public int index()
    {
        return index;
    }

    /** Returns the number of seats of the instance. */
    public int seatsMax()
    {
        return seatsMax;
    }

    /** True if the game node accepts inputs from the present connection. */
    public boolean isAttached()
    {
        return isAttached;
    }

    /** Returns the unacknowledged inputs. */
    public InputWindow inputs()
    {
        return inputs;
    }

    /**
     * Appends an input.
     *
     * @return its number, or 0 if too many are unacknowledged.
     */
    public long addInput(final DirectBuffer payload, final int offset, final int length, final long nowNs)
    {
        if (inputs.ackedSeq() == inputs.lastSeq())
        {
            progressNs = nowNs;
        }
        return inputs.add(payload, offset, length);
    }

    /** The game has received every input up to this number. */
    public void onAcked(final long ackedInputSeq, final long nowNs)
    {
        if (inputs.ack(ackedInputSeq))
        {
            progressNs = nowNs;
            nextInputSeq = Math.max(nextInputSeq, ackedInputSeq + 1);
        }
    }

    /** The game node accepts inputs, and has received every input up to this number. */
    public void onAttached(final long ackedInputSeq, final long nowNs)
    {
        onAcked(ackedInputSeq, nowNs);
        if (!isAttached || nowNs - rewoundNs >= ATTACHED_REPEAT_NS)
        {
            rewind(nowNs);
        }
        isAttached = true;
    }

    /** Sends all unacknowledged inputs again after a time without progress, even if the seat is not attached. */
    public void checkProgress(final long nowNs)
    {
        final long earned = Math.max(0, nowNs - creditedNs) / RESENT_INPUT_NS;
        resendCredit = (int)Math.min(RESENT_BURST, resendCredit + earned);
        creditedNs = resendCredit == RESENT_BURST ? nowNs : creditedNs + earned * RESENT_INPUT_NS;
        if (isNumbered && inputs.ackedSeq() < inputs.lastSeq() && nowNs - progressNs >= RESEND_NS)
        {
            isAttached = true;
            progressNs = nowNs;
            rewind(nowNs);
        }
    }

    /** Returns the next input to be sent, or 0. */
    public long inputToSend()
    {
        final boolean isDue = nextInputSeq > resentSeq || resendCredit > 0;
        return isAttached && isDue && nextInputSeq <= inputs.lastSeq() ? nextInputSeq : 0;
    }

    /** The input was sent, and all acknowledgements with it. */
    public void onInputSent()
    {
        resendCredit -= nextInputSeq++ <= resentSeq ? 1 : 0;
        onAcksSent();
    }

    /**
     * Handles an output.
     *
     * @return true if it is the next one. A duplicate shows that the game node has not received the acknowledgement,
     *     which is then sent again. An output after a gap is dropped, and the game node sends it again.
     */
    public boolean onOutput(final long seq, final long nowNs)
    {
        final boolean isNext = seq == outputSeq + 1;
        startAckDelay(nowNs);
        if (isNext)
        {
            outputSeq = seq;
        }
        else if (seq <= outputSeq && ackedOutputSeq == outputSeq)
        {
            ackedOutputSeq--;
        }
        return isNext;
    }

    /**
     * Handles a state. The number of its predecessor shows if a state is missing, since the numbers of replaced states
     * are skipped.
     */
    public void onState(final long previousSeq, final long seq, final long nowNs)
    {
        startAckDelay(nowNs);
        if (seq <= stateSeq)
        {
            ackedStateSeq = Math.min(ackedStateSeq, stateSeq - 1); // The acknowledgement was lost.
        }
        else if (previousSeq <= stateSeq)
        {
            stateSeq = seq;
        }
    }

    /** Returns the number up to which every state was received. */
    public long stateSeq()
    {
        return stateSeq;
    }

    /** Returns the last output; all earlier ones were received too. */
    public long outputSeq()
    {
        return outputSeq;
    }

    /** True if an acknowledgement must be sent without an input. */
    public boolean isAckDue(final long nowNs)
    {
        return outputSeq - ackedOutputSeq >= ACK_EVERY || !isAllAcked() && nowNs - unackedNs >= ACK_AFTER_NS;
    }

    /** {@link #outputSeq} and {@link #stateSeq} were acknowledged. */
    public void onAcksSent()
    {
        ackedOutputSeq = outputSeq;
        ackedStateSeq = stateSeq;
    }

    /** Starts the delay with the first unacknowledged output or state. */
    private void startAckDelay(final long nowNs)
    {
        if (isAllAcked())
        {
            unackedNs = nowNs;
        }
    }

    private boolean isAllAcked()
    {
        return ackedOutputSeq == outputSeq && ackedStateSeq == stateSeq;
    }

    private void rewind(final long nowNs)
    {
        nextInputSeq = inputs.ackedSeq() + 1;
        rewoundNs = nowNs;
        resentSeq = inputs.lastSeq();
    }
}
