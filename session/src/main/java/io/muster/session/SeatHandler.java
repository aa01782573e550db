package io.muster.session;

import io.muster.codecs.InputDecoder;
import io.muster.codecs.OutputAckDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.SeatAttachedDecoder;
import io.muster.codecs.SeatFlushedDecoder;
import io.muster.codecs.SeatOutputDecoder;
import io.muster.codecs.SeatRefusedDecoder;
import io.muster.codecs.SeatStateDecoder;
import io.muster.codecs.SeatsMovedDecoder;
import io.muster.codecs.TickOutputsDecoder;
import io.muster.codecs.TickOutputsDecoder.DeliveriesDecoder;
import io.muster.codecs.UserEnteredDecoder;
import io.muster.codecs.UserMessageDecoder;
import io.muster.codecs.UserSeatedDecoder;
import io.muster.codecs.UserUnseatedDecoder;
import io.muster.codecs.seat.Causes;
import io.muster.node.play.Delivery;
import io.muster.session.backend.GameNodePublisher;
import io.muster.session.feature.Feature;
import io.muster.session.player.Player;
import io.muster.session.player.PlayerPublisher;
import io.muster.session.player.PlayerState;
import io.muster.session.player.Players;
import io.muster.session.player.Seat;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Manages the seats of players, and forwards packets between players and their game nodes. AttachSeat is repeated until
 * the game node replies, since packets may be lost. Owned by the session agent's thread; allocates nothing.
 */
final class SeatHandler implements Feature
{
    private final UnsafeBuffer payloads = new UnsafeBuffer(0, 0);
    private final Delivery delivery = new Delivery();
    private final NanoClock clock;
    private final Players players;
    private final PlayerPublisher publisher;
    private final GameNodePublisher play;
    private final SeatBarrier barrier;
    private final SessionCounters counters;
    private final long attachRetryNs;
    private final LendingPolicy lending;

    SeatHandler(
        final NanoClock clock,
        final Players players,
        final PlayerPublisher publisher,
        final GameNodePublisher play,
        final SeatBarrier barrier,
        final SessionCounters counters,
        final long attachRetryNs,
        final LendingPolicy lending)
    {
        this.lending = lending;
        this.clock = clock;
        this.players = players;
        this.publisher = publisher;
        this.play = play;
        this.barrier = barrier;
        this.counters = counters;
        this.attachRetryNs = attachRetryNs;
    }

    /** Forwards an input to the game node. */
    void on(final Player player, final InputDecoder message)
    {
        if (checkSeat(player, message.instanceId()))
        {
            player.seat.ackedOutputSeq = Math.max(player.seat.ackedOutputSeq, message.ackedOutputSeq());
            player.seat.inputSeq = Math.max(player.seat.inputSeq, message.inputSeq());
            player.seat.countPacket();
            player.seat.busyInputs++;
            play.seatInput(player, message);
            counters.inputs.increment();
        }
    }

    /** Forwards an acknowledgement of outputs to the game node. */
    void on(final Player player, final OutputAckDecoder message)
    {
        if (checkSeat(player, message.instanceId()))
        {
            player.seat.ackedOutputSeq = Math.max(player.seat.ackedOutputSeq, message.outputSeq());
            play.seatAck(player, message);
        }
    }

    /** Copies the payloads of a tick to their players. */
    void on(final TickOutputsDecoder packet)
    {
        final long instanceId = packet.instanceId();
        for (final DeliveriesDecoder entry : Delivery.entriesOf(packet, payloads))
        {
            if (entry.payloadOffset() + entry.payloadLength() > payloads.capacity())
            {
                counters.messagesUnknown.increment();
                return;
            }
            delivery.of(entry, payloads);
            deliverTo(playerWithSeat(entry.userId(), instanceId, entry.eventSeq()));
        }
    }

    void on(final SeatOutputDecoder packet)
    {
        delivery.output(packet.outputSeq()).at(packet.tick(), packet.ackedInputSeq())
            .payload(packet.buffer(), packet.limit() + SeatOutputDecoder.payloadHeaderLength(), packet.payloadLength());
        deliverTo(playerWithSeat(packet.userId(), packet.instanceId(), packet.eventSeq()));
    }

    void on(final SeatStateDecoder packet)
    {
        delivery.state(packet.key(), packet.stateSeq(), packet.previousStateSeq())
            .at(packet.tick(), packet.ackedInputSeq())
            .payload(packet.buffer(), packet.limit() + SeatStateDecoder.payloadHeaderLength(), packet.payloadLength());
        deliverTo(playerWithSeat(packet.userId(), packet.instanceId(), packet.eventSeq()));
    }

    private void deliverTo(final Player playerOrNull)
    {
        if (playerOrNull != null)
        {
            publisher.deliver(playerOrNull, delivery);
            (delivery.isOutput() ? counters.outputs : counters.states).increment();
            lending.onDelivery(playerOrNull, delivery.tick);
        }
    }

    /** Drops the reply to an earlier connection: a restarted client would continue with numbers that are stale. */
    void on(final SeatAttachedDecoder packet)
    {
        final Player player = playerWithSeat(packet.userId(), packet.instanceId(), packet.eventSeq());
        if (player != null && packet.attachment() >= player.seat.attachment)
        {
            player.seat.isAttached = true;
            player.seat.frontNodeId = packet.frontNodeId();
            publisher.attached(player, packet);
        }
    }

    void on(final SeatFlushedDecoder packet)
    {
        final Player player = playerWithSeat(packet.userId(), packet.instanceId(), packet.eventSeq());
        if (player != null)
        {
            barrier.open(player);
        }
    }

