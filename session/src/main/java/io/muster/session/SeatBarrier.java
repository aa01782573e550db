package io.muster.session;

import io.muster.codecs.SeatReason;
import io.muster.node.time.RunClock;
import io.muster.session.backend.GameNodePublisher;
import io.muster.session.feature.Feature;
import io.muster.session.player.Player;
import io.muster.session.player.Seat;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.status.AtomicCounter;

import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Orders the closing of a seat after its last inputs and outputs. Owned by the session agent's thread; allocates
 * nothing.
 * <p>
 * Play travels between this node and the game node, while a closing travels through the master and could overtake it.
 * So Leave, Logout and the Closing of a deleted user wait here. FlushSeat follows the last input, and its reply
 * SeatFlushed follows the last output. The wait ends after three seconds, so that a stuck game holds no player.
 */
final class SeatBarrier implements Feature
{
    /** Longer than a game node waits for a missing input. */
    private static final long WAIT_MAX_NS = TimeUnit.SECONDS.toNanos(3);

    private final NanoClock clock;
    private final GameNodePublisher play;
    private final AtomicCounter timeouts;
    private final long retryNs;
    private final Consumer<Player> onPassed;

    /** @param onPassed called when a wait has ended. */
    SeatBarrier(
        final NanoClock clock,
        final GameNodePublisher play,
        final AtomicCounter timeouts,
        final long retryNs,
        final Consumer<Player> onPassed)
    {
        this.clock = clock;
        this.play = play;
        this.timeouts = timeouts;
        this.retryNs = retryNs;
        this.onPassed = onPassed;
    }

    /**
     * Returns true if the player has no seat, or if its seat may close now. Otherwise begins the wait, unless it has
     * begun already.
     *
     * @param inputSeq the last input that the player has sent; at most 0 if it has not named one.
     */
    boolean tryPass(final Player player, final long inputSeq)
    {
        final Seat seat = player.seat;
        if (!seat.isTaken())
        {
            return true;
        }

        if (seat.flush == Seat.Flush.NONE)
        {
            seat.flush = Seat.Flush.PENDING;
            seat.flushReason = player.state().isLoggedIn() ? SeatReason.LEFT : SeatReason.USER_GONE;
            seat.inputSeq = Math.max(seat.inputSeq, inputSeq);
            seat.flushDeadlineNs = clock.nanoTime() + RunClock.INSTANCE.stretch(WAIT_MAX_NS);
            flush(player);
        }

        return seat.flush == Seat.Flush.DONE;
    }

    /** Ends the wait, if there is one: the game node has replied, or the seat is gone. */
    void open(final Player player)
    {
        if (player.seat.flush == Seat.Flush.PENDING)
        {
            player.seat.flush = Seat.Flush.DONE;
            onPassed.accept(player);
        }
    }

    /** Repeats FlushSeat, or ends a wait that takes too long. */
    @Override
    public void sweep(final Player player, final long nowNs)
    {
        final Seat seat = player.seat;
        if (seat.flush != Seat.Flush.PENDING)
        {
            return;
        }

        if (nowNs - seat.flushDeadlineNs >= 0)
        {
            timeouts.increment();
            open(player);
        }
        else if (nowNs - seat.flushRetryNs >= 0)
        {
            flush(player);
        }
    }

    private void flush(final Player player)
    {
        player.seat.flushRetryNs = clock.nanoTime() + retryNs;
        play.flushSeat(player);
    }
}
