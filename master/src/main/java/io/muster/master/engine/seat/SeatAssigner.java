package io.muster.master.engine.seat;

import io.muster.codecs.ArrivalKind;
import io.muster.codecs.EngineMark;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.SeatReason;
import io.muster.codecs.seat.Causes;
import io.muster.codecs.seat.RoomLimits;
import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.directory.InstanceDirectory;
import io.muster.master.engine.directory.NodeDirectory;
import io.muster.master.engine.directory.RoomDirectory;
import io.muster.master.engine.directory.UserDirectory;
import io.muster.master.engine.directory.VersionDirectory;
import io.muster.master.engine.event.CauseText;
import io.muster.master.engine.event.Events;
import io.muster.master.engine.event.GameEvents;
import io.muster.master.engine.event.OfferTerms;
import io.muster.master.engine.event.UserEvents;
import io.muster.master.engine.feature.Feature;
import io.muster.master.engine.feature.Features;
import io.muster.master.engine.log.LogClock;
import io.muster.master.engine.operation.OperationDirectory;
import io.muster.master.engine.settings.FeatureLevel;
import io.muster.master.engine.slab.Slab;
import org.agrona.DirectBuffer;
import org.agrona.collections.IntArrayList;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.function.LongSupplier;

/**
 * Assigns and frees seats. Users and instances change together here, so that they always agree on who has which seat.
 * An instance without users is stopped, unless it is the layer of an area.
 * <p>
 * A game with users ends in two steps, so that no closed seat overtakes its last outputs. First the game is over, and
 * the instance takes nobody. Then the game node releases each seat when its player has acknowledged the outputs. If the
 * game node does not end a game in time, the master closes all seats itself.
 * <p>
 * The game decides on each player alone. So the users of a {@link SeatGroups group} get their seats only after the game
 * has accepted all of them. If one of them loses its offer, the others are removed from the game too. The same holds
 * for the members of a {@link JourneyKeeper journey}.
 */
public final class SeatAssigner implements Feature
{
    /** The time that a game node has to answer EndInstance, by the log's clock. */
    public static final long END_TIMEOUT_MS = 3_000;

    /** The ticket of a user that no match has placed, and empty join data. */
    public static final DirectBuffer NO_BYTES = new UnsafeBuffer(new byte[0]);

    private final NodeDirectory nodes;
    private final UserDirectory users;
    private final InstanceDirectory instances;
    private final RoomDirectory rooms;
    private final VersionDirectory versions;
    private final OperationDirectory operations;
    private final FeatureLevel level;
    private final LogClock clock;
    private final UserEvents userEvents;
    private final GameEvents gameEvents;
    private final Features features;
    private final LongSupplier fences;
    private final SeatGroups groups;
    private SeatKeeper keeper;
    private JourneyKeeper journeys;

    /** @param fences returns the fence for the next seat of an account. */
    public SeatAssigner(
        final Directories directories,
        final OperationDirectory operations,
        final Events events,
        final Features features,
        final LogClock clock,
        final LongSupplier fences)
    {
        this.operations = operations;
        this.clock = clock;
        rooms = directories.rooms();
        versions = directories.versions();
        level = directories.settings().level();
        this.fences = fences;
        nodes = directories.nodes();
        users = directories.users();
        instances = directories.instances();
        userEvents = events.users();
        gameEvents = events.games();
        this.features = features;
        groups = new SeatGroups(directories);
    }

    /** Sets the parts that keep seats and empty instances. They are created later, since they use this class. */
    public void serve(final SeatKeeper newKeeper, final JourneyKeeper newJourneys)
    {
        keeper = newKeeper;
        journeys = newJourneys;
    }

    /** Returns the part that takes groups from their areas to other instances. */
    public JourneyKeeper journeys()
    {
        return journeys;
    }

    /** True if a user in a transfer returns, or has no seat to which it could return. */
    public boolean hasLastOffer(final int user)
    {
        return keeper.hasLastOffer(user);
    }

    /** Returns the users that wait for their seats together. */
    public SeatGroups groups()
    {
        return groups;
    }

    @Override
    public void onLevelRaised(final int levelBefore)
    {
        if (levelBefore < FeatureLevel.ROOMS)
        {
            instances.openRooms();
        }
    }

