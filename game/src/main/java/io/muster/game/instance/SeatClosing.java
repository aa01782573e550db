package io.muster.game.instance;

import io.muster.codecs.FlushSeatDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.SeatReason;
import io.muster.node.time.RunClock;
import org.agrona.DirectBuffer;

import java.util.concurrent.TimeUnit;

import static io.muster.codecs.SeatReason.LEFT;
import static io.muster.codecs.SeatReason.REMOVED_BY_GAME;
import static io.muster.codecs.SeatReason.TRANSFERRED;

/**
 * Ends the seats of one instance, so that what was sent before arrives first. The master's SeatClosed takes another way
 * to the player than the outputs, and would overtake them. So the master learns of the end last.
 * <pre>
 *   the player leaves:  FlushSeat ─> last inputs ─> tick ─> leave ─> last outputs ─> SeatFlushed ─> VacateSeat
 *   the game decides:   releaseSeat or end ─> last outputs ─> acknowledgement ─> SeatReleased
 * </pre>
 * Meanwhile the game sees the seat as free, and the master as taken, so nobody else is offered the seat. Every wait has
 * a limit.
 */
final class SeatClosing
{
    /** The wait for the last inputs of a player that leaves. Its session node waits a second longer. */
    static final long INPUTS_WAIT_NS = TimeUnit.SECONDS.toNanos(2);
    /** The wait for a disconnected player that the game has released. The game may want the seat for another. */
    static final long ABSENT_WAIT_NS = TimeUnit.SECONDS.toNanos(3);
    /** The wait for a member of a group, after which the master may blame the player for a late hand-over. */
    static final long SILENT_NS = TimeUnit.SECONDS.toNanos(2);

    private final long instanceId;
    private final Seats seats;
    private final PlayerInputs inputs;
    private final InstanceHost host;
    /** False if no seat is leaving or closed, as for most packets. A seed may bring such seats. */
    private boolean mayHaveWork = true;

    SeatClosing(final long instanceId, final Seats seats, final PlayerInputs inputs, final InstanceHost host)
    {
        this.instanceId = instanceId;
        this.seats = seats;
        this.inputs = inputs;
        this.host = host;
    }

    /** Begins the departure of a player. The session node repeats the packet until it has the reply. */
    void onFlush(final Seat seat, final FlushSeatDecoder packet, final long nowNs)
    {
        final SeatEnd end = seat.end;
        end.flushNodeId = packet.nodeId();
        end.flushEventSeq = packet.eventSeq();
        if (seat.isPlaying() && end.leaveReason == null)
        {
            end.leaveReason = packet.reasonRaw() == LEFT.value() ? LEFT : SeatReason.USER_GONE;
            end.await(nowNs, RunClock.INSTANCE.stretch(INPUTS_WAIT_NS));
        }
        else if (end.reason == LEFT)
        {
            end.await(nowNs, host.limits().lingerNs() + RunClock.INSTANCE.stretch(INPUTS_WAIT_NS));
        }
        end.lastInputSeq = seat.isSpectator ? 0 : packet.inputSeq();
        mayHaveWork = true;
    }

    /** A player that has left is back. It repeats its request, unless its client has restarted and forgotten it. */
    void onNewAttachment(final Seat seat, final long nowNs)
    {
        if (seat.end.reason == LEFT)
        {
            seat.end.await(nowNs, RunClock.INSTANCE.stretch(INPUTS_WAIT_NS));
        }
    }

    /** Returns a seat whose player leaves and whose inputs the game has had, or null. Asks for missing inputs. */
    Seat nextToLeave(final long nowNs)
    {
        for (int i = 0; mayHaveWork && i < seats.places(); i++)
        {
            final Seat seat = seats.at(i);
            if (seat.end.leaveReason == null)
            {
                continue;
            }
            if (seat.queuedInputSeq < seat.end.lastInputSeq && !seat.end.isOverdue(nowNs))
            {
                inputs.requestMissing(seat, nowNs);
            }
            else if (seat.appliedInputSeq == seat.queuedInputSeq)
            {
                // LEFT promises that the game has got all inputs. After a dropped one the seat ends with its game.
                return seat;
            }
        }
        return null;
    }

    /** Closes a seat whose player has left the game. The master vacates the seat when it gets the player's request. */
    void closeLeft(final Seat seat, final long nowNs)
    {
        close(seat, LEFT, "", nowNs);
        seat.end.await(nowNs, host.limits().lingerNs() + RunClock.INSTANCE.stretch(INPUTS_WAIT_NS));
        seat.currentStates.freeze();
    }

