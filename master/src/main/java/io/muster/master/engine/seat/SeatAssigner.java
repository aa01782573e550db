package io.muster.master.engine.seat;

import io.muster.codecs.RefusalCode;
import io.muster.codecs.SeatReason;
import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.directory.InstanceDirectory;
import io.muster.master.engine.directory.UserDirectory;
import io.muster.master.engine.event.Events;
import io.muster.master.engine.event.GameEvents;
import io.muster.master.engine.event.UserEvents;
import io.muster.master.engine.feature.Features;
import org.agrona.DirectBuffer;

import java.util.function.LongSupplier;

/**
 * Assigns and frees seats. Users and instances change together here, so that they always agree on who has which seat.
 * An instance without users is stopped.
 */
public final class SeatAssigner
{
    private final UserDirectory users;
    private final InstanceDirectory instances;
    private final UserEvents userEvents;
    private final GameEvents gameEvents;
    private final Features features;
    private final LongSupplier fences;

    /** @param fences returns the fence for the next seat of an account. */
    public SeatAssigner(
        final Directories directories, final Events events, final Features features, final LongSupplier fences)
    {
        this.fences = fences;
        users = directories.users();
        instances = directories.instances();
        userEvents = events.users();
        gameEvents = events.games();
        this.features = features;
    }

    /**
     * Reserves a seat for a user and offers it to the game.
     *
     * @param joinData of the player for the game, the whole buffer.
     * @param ticket   the TicketAttributes of a matched player, the whole buffer; or empty.
     * @param team     for the game, or 0.
     * @param partyId  for the game, or 0.
     */
    public void offer(
        final int user,
        final int instance,
        final DirectBuffer joinData,
        final DirectBuffer ticket,
        final short team,
        final long partyId)
    {
        users.seat(user, instances.id(instance), instances.takeSeat(instance));
        final long fence = users.accountId(user) == 0 ? 0 : fences.getAsLong();
        gameEvents.offerSeat(user, instance, joinData, ticket, team, partyId, fence);
    }

    /** Handles the game's acceptance. The user is notified once the instance is running. */
    public void accept(final int user, final int instance)
    {
        users.accept(user, instances.isRunning(instance));
        if (users.isSeated(user))
        {
            features.onSeated(user);
            userEvents.userSeated(user);
        }
    }

    /** Marks an instance as running and notifies the users whom the game has accepted. */
    public void run(final int instance)
    {
        instances.run(instance);
        int user = users.firstIn(instances.id(instance));
        while (user != UserDirectory.NONE)
        {
            if (users.isAccepted(user))
            {
                accept(user, instance);
            }
            user = users.nextIn(user);
        }
    }

    /** Frees the seat of a user who gives it up, and notifies the game. */
    public void giveUp(final int user, final SeatReason reason)
    {
        final int instance = instances.byId(users.instanceId(user));
        gameEvents.vacateSeat(user, instance, reason);
        free(user, instance);
    }

    /** Frees a seat that the game has withdrawn, and notifies the user. */
    public void revoke(final int user, final int instance, final SeatReason reason, final RefusalCode code)
    {
        notifyLost(user, instance, reason, code);
        free(user, instance);
    }

    private void free(final int user, final int instance)
    {
        leave(user, instance);
        if (instances.isEmpty(instance))
        {
            gameEvents.stopInstance(instance);
            remove(instance);
        }
    }

    private void leave(final int user, final int instance)
    {
        final int seat = users.seat(user);
        features.onUnseated(user, instance);
        users.unseat(user);
        instances.freeSeat(instance, seat);
    }

    /** Ends an instance, and notifies its game and its users. */
    public void stop(final int instance)
    {
        gameEvents.stopInstance(instance);
        close(instance, SeatReason.INSTANCE_ENDED, RefusalCode.INSTANCE_ENDED);
    }

    /** Closes an instance whose node is down. */
    public void closeLost(final int instance)
    {
        close(instance, SeatReason.GAME_NODE_LOST, RefusalCode.GAME_NODE_LOST);
    }

    /** Closes an instance. Seated users lose their seats for a reason, and pending requests are refused with a code. */
    public void close(final int instance, final SeatReason reason, final RefusalCode code)
    {
        int user = users.firstIn(instances.id(instance));
        while (user != UserDirectory.NONE)
        {
            final int next = users.nextIn(user);
            notifyLost(user, instance, reason, code);
            leave(user, instance);
            user = next;
        }
        remove(instance);
    }

    private void remove(final int instance)
    {
        features.onInstanceClosed(instance);
        instances.close(instance);
    }

    /** A seat that a feature has offered has no request that could be refused. That feature notifies the user. */
    private void notifyLost(final int user, final int instance, final SeatReason reason, final RefusalCode code)
    {
        if (users.isSeated(user))
        {
            userEvents.userLostSeat(user, users.instanceId(user), reason);
            return;
        }
        if (users.replies().seatRequestSeq(user) != 0)
        {
            userEvents.seatRefused(user, code);
        }
        features.onSeatRefused(user, instance, reason, code);
    }
}
