package io.muster.session;

import io.muster.codecs.RefusalCode;
import io.muster.session.feature.Feature;
import io.muster.session.loan.SocketLoans;
import io.muster.session.player.Player;
import io.muster.session.player.PlayerPublisher;
import io.muster.session.player.PlayerState;
import io.muster.session.player.Seat;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.status.AtomicCounter;

import java.util.concurrent.TimeUnit;

/**
 * Decides which sockets are lent to the workers of this process. A lent socket is read at fixed times, which costs a
 * silent player reads and a request some waiting. So only a busy node lends, and only for seats with frequent inputs
 * and outputs. Owned by the session agent's thread; allocates nothing.
 */
final class LendingPolicy implements Feature
{
    private static final long RATE_WINDOW_NS = TimeUnit.MILLISECONDS.toNanos(500);
    /** A seat is busy if it has deliveries in three ticks and two inputs within this time. */
    private static final long BUSY_NS_MAX = TimeUnit.MILLISECONDS.toNanos(250);
    private static final int BUSY_TICKS = 3;

    private final NanoClock clock;
    private final PlayerPublisher publisher;
    private final SocketLoans<?> loans;
    private final AtomicCounter allInputs;
    private final int nodeId;
    private long windowStartNs;
    private long inputsAtStart;

    LendingPolicy(
        final NanoClock clock,
        final PlayerPublisher publisher,
        final SocketLoans<?> loans,
        final AtomicCounter allInputs,
        final int nodeId)
    {
        this.clock = clock;
        this.publisher = publisher;
        this.loans = loans;
        this.allInputs = allInputs;
        this.nodeId = nodeId;
        windowStartNs = clock.nanoTime();
    }

    /** Lends just after a tick, when nothing is on its way to or from the seat. */
    void onDelivery(final Player player, final long tick)
    {
        final Seat seat = player.seat;
        if (seat.frontNodeId != nodeId || tick == seat.lastTick || !loans.isLending())
        {
            return;
        }
        seat.lastTick = tick;
        if (seat.busyTicks == 0 || clock.nanoTime() - seat.firstTickNs > BUSY_NS_MAX)
        {
            seat.firstTickNs = clock.nanoTime();
            seat.busyTicks = 0;
            seat.busyInputs = 0;
        }
        if (++seat.busyTicks >= BUSY_TICKS && seat.busyInputs >= BUSY_TICKS - 1 && mayPlay(player))
        {
            seat.busyTicks = 0;
            publisher.lend(player);
        }
    }

    private static boolean mayPlay(final Player player)
    {
        return player.state() == PlayerState.LOGGED_IN && player.closeCode == RefusalCode.NONE &&
            player.seat.isAttached && player.seat.flush == Seat.Flush.NONE;
    }

    @Override
    public void sweep(final long nowNs)
    {
        if (nowNs - windowStartNs >= RATE_WINDOW_NS)
        {
            final long inputs = allInputs.get();
            loans.onInputRate((inputs - inputsAtStart) * TimeUnit.SECONDS.toNanos(1) / (nowNs - windowStartNs));
            windowStartNs = nowNs;
            inputsAtStart = inputs;
        }
    }
}
