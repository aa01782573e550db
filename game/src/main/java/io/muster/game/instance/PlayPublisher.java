package io.muster.game.instance;

import io.muster.codecs.BooleanType;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.SeatAttachedEncoder;
import io.muster.codecs.SeatBalancesStoredEncoder;
import io.muster.codecs.SeatFlushedEncoder;
import io.muster.codecs.SeatOutputEncoder;
import io.muster.codecs.SeatRefusedEncoder;
import io.muster.codecs.SeatStateEncoder;
import io.muster.codecs.SeatWaitsForStoreEncoder;
import io.muster.codecs.TickOutputsDecoder;
import io.muster.codecs.TickOutputsDecoder.DeliveriesDecoder;
import io.muster.codecs.TickOutputsEncoder.DeliveriesEncoder;
import io.muster.game.output.UnackedOutputs;
import io.muster.game.output.UnackedStates;
import io.muster.node.play.Delivery;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.ringbuffer.RingBuffer;
import org.agrona.concurrent.status.AtomicCounter;

import java.util.function.IntSupplier;

/**
 * Publishes a worker's packets for players to a ring buffer that the game agent reads. The type id of a ring message is
 * the destination session node. A packet that does not fit is dropped: unacknowledged outputs are sent again later.
 */
public final class PlayPublisher
{
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final SeatAttachedEncoder seatAttached = new SeatAttachedEncoder();
    private final SeatOutputEncoder seatOutput = new SeatOutputEncoder();
    private final SeatStateEncoder seatState = new SeatStateEncoder();
    private final SeatRefusedEncoder seatRefused = new SeatRefusedEncoder();
    private final SeatFlushedEncoder seatFlushed = new SeatFlushedEncoder();
    private final SeatWaitsForStoreEncoder seatWaitsForStore = new SeatWaitsForStoreEncoder();
    private final SeatBalancesStoredEncoder seatBalancesStored = new SeatBalancesStoredEncoder();
    private final MessageHeaderDecoder heldHeader = new MessageHeaderDecoder();
    private final TickOutputsDecoder heldTick = new TickOutputsDecoder();
    private final UnsafeBuffer heldPayloads = new UnsafeBuffer(0, 0);
    private final Delivery delivery = new Delivery();
    private final RingBuffer ring;
    private final InstanceCounters counters;
    private final TickPackets tickPackets;
    private IntSupplier frontNodeId = () -> 0;
    /** Null where nothing can read the ring during a tick. */
    private RoomWait roomWait;
    /** Null unless the packets of this publisher leave the worker at once. */
    private BorrowedSockets sockets;
    private boolean isInTick;
    private boolean hasLackedRoom;

    public PlayPublisher(final RingBuffer ring, final InstanceCounters counters)
    {
        this.ring = ring;
        this.counters = counters;
        tickPackets = new TickPackets(ring);
    }

    /** Returns the publisher of standbys, which sends nothing. Outputs and states count as sent. */
    public static PlayPublisher muted(final InstanceCounters counters)
    {
        return new PlayPublisher(null, counters);
    }

    boolean isMuted()
    {
        return ring == null;
    }

    /** Returns a publisher of the same packets to another ring buffer. */
    public PlayPublisher divertedTo(final RingBuffer otherRing)
    {
        final PlayPublisher diverted = new PlayPublisher(otherRing, counters);
        diverted.nameFrontNode(() -> frontNodeId.getAsInt());
        return diverted;
    }

    /** @param nodeId returns the session node in this process, or 0. */
    public void nameFrontNode(final IntSupplier nodeId)
    {
        frontNodeId = nodeId;
    }

    /** Writes outputs and states to the sockets that the worker has borrowed. Called before the start. */
    public void writeTo(final BorrowedSockets borrowed)
    {
        sockets = borrowed;
    }

    /** Lets outputs and states wait for room. Called before the start. */
    public void waitWith(final RoomWait wait)
    {
        roomWait = wait;
    }

    /** Begins a duty cycle of the worker. */
    public void beginCycle()
    {
        if (roomWait != null)
        {
            roomWait.beginCycle();
        }
    }

    private void awaitRoom()
    {
        if (roomWait != null)
        {
            roomWait.await(ring);
        }
    }

