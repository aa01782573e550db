package io.muster.game.instance;

import io.muster.codecs.AttachSeatDecoder;
import io.muster.codecs.SeatInputDecoder;
import io.muster.game.output.BufferBudget;
import io.muster.game.output.BufferPool;
import io.muster.game.output.CurrentStates;
import io.muster.game.output.KeptBroadcasts;
import io.muster.game.output.OutputLimits;
import io.muster.game.output.ResendTimer;
import io.muster.game.output.StateWindow;
import io.muster.game.output.UnackedOutputs;
import io.muster.game.output.UnackedStates;
import io.muster.node.play.Delivery;
import io.muster.node.play.LentSocket;
import org.agrona.DirectBuffer;

import java.util.concurrent.TimeUnit;

/** One seat, or the place of a spectator: its user, the user's session node, and the numbers of its traffic. */
final class Seat
{
    /** Limit for the outputs of one flush. The rest follows later, so that a reconnect does not cause a burst. */
    static final int FLUSH_BYTES_MAX = 16 * 1024;

    /** Limit for the states of one flush. More states become a {@link #round}. */
    private static final int STATES_BYTES_MAX = 128 * 1024;

    /** Shorter than the second after which a client without progress repeats its inputs. */
    private static final long REPEAT_REPLY_NS = TimeUnit.MILLISECONDS.toNanos(900);

    final int number;
    final boolean isSpectator;
    final UnackedOutputs outputs;
    final UnackedStates states;
    final CurrentStates currentStates;
    final SeatEnd end = new SeatEnd();

    /** The user who has the seat; 0: it is free. */
    long userId;
    /** The user who has the seat, or had it last. */
    long lastUserId;
    /** The session node of the player; 0 while the player is detached. */
    int nodeId;
    /** The highest attachment number received. */
    int attachment;
    /** The last message of the user's mailbox before it was offered this seat. */
    long offeredEventSeq;
    /** The highest eventSeq of an AttachSeat. Each packet for the player has it, so that late ones are detected. */
    long attachedEventSeq;
    /** The last input that was queued. */
    long queuedInputSeq;
    /** The last input that was passed to the game. */
    long appliedInputSeq;
    /** Number of the inputs between the two that a game has not got, because it has ended. */
    long droppedInputs;
    /** Total size of the other inputs between the two. */
    int inputBytesQueued;
    /** True if the acknowledgement of a typed state waits for the next tick. */
    boolean isTickQueued;
    /** True if too many outputs are unacknowledged: the player loses its seat when the game's method has returned. */
    boolean isOverrun;
    /** True if the game has released the seat. Its player stays on the stage until the game's method has returned. */
    boolean isReleased;
    /** Earliest time of the next reply to an input that is out of order. */
    long nextReplyNs;
    long takenNs;
    /** The socket of the player while the worker has borrowed it, or null. */
    LentSocket socket;
    /** The mark of the last delivery, or 0 if it was a repetition or another packet has followed it. */
    long sentMark;

    private long repeatRepliedNs;
    private long highestSentOutputSeq;
    private long highestSentStateSeq;
    private final OutputLimits limits;
    private final BufferBudget memory;
    private final ResendTimer outputsTimer = new ResendTimer();
    private final ResendTimer statesTimer = new ResendTimer();
    private final StateWindow window = new StateWindow();

    /**
     * A copy of states that take several flushes, which newer values do not replace. The states of a typed game are
     * parts of one delta, which is useless unless all of them are of the same tick.
     */
    private final UnackedStates round;

    Seat(
        final int number,
        final boolean isSpectator,
        final BufferPool pool,
        final OutputLimits limits,
        final UnackedStates broadcasts,
        final KeptBroadcasts kept)
    {
        this.isSpectator = isSpectator;
        this.number = number;
        this.limits = limits;
        memory = pool.budget();
        outputs = new UnackedOutputs(pool, kept, limits.bytesMax());
        states = new UnackedStates(pool);
        round = new UnackedStates(pool);
        currentStates = new CurrentStates(pool, broadcasts);
    }

    void take(final long newUserId, final long eventSeq, final long nowNs)
    {
        userId = newUserId;
        lastUserId = newUserId;
        offeredEventSeq = eventSeq;
        attachedEventSeq = eventSeq;
        nodeId = 0;
        attachment = 0;
        queuedInputSeq = 0;
        appliedInputSeq = 0;
        highestSentOutputSeq = 0;
        highestSentStateSeq = 0;
        droppedInputs = 0;
        inputBytesQueued = 0;
        isTickQueued = false;
        isReleased = false;
        nextReplyNs = nowNs;
        takenNs = nowNs;
        repeatRepliedNs = nowNs - REPEAT_REPLY_NS;
    }

    /** Loads what an input and an output need into the cache of the processor. The result has no meaning. */
    long preload()
    {
        return socket == null ? 0 : socket.preload() + queuedInputSeq + highestSentStateSeq + outputs.preload() +
            states.lastSeq() + round.lastSeq() + (isPlaying() ? 1 : 0);
    }