    /** Closes a seat that the game has released, or whose player has too many unacknowledged outputs. */
    void closeReleased(final Seat seat, final String text, final long nowNs)
    {
        close(seat, seat.isOverrun ? SeatReason.OUTPUTS_OVERRUN : REMOVED_BY_GAME, text, nowNs);
        if (seat.isOverrun)
        {
            host.counters().seatsOverrun.increment();
            host.players().seatRefused(
                seat.nodeId, instanceId, seat.userId, seat.attachedEventSeq, RefusalCode.OUTPUTS_OVERRUN);
            release(seat, nowNs);
        }
        else
        {
            seat.currentStates.freeze();
        }
    }

    /** Closes a seat whose player the game has handed over. The transfer waits for its events, but not for states. */
    void closeTransferred(final Seat seat, final long transferId, final DirectBuffer state, final long nowNs)
    {
        close(seat, TRANSFERRED, "", nowNs);
        seat.end.transferId = transferId;
        seat.end.state = state;
        seat.currentStates.freeze();
        seat.flushAll(instanceId, nowNs, host);
    }

    /** Closes all seats of a game that is over. */
    void closeAll(final SeatReason reason, final String text, final long nowNs)
    {
        for (int i = 0; i < seats.places(); i++)
        {
            final Seat seat = seats.at(i);
            if (seat.end.leaveReason != null)
            {
                closeLeft(seat, nowNs);
            }
            else if (seat.isPlaying())
            {
                close(seat, reason, text, nowNs);
            }
        }
    }

    private void close(final Seat seat, final SeatReason reason, final String text, final long nowNs)
    {
        seat.end.leaveReason = null;
        seat.end.reason = reason;
        seat.end.text = text;
        seat.end.await(nowNs, host.limits().lingerNs());
        inputs.discard(seat.number);
        mayHaveWork = true;
    }

    boolean mayWait()
    {
        return mayHaveWork;
    }

    /** Gives each closed seat its whole time again. */
    void restartWaits(final long nowNs)
    {
        for (int i = 0; i < seats.places(); i++)
        {
            final SeatEnd end = seats.at(i).end;
            if (end.reason != null)
            {
                end.await(nowNs, end.waitNs);
            }
        }
    }

    /** Replies to the session nodes that wait, and reports the seats whose wait is over. */
    void poll(final long nowNs)
    {
        if (!mayHaveWork)
        {
            return;
        }
        mayHaveWork = false;
        for (int i = 0; i < seats.places(); i++)
        {
            final Seat seat = seats.at(i);
            final SeatEnd end = seat.end;
            if (end.reason != null && end.flushNodeId != 0 && seat.flushAll(instanceId, nowNs, host))
            {
                replyFlushed(seat);
            }
            if (isDone(seat, nowNs))
            {
                release(seat, nowNs);
            }
            else if (end.holdsUpGroup && nowNs - end.sinceNs >= SILENT_NS)
            {
                end.holdsUpGroup = false;
                host.master().handOverWaits(instanceId, seat);
            }
            mayHaveWork |= end.reason != null || end.leaveReason != null;
        }
    }

    /** True if no seat is waited for, and InstanceEnded with this reason tells the remaining players everything. */
    boolean areAllDone(final SeatReason reason, final long nowNs)
    {
        for (int i = 0; i < seats.places(); i++)
        {
            final Seat seat = seats.at(i);
            if (seat.isTaken() && !(isDone(seat, nowNs) && seat.end.reason == reason && seat.end.text.isEmpty()))
            {
                return false;
            }
        }
        return true;
    }

    private boolean isDone(final Seat seat, final long nowNs)
    {
        final SeatEnd end = seat.end;
        if (end.reason == null)
        {
            return false;
        }
        final boolean isAbsentTooLong =
            end.reason == REMOVED_BY_GAME && !seat.isAttached() && nowNs - end.sinceNs >= ABSENT_WAIT_NS;
        return end.isOverdue(nowNs) || isAbsentTooLong ||
            (end.reason == TRANSFERRED ? seat.outputs.isEmpty() : end.reason != LEFT && seat.isFullyAcked());
    }

    private void release(final Seat seat, final long nowNs)
    {
        if (seat.end.reason == TRANSFERRED)
        {
            host.master().seatHandedOver(instanceId, seat, seat.end.transferId, seat.end.state);
        }
        else
        {
            host.master().seatReleased(instanceId, seat.userId, seat.offeredEventSeq, seat.end.reason, seat.end.text);
        }

        free(seat, nowNs);
    }

    /** Sends what is unsent, and forgets the player. */
    void free(final Seat seat, final long nowNs)
    {
        if (!seat.isOverrun)
        {
            seat.flushAll(instanceId, nowNs, host);
        }
        if (seat.end.flushNodeId != 0)
        {
            replyFlushed(seat);
        }
        inputs.discard(seat.number);
        seats.vacate(seat);
    }

    private void replyFlushed(final Seat seat)
    {
        host.players().seatFlushed(seat.end.flushNodeId, instanceId, seat.userId, seat.end.flushEventSeq);
        seat.end.flushNodeId = 0;
    }
}