    /** Sends a packet that was held, or drops it if there is no room. */
    public void forward(final int nodeId, final DirectBuffer packet, final int offset, final int length)
    {
        if (sockets != null && sockets.isBorrowingFrom(nodeId) &&
            heldHeader.wrap(packet, offset).templateId() == TickOutputsDecoder.TEMPLATE_ID)
        {
            forward(nodeId, heldTick.wrapAndApplyHeader(packet, offset, heldHeader));
            return;
        }
        awaitRoom();
        if (!ring.write(nodeId, packet, offset, length))
        {
            counters.outputsBackPressured.increment();
        }
    }

    private void forward(final int nodeId, final TickOutputsDecoder packet)
    {
        final Seats seats = sockets.seatsOrNull(packet.instanceId());
        for (final DeliveriesDecoder entry : Delivery.entriesOf(packet, heldPayloads))
        {
            final Seat seat = seats == null ? null : seats.of(entry.userId());
            delivery.of(entry, heldPayloads);
            if (seat == null || !sockets.send(seat, delivery))
            {
                sockets.flush(); // No socket stays locked while the worker waits for room.
                if (!collect(packet.instanceId(), nodeId, entry.userId(), entry.eventSeq()))
                {
                    counters.outputsBackPressured.increment();
                }
            }
        }
        endTick();
    }

    /** Collects the outputs and states of one instance until {@link #endTick}. */
    void beginTick()
    {
        isInTick = true;
        hasLackedRoom = false;
    }

    /** True if a packet has found no room since {@link #beginTick}. */
    boolean hasLackedRoom()
    {
        return hasLackedRoom;
    }

    void endTick()
    {
        isInTick = false;
        if (sockets != null)
        {
            sockets.flush();
        }
        tickPackets.flush();
    }

    void seatAttached(final long instanceId, final Seat seat, final long roomCode)
    {
        seat.giveSocketBack();
        final int index = claim(seat.nodeId, SeatAttachedEncoder.BLOCK_LENGTH);
        if (index >= 0)
        {
            seatAttached.wrapAndApplyHeader(ring.buffer(), index, header)
                .instanceId(instanceId)
                .userId(seat.userId)
                .eventSeq(seat.attachedEventSeq)
                .ackedInputSeq(seat.queuedInputSeq)
                .ackedOutputSeq(seat.outputs.ackedSeq())
                .ackedStateSeq(seat.states.ackedSeq())
                .attachment(seat.attachment)
                .frontNodeId(frontNodeId.getAsInt())
                .code(roomCode);
            ring.commit(index);
        }
    }

    /** Sends the seat's next unsent output. Returns false if there is no room. */
    boolean seatOutput(final long instanceId, final Seat seat)
    {
        final UnackedOutputs outputs = seat.outputs;
        delivery.output(outputs.unsentSeq()).at(outputs.unsentTick(), seat.appliedInputSeq)
            .payload(outputs.unsentBuffer(), outputs.unsentOffset(), outputs.unsentLength());
        return ring == null || send(instanceId, seat, counters.outputsSent);
    }

    /** Sends the seat's next unsent state. Returns false if there is no room. */
    boolean seatState(final long instanceId, final Seat seat, final UnackedStates states)
    {
        delivery.state(states.unsentKey(), states.unsentSeq(), states.previousSeq())
            .at(states.unsentTick(), seat.appliedInputSeq)
            .payload(states.unsentBuffer(), states.unsentOffset(), states.unsentLength());
        return ring == null || send(instanceId, seat, counters.statesSent);
    }

    private boolean send(final long instanceId, final Seat seat, final AtomicCounter sent)
    {
        if (sockets != null && sockets.send(seat, delivery) ||
            isInTick && collect(instanceId, seat.nodeId, seat.userId, seat.attachedEventSeq) ||
            sendAlone(instanceId, seat))
        {
            seat.onSent(delivery);
            sent.increment();
            return true;
        }
        return false;
    }