    /** Forwards a refusal. It is also a reply to AttachSeat, which is not repeated then. */
    void on(final SeatRefusedDecoder packet)
    {
        final Player player = playerWithSeat(packet.userId(), packet.instanceId(), packet.eventSeq());
        if (player != null)
        {
            player.seat.isAttached = true;
            publisher.refused(player, packet.code());
        }
    }

    /** The user is attached; the event contains its present seat. */
    @Override
    public void onUserEntered(final Player player, final UserEnteredDecoder event)
    {
        final Seat seat = player.seat;
        seat.attachment = event.attachment();
        seat.eventSeq = event.eventSeq();
        if (event.instanceId() == 0)
        {
            seat.instanceId = 0;
            seat.flush = Seat.Flush.NONE;
        }
        else
        {
            take(player, event.instanceId(), event.gameNodeId());
        }
    }

    /** The user has a new seat; its inputs are forwarded to that game node from now on. */
    @Override
    public void onUserSeated(final Player player, final UserSeatedDecoder event)
    {
        if (event.eventSeq() > player.seat.eventSeq)
        {
            player.seat.eventSeq = event.eventSeq();
            take(player, event.instanceId(), event.gameNodeId());
        }
    }

    /**
     * The player is about to receive a message of its mailbox. If that grants its seat, and the game node's reply has
     * overtaken the grant, then the player has ignored the reply and needs another.
     */
    void on(final UserMessageDecoder event)
    {
        final Player player = players.byUser(event.userId());
        if (player != null && player.seat.isTaken() && player.seat.isAttached &&
            player.eventSeq < player.seat.eventSeq && event.eventSeq() >= player.seat.eventSeq)
        {
            player.seat.isAttached = false;
            attach(player);
        }
    }

    /** The instance has another game node. The numbers of the seats continue there. */
    void on(final SeatsMovedDecoder event)
    {
        for (final SeatsMovedDecoder.UsersDecoder user : event.users())
        {
            final Player player = players.byUser(user.userId());
            if (player != null && player.seat.instanceId == event.instanceId())
            {
                player.seat.moveTo(event.gameNodeId());
                attach(player);
            }
        }
    }

    /** The user has lost its seat. An event that is older than the login only provides the code for refused inputs. */
    void on(final UserUnseatedDecoder event)
    {
        final Player player = players.byUser(event.userId());
        if (player == null)
        {
            return;
        }
        final Seat seat = player.seat;
        seat.closedInstanceId = event.instanceId();
        seat.closedReason = event.reason();
        if (event.eventSeq() > seat.eventSeq)
        {
            seat.eventSeq = event.eventSeq();
            seat.instanceId = seat.instanceId == event.instanceId() ? 0 : seat.instanceId;
            if (!seat.isTaken())
            {
                barrier.open(player);
            }
        }
    }

    /** Retries DetachSeat packets that could not be sent. */
    int retry()
    {
        return play.retry(clock.nanoTime());
    }

    /** The connection of the player is closed. */
    void onConnectionLost(final Player player)
    {
        if (player.seat.isTaken())
        {
            play.detachSeat(player, clock.nanoTime());
        }
    }

    /** Repeats AttachSeat if there is no reply. */
    @Override
    public void sweep(final Player player, final long nowNs)
    {
        final Seat seat = player.seat;
        if (seat.isTaken() && !seat.isAttached && nowNs - seat.attachRetryNs >= 0)
        {
            counters.attachesRetried.increment();
            attach(player);
        }
    }

    private boolean checkSeat(final Player player, final long instanceId)
    {
        // A client that moves to a nearer node sends its inputs on both connections. Those before Welcome are dropped.
        if (player.state() == PlayerState.LOGGING_IN)
        {
            return false;
        }

        // A player that logs out repeats the inputs that the game node still lacks. Closing is its only other reply.
        final boolean isLoggedIn = player.state().isLoggedIn();
        final RefusalCode code = isLoggedIn || player.seat.flush == Seat.Flush.PENDING ?
            codeFor(player.seat, instanceId) : RefusalCode.NOT_LOGGED_IN;
        if (code != RefusalCode.NONE && (isLoggedIn || player.seat.flush == Seat.Flush.NONE))
        {
            publisher.refused(player, code);
        }
        return code == RefusalCode.NONE;
    }

    /**
     * Returns null if the user is not connected here, or if a packet is not meant for its present seat. A player may
     * have had an earlier seat in the same instance, whose outputs were numbered from 1 too.
     */
    private Player playerWithSeat(final long userId, final long instanceId, final long eventSeq)
    {
        final Player player = players.byUser(userId);
        if (player == null || player.seat.instanceId != instanceId || eventSeq < player.seat.eventSeq)
        {
            counters.packetsStray.increment();
            return null;
        }
        player.seat.countPacket();
        return player;
    }

    private void take(final Player player, final long instanceId, final int gameNodeId)
    {
        final Seat seat = player.seat;
        if (seat.instanceId != instanceId)
        {
            seat.instanceId = instanceId;
            seat.ackedOutputSeq = 0;
            seat.inputSeq = 0;
        }
        seat.flush = Seat.Flush.NONE; // A Leave that still waits sends FlushSeat for the new attachment.
        seat.moveTo(gameNodeId);
        attach(player);
    }

    private void attach(final Player player)
    {
        player.seat.attachRetryNs = clock.nanoTime() + attachRetryNs;
        play.attachSeat(player);
    }

    private static RefusalCode codeFor(final Seat seat, final long instanceId)
    {
        if (seat.isTaken() && seat.instanceId == instanceId)
        {
            return RefusalCode.NONE;
        }
        return seat.closedInstanceId == instanceId ? Causes.codeOf(seat.closedReason) : RefusalCode.NOT_SEATED;
    }
}