    /** Closes the instances whose games did not end in time. */
    @Override
    public void tick()
    {
        int instance = rooms.firstOverdue(clock.nowMs());
        while (instance != InstanceDirectory.NONE)
        {
            gameEvents.stopInstance(instance);
            closeEnded(instance, rooms.endReason(instance));
            instance = rooms.firstOverdue(clock.nowMs());
        }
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
        tagOffer(user);
        gameEvents.offerSeat(
            user, joinData, ticket, team, partyId, fenceFor(user), ArrivalKind.JOINED, OfferTerms.NONE);
    }

    /** Offers the game a user that has been given its seat in the directory. */
    public void offerTaken(
        final int user,
        final DirectBuffer joinData,
        final DirectBuffer ticket,
        final short team,
        final long partyId,
        final ArrivalKind arrival,
        final OfferTerms terms)
    {
        tagOffer(user);
        gameEvents.offerSeat(user, joinData, ticket, team, partyId, fenceFor(user), arrival, terms);
    }

    /** Puts a user on a seat that is reserved for it. The game gets the offer later. */
    public void hold(final int user, final long instanceId, final int seat)
    {
        users.seat(user, instanceId, seat);
        tagOffer(user);
    }

    /**
     * Frees the seat that a journey has reserved in its target, whether the user is there or not. The caller notifies
     * the user, and calls {@link #endIfEmpty} after the last member.
     *
     * @param isOffered true if the game may still have the offer.
     */
    public void release(final int user, final int target, final int seat, final boolean isOffered)
    {
        if (isOffered)
        {
            gameEvents.vacateSeat(user, target, SeatReason.LEFT);
        }

        if (users.instanceId(user) == instances.id(target))
        {
            leave(user, target);
        }
        else
        {
            instances.freeSeat(target, seat);
        }
    }

    /**
     * Ends the target of a failed journey if nobody else plays there. The instance is removed at a tick, since the
     * caller may be in a loop over instances.
     */
    public void endIfEmpty(final int target)
    {
        if (!instances.isEmpty(target) || keeper.keepsEmpty(target) || rooms.isOver(target))
        {
            return;
        }

        if (rooms.spectators(target) > 0 && instances.isRunning(target))
        {
            end(target, SeatReason.ABANDONED, 0);
        }
        else
        {
            rooms.setEnding(target, SeatReason.ABANDONED, 0, clock.nowMs());
            features.onAdmissionChanged(target);
        }
    }

    private long fenceFor(final int user)
    {
        return users.accountId(user) == 0 ? 0 : fences.getAsLong();
    }

    /** Takes a user out of its instance for a transfer, and notifies the user. Its seat stays taken. */
    public void handOver(final int user, final int instance)
    {
        userEvents.userLostSeat(user, instances.id(instance), SeatReason.TRANSFERRED, CauseText.NONE);
        features.onUnseated(user, instance);
        users.unseat(user);
    }

    /** Frees a seat that has no user, in a layer or a running instance. The instance is not removed during the call. */
    public void freeKept(final int instance, final int seat)
    {
        final boolean wasFull = instances.isFull(instance);
        instances.freeSeat(instance, seat);
        if (wasFull)
        {
            features.onAdmissionChanged(instance);
        }

        if (instances.isEmpty(instance) && !keeper.keepsEmpty(instance))
        {
            end(instance, SeatReason.ABANDONED, 0);
        }
    }

    /** Offers a user to the game as a spectator, which takes no seat and gets no fence. */
    void offerSpectator(final int user, final int instance, final DirectBuffer joinData)
    {
        users.seat(user, instances.id(instance), RoomLimits.SPECTATOR_SEAT);
        rooms.addSpectators(instance, 1);
        tagOffer(user);
        gameEvents.offerSeat(user, joinData, NO_BYTES, (short)0, 0, 0, ArrivalKind.JOINED, OfferTerms.NONE);
    }

    private void tagOffer(final int user)
    {
        if (level.hasRooms())
        {
            users.tagOffer(user);
        }
    }

    /** Handles the game's acceptance. The user is notified once the instance is running. */
    public void accept(final int user, final int instance)
    {
        if (journeys.isHeld(user))
        {
            return;
        }

        final IntArrayList group = groups.contains(user) ? groups.membersWith(user) : journeys.arrivingWith(user);
        users.accept(user, instances.isRunning(instance) && group == null);
        if (users.isSeated(user))
        {
            grant(user);
            features.onSeatGranted(user);
        }
        else if (instances.isRunning(instance))
        {
            grantIfAllAccepted(group);
        }
    }

