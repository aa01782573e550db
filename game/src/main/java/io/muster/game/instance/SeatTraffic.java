package io.muster.game.instance;

import io.muster.codecs.AttachSeatDecoder;
import io.muster.codecs.FlushSeatDecoder;
import io.muster.codecs.SeatAckDecoder;
import io.muster.codecs.SeatInputDecoder;

import static io.muster.codecs.RefusalCode.NOT_SEATED;

/** Handles the packets that session nodes send for the players of one instance. */
public final class SeatTraffic
{
    private final long id;
    private final Seats seats;
    private final PlayerInputs inputs;
    private final SeatClosing closing;
    private final GameActions actions;
    private final InstanceHost host;

    SeatTraffic(
        final long id,
        final Seats seats,
        final PlayerInputs inputs,
        final SeatClosing closing,
        final GameActions actions,
        final InstanceHost host)
    {
        this.id = id;
        this.seats = seats;
        this.inputs = inputs;
        this.closing = closing;
        this.actions = actions;
        this.host = host;
    }

    /** Attaches a player to a session node. The packet acknowledges outputs up to a number. */
    public void attach(final AttachSeatDecoder packet, final long nowNs)
    {
        final Seat seat = seats.of(packet.userId());
        if (seat == null)
        {
            host.players().seatRefused(packet.nodeId(), id, packet.userId(), packet.eventSeq(), NOT_SEATED);
        }
        else if (packet.attachment() >= seat.attachment && !seat.isLate(packet.eventSeq(), host.counters()))
        {
            seat.ackOutputs(packet.outputSeq(), nowNs, host.counters());
            if (seat.isNewAttachment(packet))
            {
                closing.onNewAttachment(seat, nowNs);
            }
            seats.attach(seat, packet, nowNs);
            host.players().seatAttached(id, seat, seats.roomCode);
            actions.setConnected(seat, true);
            seat.flush(id, nowNs, host);
        }
    }

    /** Detaches a player whose connection is lost. Its outputs are buffered. */
    public void detach(final long userId, final int attachment)
    {
        final Seat seat = seats.of(userId);
        if (seat != null && attachment >= seat.attachment)
        {
            seat.attachment = attachment;
            seat.nodeId = 0;
            seat.giveSocketBack();
            actions.setConnected(seat, false);
        }
    }

    /**
     * Handles a lost session node, which probably means lost connections of its players. They stay attached, because
     * after a restart the node may have attached them before this event arrives. In that case the next packet of the
     * player shows that it is back.
     */
    void onNodeGone(final int nodeId)
    {
        for (int i = 0; i < seats.places(); i++)
        {
            if (seats.at(i).isTaken() && seats.at(i).nodeId == nodeId)
            {
                actions.setConnected(seats.at(i), false);
            }
        }
    }

    /** Handles a player's acknowledgement of outputs and states. */
    public void ack(final SeatAckDecoder packet, final long nowNs)
    {
        final Seat seat = seats.of(packet.userId());
        if (seat != null && isCurrent(seat, packet.eventSeq(), packet.attachment()))
        {
            seat.ackOutputs(packet.outputSeq(), nowNs, host.counters());
            seat.ackStates(packet.ackedStateSeq(), nowNs, host.counters());
            actions.setConnected(seat, true);
            inputs.queueTick(seat, packet.ackedTick());
        }
    }

    /**
     * Queues an input for the next tick if it is the player's next one.
     *
     * @param nodeId the session node that forwarded it, or 0 if unknown.
     */
    public void input(final int nodeId, final SeatInputDecoder packet, final long nowNs)
    {
        final Seat seat = seats.of(packet.userId());
        if (seat == null)
        {
            host.players().seatRefused(nodeId, id, packet.userId(), packet.eventSeq(), NOT_SEATED);
        }
        else if (isCurrent(seat, packet.eventSeq(), packet.attachment()))
        {
            seat.ackOutputs(packet.ackedOutputSeq(), nowNs, host.counters());
            seat.ackStates(packet.ackedStateSeq(), nowNs, host.counters());
            actions.setConnected(seat, true);
            if (seat.isPlaying())
            {
                inputs.queue(seat, nodeId, packet, nowNs);
            }
        }
    }

    /** Handles the departure of a player, whose session node waits for the reply before it tells the master. */
    public void flush(final FlushSeatDecoder packet, final long nowNs)
    {
        final Seat seat = seats.of(packet.userId());
        if (seat == null || seat.isLate(packet.eventSeq(), host.counters()))
        {
            host.players().seatFlushed(packet.nodeId(), id, packet.userId(), packet.eventSeq());
        }
        else
        {
            closing.onFlush(seat, packet, nowNs);
        }
    }

    private boolean isCurrent(final Seat seat, final long eventSeq, final int attachment)
    {
        return !seat.isLate(eventSeq, host.counters()) && !seat.isReplaced(attachment, host.counters());
    }
}