    /** Notes a sent delivery. A repetition has no mark, since the session node may have written only the first copy. */
    void onSent(final Delivery delivery)
    {
        final boolean isRepeated = delivery.seq <= (delivery.isOutput() ? highestSentOutputSeq : highestSentStateSeq);
        sentMark = isRepeated ? 0 : delivery.mark();
        if (delivery.isOutput())
        {
            highestSentOutputSeq = Math.max(highestSentOutputSeq, delivery.seq);
        }
        else
        {
            highestSentStateSeq = Math.max(highestSentStateSeq, delivery.seq);
        }
    }

    /** Returns a borrowed socket, so that later deliveries stay behind a packet that takes the way between nodes. */
    void giveSocketBack()
    {
        sentMark = 0;
        if (socket != null)
        {
            socket.giveBack();
            socket = null;
        }
    }

    void vacate()
    {
        giveSocketBack();
        userId = 0;
        nodeId = 0;
        isOverrun = false;
        outputs.reset();
        states.reset();
        round.reset();
        window.reset();
        currentStates.reset();
        end.reset();
    }

    /**
     * Attaches the player to a session node, and schedules all unacknowledged outputs and states to be sent again. A
     * new connection may be that of a client that has restarted, so it also gets the states that were acknowledged.
     */
    void attach(final AttachSeatDecoder packet, final long nowNs)
    {
        if (isNewAttachment(packet))
        {
            currentStates.copyTo(states, isSpectator);
        }
        outputs.stopWithholding();
        nodeId = packet.nodeId();
        attachment = packet.attachment();
        attachedEventSeq = Math.max(attachedEventSeq, packet.eventSeq());
        rewind(nowNs);
    }

    /**
     * The reply to a repeated input makes the player repeat its inputs in flight. More frequent replies would keep that
     * going for ever on a link with a long round trip.
     */
    boolean mayReplyToRepeat(final long nowNs)
    {
        // A standby that has taken over has another clock.
        final boolean isDue = nowNs - repeatRepliedNs >= REPEAT_REPLY_NS || nowNs - repeatRepliedNs < 0;
        repeatRepliedNs = isDue ? nowNs : repeatRepliedNs;
        return isDue;
    }

    /** Schedules all unacknowledged outputs and states to be sent again. */
    void rewind(final long nowNs)
    {
        outputs.rewind();
        outputsTimer.restart(nowNs);
        states.rewind();
        round.reset();
        statesTimer.restart(nowNs);
        window.reset();
    }

    /** True unless the session node repeats the present attachment. */
    boolean isNewAttachment(final AttachSeatDecoder packet)
    {
        return packet.attachment() > attachment || !isAttached();
    }

    /** Buffers an output for the player. Sets {@link #isOverrun} if it exceeds a limit. */
    void bufferOutput(final long tick, final DirectBuffer payload, final int offset, final int length, final int kept)
    {
        outputs.limit(limits.bytesMax(isAttached(), memory.isShort()));
        isOverrun = !outputs.append(tick, payload, offset, length, kept);
    }

    /**
     * Buffers an output for a disconnected player that keeps its seat at the limit. The oldest outputs of its absence
     * make room. Outputs that may have been sent stay, so the new output is discarded if they take all the room.
     *
     * @return the number of outputs that were discarded.
     */
    long bufferOrDiscard(
        final long tick, final DirectBuffer payload, final int offset, final int length, final int kept)
    {
        final long seq = outputs.lastSeq() + 1;
        outputs.limit(limits.bytesMax(false, memory.isShort()));
        if (!isAttached())
        {
            outputs.withhold();
        }
        if (!outputs.append(tick, payload, offset, length, kept))
        {
            outputs.discardWithheld();
            outputs.append(tick, payload, offset, length, kept);
        }
        return seq - outputs.lastSeq();
    }

    /**
     * Buffers the newest state under a key. States are limited by their number of keys, so only a disconnected player
     * loses its seat because of them, and only while memory is short.
     *
     * @param keepsSeat true if the player has the game's own grace time, which holds even then.
     */
    void bufferState(final long tick, final int key, final DirectBuffer state, final boolean keepsSeat)
    {
        states.set(key, tick, state, 0, state.capacity());
        isOverrun = !keepsSeat && !isAttached() && memory.isShort() && states.bytes() > limits.bytesMax(false, true);
    }

    /** Handles an acknowledgement of outputs up to a number. */
    void ackOutputs(final long outputSeq, final long nowNs, final InstanceCounters counters)
    {
        if (outputSeq > outputs.lastSeq())
        {
            counters.acksMalformed.increment();
        }
        else if (outputs.ack(outputSeq))
        {
            outputsTimer.restart(nowNs);
        }
    }

    /** Handles an acknowledgement of states up to a number; it is negative from a player with an earlier version. */
    void ackStates(final long stateSeq, final long nowNs, final InstanceCounters counters)
    {
        if (stateSeq > states.lastSeq())
        {
            counters.acksMalformed.increment();
        }
        else if (states.ack(stateSeq))
        {
            statesTimer.restart(nowNs);
            window.onAcked(stateSeq, nowNs);
        }
    }