    private boolean sendAlone(final long instanceId, final Seat seat)
    {
        seat.giveSocketBack();
        if (!isInTick)
        {
            awaitRoom();
        }
        final int index = claim(seat.nodeId, delivery.length + (delivery.isOutput() ?
            SeatOutputEncoder.BLOCK_LENGTH + SeatOutputEncoder.payloadHeaderLength() :
            SeatStateEncoder.BLOCK_LENGTH + SeatStateEncoder.payloadHeaderLength()));
        if (index < 0)
        {
            return false;
        }

        if (delivery.isOutput())
        {
            seatOutput.wrapAndApplyHeader(ring.buffer(), index, header)
                .instanceId(instanceId)
                .userId(seat.userId)
                .eventSeq(seat.attachedEventSeq)
                .outputSeq(delivery.seq)
                .ackedInputSeq(delivery.ackedInputSeq)
                .tick(delivery.tick)
                .putPayload(delivery.buffer, delivery.offset, delivery.length);
        }
        else
        {
            seatState.wrapAndApplyHeader(ring.buffer(), index, header)
                .instanceId(instanceId)
                .userId(seat.userId)
                .eventSeq(seat.attachedEventSeq)
                .stateSeq(delivery.seq)
                .previousStateSeq(delivery.previousStateSeq)
                .ackedInputSeq(delivery.ackedInputSeq)
                .tick(delivery.tick)
                .key(delivery.key)
                .putPayload(delivery.buffer, delivery.offset, delivery.length);
        }
        ring.commit(index);
        return true;
    }

    /** @param nodeId the session node of the rejected packet; 0 if unknown, then nothing is sent. */
    public void seatRefused(
        final int nodeId, final long instanceId, final long userId, final long eventSeq, final RefusalCode code)
    {
        counters.packetsRefused.increment();
        final int index = nodeId == 0 ? -1 : claim(nodeId, SeatRefusedEncoder.BLOCK_LENGTH);
        if (index >= 0)
        {
            seatRefused.wrapAndApplyHeader(ring.buffer(), index, header)
                .instanceId(instanceId)
                .userId(userId)
                .eventSeq(eventSeq)
                .code(code);
            ring.commit(index);
        }
    }

    /** Replies to FlushSeat. Without room nothing is sent, and the session node asks again. */
    public void seatFlushed(final int nodeId, final long instanceId, final long userId, final long eventSeq)
    {
        final int index = claim(nodeId, SeatFlushedEncoder.BLOCK_LENGTH);
        if (index >= 0)
        {
            seatFlushed.wrapAndApplyHeader(ring.buffer(), index, header)
                .instanceId(instanceId)
                .userId(userId)
                .eventSeq(eventSeq);
            ring.commit(index);
        }
    }

    void seatWaitsForStore(final long instanceId, final Seat seat, final boolean isPaused)
    {
        final int index = claim(seat.nodeId, SeatWaitsForStoreEncoder.BLOCK_LENGTH);
        if (index >= 0)
        {
            seatWaitsForStore.wrapAndApplyHeader(ring.buffer(), index, header)
                .instanceId(instanceId)
                .userId(seat.userId)
                .isPaused(isPaused ? BooleanType.TRUE : BooleanType.FALSE);
            ring.commit(index);
        }
    }

    void seatBalancesStored(final Seat seat)
    {
        final int index = claim(seat.nodeId, SeatBalancesStoredEncoder.BLOCK_LENGTH);
        if (index >= 0)
        {
            seatBalancesStored.wrapAndApplyHeader(ring.buffer(), index, header).userId(seat.userId);
            ring.commit(index);
        }
    }

    /** Adds the delivery to the packet of this tick. Returns false if the ring buffer is nearly full. */
    private boolean collect(final long instanceId, final int nodeId, final long userId, final long eventSeq)
    {
        awaitRoom();
        final DeliveriesEncoder entry =
            tickPackets.add(instanceId, nodeId, delivery.buffer, delivery.offset, delivery.length);
        if (entry != null)
        {
            entry.userId(userId).eventSeq(eventSeq).ackedInputSeq(delivery.ackedInputSeq).seq(delivery.seq)
                .previousStateSeq(delivery.previousStateSeq).tick(delivery.tick).key(delivery.key);
        }
        return entry != null;
    }

    private int claim(final int nodeId, final int bytes)
    {
        if (ring == null)
        {
            return -1;
        }
        tickPackets.flush();
        final int index = ring.tryClaim(nodeId, MessageHeaderEncoder.ENCODED_LENGTH + bytes);
        if (index < 0)
        {
            hasLackedRoom = true;
            counters.outputsBackPressured.increment();
        }
        return index;
    }
}
