package io.muster.session.overload;

import org.agrona.concurrent.status.AtomicCounter;

import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;

import static io.muster.codecs.frame.MusterFrames.FRAMES;

/**
 * Limits the seats of a node's players to what the machine carries, as TCP limits its window. The limit doubles each
 * second until a loop is half full. An overload cuts the limit, which then rises slowly until nobody has waited for a
 * while. Owned by the session agent's thread.
 */
public final class SeatAdmission
{
    /** A request that has waited so long is refused. */
    public static final long WAIT_MAX_NS = TimeUnit.SECONDS.toNanos(3);

    private static final Set<String> SEAT_REQUESTS =
        Set.of("Create", "Join", "CreateRoom", "JoinRoom", "JoinRoomByFilter", "Travel");
    /** Fewer seats are not the cause of a delay, so waiting would not help. */
    private static final int LIMIT_MIN = 200;
    private static final long STEP_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long CAREFUL_NS = TimeUnit.SECONDS.toNanos(10);
    /** The factors of the limit for each step. */
    private static final double FAST_RISE = 1.072;
    private static final double SLOW_RISE = 1.008;
    private static final double RISE_AFTER_CUT = 1.003;
    private static final double CUT = 0.85;

    private final Overload overload;
    private final IntSupplier users;
    private final IntSupplier seats;
    private final AtomicCounter waits;
    private double limit = 2 * LIMIT_MIN;
    private long stepNs;
    private long waitedNs;
    private boolean isCareful;
    private int counted;
    /** The requests of this step and of the step before it, whose seats may not be counted yet. */
    private int admitted;
    private int admittedBefore;

    /**
     * @param seats counts the players with seats. It is called ten times a second at most.
     * @param waits counts the attempts that were not admitted.
     */
    public SeatAdmission(
        final Overload overload, final IntSupplier users, final IntSupplier seats, final AtomicCounter waits)
    {
        this.overload = overload;
        this.users = users;
        this.seats = seats;
        this.waits = waits;
    }

    /** True for the requests by which a player asks for a seat. */
    public static boolean asksForSeat(final int templateId)
    {
        return SEAT_REQUESTS.contains(FRAMES.nameOf(templateId));
    }

    /** Returns false if the request or ticket must wait. */
    public boolean tryAdmit(final long nowNs)
    {
        if (!overload.isWatched() || users.getAsInt() <= LIMIT_MIN)
        {
            return true;
        }
        if (nowNs - stepNs >= STEP_NS || nowNs - stepNs < 0)
        {
            step(nowNs);
        }
        if (counted + admitted + admittedBefore >= limit)
        {
            waits.incrementOrdered();
            waitedNs = nowNs;
            return false;
        }
        admitted++;
        return true;
    }

    private void step(final long nowNs)
    {
        counted = seats.getAsInt();
        admittedBefore = nowNs - stepNs < 2 * STEP_NS ? admitted : 0;
        admitted = 0;
        final long calmNs = overload.sinceNs(nowNs);
        isCareful = calmNs < CAREFUL_NS || isCareful && nowNs - waitedNs < CAREFUL_NS;
        if (calmNs < Math.min(CAREFUL_NS, nowNs - stepNs))
        {
            limit = Math.max(LIMIT_MIN, Math.min(limit, CUT * counted));
        }
        else if (isCareful || overload.sinceHalfFullNs(nowNs) < WAIT_MAX_NS)
        {
            limit = Math.min(limit * (calmNs < CAREFUL_NS ? RISE_AFTER_CUT : SLOW_RISE), counted + LIMIT_MIN);
        }
        else
        {
            limit = Math.min(Math.max(limit * FAST_RISE, counted + LIMIT_MIN), 2.0 * (counted + LIMIT_MIN));
        }
        stepNs = nowNs;
    }
}