    /** Sends unsent outputs and states, and all unacknowledged ones again after a time without acknowledgement. */
    void flush(final long instanceId, final long nowNs, final InstanceHost host)
    {
        flush(instanceId, nowNs, host, false);
    }

    /** Sends everything that is unsent, since the seat ends. Returns false if the ring buffer had no room for all. */
    boolean flushAll(final long instanceId, final long nowNs, final InstanceHost host)
    {
        if (!round.isEmpty() || states.bytes() > STATES_BYTES_MAX)
        {
            // A burst of that size would cost the player its connection, and the player is leaving this game.
            states.rewind();
            states.removeLargeParts();
            round.reset();
        }
        flush(instanceId, nowNs, host, true);
        return !isAttached() || !outputs.hasUnsent() && !states.hasUnsent();
    }

    private void flush(final long instanceId, final long nowNs, final InstanceHost host, final boolean isAll)
    {
        if (isAttached() && !isFullyAcked())
        {
            final int room = flushOutputs(instanceId, nowNs, host, isAll ? Integer.MAX_VALUE : FLUSH_BYTES_MAX);
            if (isAll || room > 0 && window.isOpen(nowNs, host.limits().resendNs()))
            {
                flushStates(instanceId, nowNs, host, isAll ? Integer.MAX_VALUE : STATES_BYTES_MAX);
            }
            if (socket != null)
            {
                socket.flush();
            }
        }
    }

    /** True if the player has acknowledged all outputs and states. */
    boolean isFullyAcked()
    {
        return outputs.isEmpty() && states.isEmpty();
    }

    /** True if a reply to an input that is out of order may be sent now. Starts the next interval if so. */
    boolean mayReply(final long nowNs, final long replyIntervalNs)
    {
        final boolean isDue = nowNs - nextReplyNs >= 0;
        if (isDue)
        {
            nextReplyNs = nowNs + replyIntervalNs;
        }
        return isDue;
    }

    /**
     * Detects and counts a late packet of an earlier seat that the player had in the same instance. Inputs and outputs
     * of each seat are numbered from 1, so the packet must not be applied to this one.
     *
     * @param eventSeq of the packet; session nodes of an earlier schema version send none.
     */
    boolean isLate(final long eventSeq, final InstanceCounters counters)
    {
        final boolean isLate = eventSeq < offeredEventSeq && eventSeq != SeatInputDecoder.eventSeqNullValue();
        if (isLate)
        {
            counters.packetsLate.increment();
        }
        return isLate;
    }

    /**
     * Detects and counts a packet of a connection that another connection has replaced. A client that has restarted
     * continues with the numbers of SeatAttached, so nothing of the earlier process may change them afterwards.
     *
     * @param packetAttachment session nodes of an earlier schema version send none.
     */
    boolean isReplaced(final int packetAttachment, final InstanceCounters counters)
    {
        final boolean isReplaced =
            packetAttachment < attachment && packetAttachment != SeatInputDecoder.attachmentNullValue();
        if (isReplaced)
        {
            counters.packetsLate.increment();
        }
        return isReplaced;
    }

    /** True if the seat is taken, and the game still has its player. */
    boolean isPlaying()
    {
        return isTaken() && end.reason == null;
    }

    boolean isTaken()
    {
        return userId != 0;
    }

    boolean isAttached()
    {
        return nodeId != 0;
    }

    int inputsQueued()
    {
        return (int)(queuedInputSeq - appliedInputSeq - droppedInputs);
    }

    /** Returns the number of bytes that may still be sent in this flush. */
    private int flushOutputs(final long instanceId, final long nowNs, final InstanceHost host, final int bytesMax)
    {
        if (outputsTimer.isDue(outputs.awaitsAck(), nowNs, host.limits().resendNs()))
        {
            outputs.rewind();
            host.counters().outputResends.increment();
        }

        int room = bytesMax;
        while (outputs.hasUnsent() && room > 0 && host.players().seatOutput(instanceId, this))
        {
            room -= outputs.unsentLength();
            outputs.sent();
        }
        return room;
    }

    private void flushStates(final long instanceId, final long nowNs, final InstanceHost host, final int bytesMax)
    {
        if (round.isEmpty() && statesTimer.isDue(states.awaitsAck(), nowNs, host.limits().resendNs()))
        {
            states.rewind();
            host.counters().stateResends.increment();
        }
        if (round.isEmpty() && states.bytes() > bytesMax)
        {
            states.moveUnsentTo(round);
        }

        final UnackedStates source = round.isEmpty() ? states : round;
        int bytes = 0;
        long lastSeq = 0;
        while (bytes < bytesMax && source.hasUnsent() && host.players().seatState(instanceId, this, source))
        {
            bytes += source.unsentLength();
            lastSeq = source.unsentSeq();
            source.sent();
        }
        if (source == round && !round.hasUnsent())
        {
            round.reset();
        }
        if (bytes > 0)
        {
            window.onSent(bytes, lastSeq, nowNs);
        }
    }
}