    private void grantIfAllAccepted(final IntArrayList members)
    {
        for (int i = 0; i < members.size(); i++)
        {
            if (!users.isAccepted(members.getInt(i)))
            {
                return;
            }
        }
        for (int i = 0; i < members.size(); i++)
        {
            groups.remove(members.getInt(i));
            users.accept(members.getInt(i), true);
            grant(members.getInt(i));
        }
        for (int i = 0; i < members.size(); i++)
        {
            features.onSeatGranted(members.getInt(i));
        }
    }

    private void grant(final int user)
    {
        features.onSeated(user);
        userEvents.userSeated(user);
    }

    /** Marks an instance as running and notifies the users whom the game has accepted. */
    public void run(final int instance)
    {
        instances.run(instance);
        int user = users.firstIn(instances.id(instance));
        while (user != UserDirectory.NONE)
        {
            if (users.isAccepted(user) && users.isPending(user))
            {
                accept(user, instance);
            }
            user = users.nextIn(user);
        }
        journeys.onRunning(instance);
    }

    /** Frees the seat of a user who gives it up, and notifies the game. */
    public void giveUp(final int user, final SeatReason reason)
    {
        if (journeys.onLosing(user, reason, RefusalCode.PARTY_CHANGED, CauseText.NONE))
        {
            return;
        }

        final int instance = instances.byId(users.instanceId(user));
        refuseCompanions(user, instance, reason, RefusalCode.PARTY_CHANGED, CauseText.NONE);
        gameEvents.vacateSeat(user, instance, reason);
        free(user, instance);
        keeper.onSeatLost(user, 0, null);
    }

    /** Frees a seat that the game has withdrawn, and notifies the user. @param text from the game, or empty. */
    public void revoke(
        final int user, final int instance, final SeatReason reason, final RefusalCode code, final DirectBuffer text)
    {
        if (keeper.repeatsOffer(user, code))
        {
            return;
        }

        final DirectBuffer cause = text.capacity() > 0 ? text : operatorText(instance, reason);
        if (journeys.onLosing(user, reason, code, cause))
        {
            return;
        }

        refuseCompanions(user, instance, reason, code, cause);
        notifyLost(user, instance, reason, code, cause);
        final long instanceId = instances.id(instance);
        free(user, instance);
        keeper.onSeatLost(user, instanceId, reason);
    }

    /** Handles an instance that has another node, which may lack the latest offers. */
    public void onTakenOver(final int instance)
    {
        journeys.onTakenOver(instance);
        keeper.onTakenOver(instance);
        withdrawOffers(instance);
    }

    /** Withdraws the offers whose reply may never come. That closes an instance without other users. */
    public void withdrawOffers(final int instance)
    {
        final long instanceId = instances.id(instance);
        for (int user = firstPendingIn(instanceId); user != UserDirectory.NONE; user = firstPendingIn(instanceId))
        {
            gameEvents.vacateSeat(user, instance, SeatReason.LEFT);
            revoke(user, instance, SeatReason.GAME_NODE_LOST, RefusalCode.INSTANCE_UNAVAILABLE, CauseText.NONE);
        }
    }

    /** True if a user waits for a seat in an instance. */
    public boolean hasOffers(final int instance)
    {
        return firstPendingIn(instances.id(instance)) != UserDirectory.NONE;
    }

    private int firstPendingIn(final long instanceId)
    {
        int user = users.firstIn(instanceId);
        while (user != UserDirectory.NONE && (!users.isPending(user) || keeper.hasLastOffer(user)))
        {
            user = users.nextIn(user);
        }
        return user;
    }

    /** Withdraws the offers of the other users of a user's group, if there is one. */
    private void refuseCompanions(
        final int user, final int instance, final SeatReason reason, final RefusalCode code, final DirectBuffer text)
    {
        if (!groups.contains(user))
        {
            return;
        }

        features.onPartyRefused(groups.partyId(user), users.id(user), code);
        final IntArrayList members = groups.membersWith(user);
        for (int i = 0; i < members.size(); i++)
        {
            final int companion = members.getInt(i);
            if (companion != user)
            {
                gameEvents.vacateSeat(companion, instance, SeatReason.LEFT);
                notifyLost(companion, instance, reason, code, text);
                leave(companion, instance);
            }
        }
    }

    /** An engine server learns of its last leaver after the master, and its result may be under way. */
    private boolean mayReportLater(final int instance)
    {
        final int game = instances.versions().gameOf(instance);
        return game != Slab.NONE && (versions.ofGame(game, VersionDirectory.EDITION) & EngineMark.BIT) != 0;
    }

