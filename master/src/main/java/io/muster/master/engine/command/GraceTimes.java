package io.muster.master.engine.command;

import io.muster.codecs.SeatReason;
import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.directory.InstanceDirectory;
import io.muster.master.engine.directory.UserDirectory;
import io.muster.master.engine.directory.UserFields;
import io.muster.master.engine.event.CauseText;
import io.muster.master.engine.event.Events;
import io.muster.master.engine.event.UserEvents;
import io.muster.master.engine.feature.Features;
import io.muster.master.engine.log.LogClock;
import io.muster.master.engine.seat.SeatAssigner;
import io.muster.master.engine.settings.ClusterSettings;

import java.util.function.IntConsumer;

/**
 * Ends the waits for detached users. A user lasts for {@code master.grace}, but its game may give the seat another
 * time. A shorter time frees only the seat. With a longer time the user <em>lapses</em> after {@code master.grace}: it
 * is offline, and is removed when it loses the seat or that time ends.
 */
public final class GraceTimes
{
    /** With more such users, a tick examines a part of them, and their times end a little late. */
    private static final int EXAMINED_MAX = 1_000;

    private final UserDirectory users;
    private final InstanceDirectory instances;
    private final ClusterSettings settings;
    private final SeatAssigner seats;
    private final UserEvents userEvents;
    private final Features features;
    private final LogClock clock;
    private final IntConsumer remove;
    private final IntConsumer examine = this::examine;

    GraceTimes(
        final Directories directories,
        final Events events,
        final SeatAssigner seats,
        final Features features,
        final LogClock clock,
        final IntConsumer remove)
    {
        users = directories.users();
        instances = directories.instances();
        settings = directories.settings();
        userEvents = events.users();
        this.seats = seats;
        this.features = features;
        this.clock = clock;
        this.remove = remove;
    }

    /** Follows a user that was detached, or has got a seat. */
    void onChanged(final int user)
    {
        if (users.isDetached(user) && seatGraceMsOf(user) != 0)
        {
            users.beginOwnGrace(user);
        }
    }

    /** Lets the time of a detached user end at the next tick, or at the first tick after its arrival. */
    void endSoon(final int user)
    {
        users.beginOwnGrace(user);
        users.table().slab().put(
            user, UserFields.DETACHED_MS, clock.nowMs() - Math.max(settings.inForce().graceMs(), seatGraceMsOf(user)));
    }

    void expire()
    {
        users.visitDetachedSince(clock.nowMs() - settings.inForce().graceMs(), remove);
        users.visitWithOwnGrace(EXAMINED_MAX, examine);
    }

    /** Removes all detached users at once. */
    public void endAll()
    {
        users.visitDetachedSince(Long.MAX_VALUE, remove);
        users.visitWithOwnGrace(Integer.MAX_VALUE, remove);
    }

    private void examine(final int user)
    {
        if (seats.journeys().isArriving(user))
        {
            return;
        }

        final long awayMs = clock.nowMs() - users.detachedMs(user);
        final long seatGraceMs = seatGraceMsOf(user);
        final boolean isLate = awayMs >= settings.inForce().graceMs();
        if (isLate && awayMs >= seatGraceMs)
        {
            remove.accept(user);
        }
        else if (isLate && !users.isLapsed(user))
        {
            users.lapse(user);
            features.onUserLapsed(user);
        }
        else if (seatGraceMs != 0 && awayMs >= seatGraceMs && users.isSeated(user))
        {
            final long instanceId = users.instanceId(user);
            seats.giveUp(user, SeatReason.USER_GONE);
            userEvents.userLostSeat(user, instanceId, SeatReason.USER_GONE, CauseText.NONE);
        }
    }

    /** Returns 0 unless the user is a player of a game with its own grace time. */
    private long seatGraceMsOf(final int user)
    {
        return users.instanceId(user) == 0 || users.isSpectator(user) ? 0 :
            instances.graceMs(instances.byId(users.instanceId(user)));
    }
}
