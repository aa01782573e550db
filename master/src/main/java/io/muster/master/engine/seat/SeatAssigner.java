package io.muster.master.engine.seat;

import io.muster.codecs.PlaceMatchDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.SeatReason;
import io.muster.master.engine.directory.InstanceDirectory;
import io.muster.master.engine.directory.UserDirectory;
import io.muster.master.engine.event.GameEvents;
import io.muster.master.engine.event.UserEvents;
import io.muster.master.engine.queue.Matchmaking;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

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
    private final Matchmaking matchmaking;
    private final UnsafeBuffer noJoinData = new UnsafeBuffer(new byte[0]);

    public SeatAssigner(
        final UserDirectory users,
        final InstanceDirectory instances,
        final UserEvents userEvents,
        final GameEvents gameEvents,
        final Matchmaking matchmaking)
    {
        this.users = users;
        this.instances = instances;
        this.userEvents = userEvents;
        this.gameEvents = gameEvents;
        this.matchmaking = matchmaking;
    }

    /**
     * Reserves a seat for a user and offers it to the game.
     *
     * @param joinData of the player for the game, the whole buffer.
     */
    public void offer(final int user, final int instance, final DirectBuffer joinData)
    {
        users.seat(user, instances.id(instance), instances.takeSeat(instance));
        gameEvents.offerSeat(user, instance, joinData, (short)0, 0);
    }

    void offerToMatched(final int user, final int instance, final PlaceMatchDecoder.PlayersDecoder player)
    {
        final int seat = instances.takeSeat(instance);
        users.seat(user, instances.id(instance), seat);
        gameEvents.offerSeat(user, instance, noJoinData, player.team(), player.partyId());
        matchmaking.matches.addPlayer(user, player);
    }

    /** Handles the game's acceptance. The user is notified once the instance is running. */
    public void accept(final int user, final int instance)
    {
        users.accept(user, instances.isRunning(instance));
        if (users.isSeated(user))
        {
            matchmaking.tickets.onSeated(user);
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
        if (matchmaking.tickets.isBeingPlaced(user))
        {
            onMatchedDeclined(user, instances.id(instance), code);
        }
        notifyLost(user, reason, code);
        free(user, instance);
    }

    /** A running game may just be too far on. A player that a new game declines would spoil every further match. */
    private void onMatchedDeclined(final int user, final long instanceId, final RefusalCode code)
    {
        if (matchmaking.matches.wasOpen(instanceId))
        {
            matchmaking.matches.endBackfill(instanceId);
        }
        else
        {
            matchmaking.tickets.end(user, 0, code);
        }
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
        if (instances.matchId(instance) != 0)
        {
            matchmaking.matches.onLeave(user);
        }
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
            notifyLost(user, reason, code);
            leave(user, instance);
            user = next;
        }
        remove(instance);
    }

    private void remove(final int instance)
    {
        if (instances.matchId(instance) != 0)
        {
            matchmaking.matches.close(instances.id(instance));
        }
        instances.close(instance);
    }

    private void notifyLost(final int user, final SeatReason reason, final RefusalCode code)
    {
        if (users.isSeated(user))
        {
            userEvents.userLostSeat(user, users.instanceId(user), reason);
        }
        else if (matchmaking.tickets.isBeingPlaced(user))
        {
            matchmaking.tickets.onReturned(user);
        }
        else
        {
            userEvents.seatRefused(user, code);
        }
    }
}