    private void free(final int user, final int instance)
    {
        leave(user, instance);
        if (!instances.isEmpty(instance) || keeper.keepsEmpty(instance))
        {
            return;
        }

        if (rooms.spectators(instance) == 0 && !mayReportLater(instance))
        {
            gameEvents.stopInstance(instance);
            remove(instance, SeatReason.ABANDONED);
        }
        else
        {
            end(instance, SeatReason.ABANDONED, 0);
        }
    }

    private void leave(final int user, final int instance)
    {
        final int seat = users.seat(user);
        final boolean isSpectator = users.isSpectator(user);
        if (!isSpectator)
        {
            features.onUnseated(user, instance);
        }
        groups.remove(user);
        users.unseat(user);
        if (isSpectator)
        {
            rooms.addSpectators(instance, -1);
        }
        else
        {
            instances.freeSeat(instance, seat);
        }
    }

    /**
     * Ends the game of an instance, unless the game is over already.
     *
     * @param operationId whose reason is the text for the players, or 0.
     */
    public void end(final int instance, final SeatReason reason, final long operationId)
    {
        if (!level.hasRooms())
        {
            gameEvents.stopInstance(instance);
            closeEnded(instance, SeatReason.INSTANCE_ENDED);
        }
        else if (!rooms.isOver(instance))
        {
            rooms.setEnding(instance, reason, operationId, clock.nowMs() + END_TIMEOUT_MS);
            if (instances.isRunning(instance))
            {
                gameEvents.endInstance(instance, reason, operatorText(instance, reason));
                features.onAdmissionChanged(instance);
            }
            else
            {
                gameEvents.stopInstance(instance);
                closeEnded(instance, reason);
            }
        }
    }

    /** Ends a game at the deadline of a drain. The reason of a drain is a note for operators, so players get none. */
    public void endDrained(final int instance)
    {
        end(instance, SeatReason.NODE_DRAINED, 0);
    }

    /** Marks a game that has ended. Its seats stay until the game node releases them. */
    public void setOver(final int instance, final SeatReason reason)
    {
        rooms.setOver(instance, reason);
        features.onAdmissionChanged(instance);
    }

    /** Closes an instance whose game has ended. */
    public void closeEnded(final int instance, final SeatReason reason)
    {
        close(instance, reason, Causes.codeOf(reason));
    }

    /** Closes an instance whose node is down. Even if its game was over, the remaining seats may lack outputs. */
    public void closeLost(final int instance)
    {
        closeEnded(instance, SeatReason.GAME_NODE_LOST);
    }

    /** Closes an instance. Seated users lose their seats for a reason, and pending requests are refused with a code. */
    public void close(final int instance, final SeatReason reason, final RefusalCode code)
    {
        journeys.onClosing(instance, code, operatorText(instance, reason));
        int user = users.firstIn(instances.id(instance));
        while (user != UserDirectory.NONE)
        {
            final int next = users.nextIn(user);
            if (groups.isFirst(user))
            {
                features.onPartyRefused(groups.partyId(user), 0, code);
            }
            notifyLost(user, instance, reason, code, operatorText(instance, reason));
            leave(user, instance);
            keeper.onSeatLost(user, instances.id(instance), reason);
            user = next;
        }
        remove(instance, reason);
    }

    private DirectBuffer operatorText(final int instance, final SeatReason reason)
    {
        return reason == rooms.endReason(instance) ? operations.reasonOf(rooms.endedBy(instance)) : CauseText.NONE;
    }

    private void remove(final int instance, final SeatReason reason)
    {
        if (instances.isRunning(instance))
        {
            operations.games().onClosed(
                nodes.byId(instances.nodeId(instance)), rooms.isOver(instance) ? rooms.endReason(instance) : reason);
        }
        features.onInstanceClosed(instance);
        instances.close(instance);
    }

    /** A seat that a feature has offered has no request that could be refused. That feature notifies the user. */
    private void notifyLost(
        final int user, final int instance, final SeatReason reason, final RefusalCode code, final DirectBuffer text)
    {
        if (users.isSeated(user))
        {
            userEvents.userLostSeat(user, users.instanceId(user), reason, text);
            return;
        }
        if (users.replies().seatRequestSeq(user) != 0)
        {
            userEvents.seatRefused(user, code, text);
        }
        if (!users.isSpectator(user))
        {
            features.onSeatRefused(user, instance, reason, code, text);
        }
    }
}
