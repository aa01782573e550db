package io.muster.failover.simulation.model;

import io.muster.codecs.BooleanType;
import io.muster.codecs.EndInstanceEncoder;
import io.muster.codecs.NodeKind;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.SeatReason;
import io.muster.codecs.StopInstanceEncoder;
import io.muster.codecs.UserEnterDecoder;
import io.muster.codecs.UserEnteredEncoder;
import io.muster.codecs.UserLeftEncoder;
import io.muster.codecs.UserMovedEncoder;
import io.muster.codecs.UserRefusedEncoder;
import io.muster.codecs.UserUnseatedEncoder;
import io.muster.codecs.VacateSeatEncoder;
import io.muster.codecs.seat.Causes;
import io.muster.codecs.world.LoginIds;
import io.muster.failover.simulation.event.EventFields;

import java.util.HashMap;
import java.util.Map;

/** Logins, disconnects, logouts and seats of users in the model, and the events that these cause. */
final class ModelUsers
{
    private final Map<Long, ModelUser> removedByPlayerKey = new HashMap<>();
    private final MasterModel model;

    ModelUsers(final MasterModel model)
    {
        this.model = model;
    }

    /** Attaches the user of a key or of an account. @param user null if the key names none. */
    void enterProven(final ModelNode from, final ModelUser user, final UserEnterDecoder command)
    {
        final long connection = command.connectionId();
        if (user == null)
        {
            refuse(from, connection, RefusalCode.USER_UNKNOWN);
            return;
        }
        final boolean hasLogins = user.accountId != 0;
        final boolean hasKey = command.userId() != 0;
        final long loginId = LoginIds.of(command.keyGeneration());
        final boolean hasMovedOn = hasKey && command.isReattachment() == BooleanType.TRUE && user.session != null &&
            (user.session != from || user.connectionId != connection);
        if (hasMovedOn ||
            hasLogins && command.isReturn() == BooleanType.TRUE && loginId != LoginIds.of(user.keyGeneration))
        {
            refuse(from, connection, RefusalCode.USER_MOVED);
            return;
        }
        if (hasKey && user.keyGeneration != command.keyGeneration())
        {
            refuse(from, connection, RefusalCode.KEY_FORGED);
            return;
        }
        if (hasLogins && command.isReturn() == BooleanType.FALSE)
        {
            user.keyGeneration = LoginIds.with(user.keyGeneration, hasKey ? loginId + 1 : loginId);
        }
        if (!hasKey)
        {
            user.keyEpoch = command.keyEpoch();
        }
        attach(user, from, connection, true);
        sendMissed(user, command.eventSeq());
    }

    /** Returns true if this created a user. */
    boolean enterNamed(
        final ModelNode from,
        final long connection,
        final long client,
        final long receivedSeq,
        final int places,
        final String name)
    {
        final ModelUser existing = model.usersByName.get(name);
        if (name.isEmpty())
        {
            refuse(from, connection, RefusalCode.NAME_EMPTY);
        }
        else if (existing != null && (existing.accountId != 0 || existing.clientId != client))
        {
            refuse(from, connection, RefusalCode.NAME_TAKEN);
        }
        else if (existing != null)
        {
            attach(existing, from, connection, true);
            sendMissed(existing, receivedSeq);
        }
        else if (!refuseWithoutPlace(from, connection, places))
        {
            final ModelUser user = new ModelUser(model.nextUserId++, client, name, model);
            model.users.put(user.id, user);
            model.usersByName.put(name, user);
            attach(user, from, connection, false);
            return true;
        }
        return false;
    }

    /** Returns true if there is no place for a new user. Detached users keep their places. */
    boolean refuseWithoutPlace(final ModelNode from, final long connection, final long places)
    {
        final long others = model.nodes.values().stream()
            .filter((node) -> node != from && node.kind == NodeKind.SESSION && node.isUp && !node.isDraining())
            .mapToLong((node) -> node.capacity).sum();
        final boolean isAtLimit = model.users.size() == model.settings.usersMax();
        final boolean isFull = isAtLimit || places > 0 &&
            (from.load() >= places || model.users.size() >= places + places * others / Math.max(1, from.capacity));
        if (isFull)
        {
            refuse(from, connection, isAtLimit ? RefusalCode.USERS_FULL : RefusalCode.CONNECTIONS_FULL);
        }
        return isFull;
    }

    /** Gives a new user the rates that the player's last user has used. */
    void inheritRates(final ModelUser user, final long playerKey)
    {
        user.playerKey = playerKey;
        final ModelUser last = removedByPlayerKey.remove(playerKey);
        if (last != null)
        {
            user.createsUntilMs = last.createsUntilMs;
            user.guessesUntilMs = last.guessesUntilMs;
        }
    }

    void revokeKeys(final ModelUser user)
    {
        user.keyGeneration++;
        if (user.session != null)
        {
            refuse(user.session, user.connectionId, RefusalCode.KEY_EXPIRED);
            detach(user);
        }
    }

    void kick(final ModelUser user, final RefusalCode code)
    {
        if (user.session != null && user.isSeated())
        {
            sendLeft(user.session, user, user.connectionId, 0);
        }
        else if (user.session != null)
        {
            refuse(user.session, user.connectionId, code);
        }
        remove(user);
    }

    void refuse(final ModelNode from, final long connection, final RefusalCode code)
    {
        refuse(from, connection, code, 0);
    }

    void refuse(final ModelNode from, final long connection, final RefusalCode code, final int textBytes)
    {
        model.events.send(from, EventFields.of(UserRefusedEncoder.TEMPLATE_ID, connection, code.value()),
            MasterModel.dataBytes(textBytes));
    }

    private void attach(
        final ModelUser user, final ModelNode from, final long connection, final boolean isResumed)
    {
        if (user.session != from || user.connectionId != connection)
        {
            send(user, EventFields.of(UserMovedEncoder.TEMPLATE_ID, user.connectionId, user.id));
        }
        if (user.session != from)
        {
            removeFromNode(user);
            from.carried.add(user);
        }
        user.movedBy = 0;
        user.session = from;
        user.connectionId = connection;
        user.attachment++;
        model.touched.add(user);
        final ModelInstance instance = user.isSeated() ? user.instance : null;
        send(user, EventFields.of(UserEnteredEncoder.TEMPLATE_ID, connection, user.id, user.requestSeq, user.eventSeq,
            instance == null ? 0 : instance.id, instance == null ? 0 : instance.node.id, user.attachment,
            instance == null ? 0 : instance.type,
            instance == null ? 0 : user.seat, instance == null ? 0 : instance.seats.length, isResumed ? 1 : 0));
    }

    private void removeFromNode(final ModelUser user)
    {
        model.detached.remove(user);
        if (user.session != null)
        {
            user.session.carried.remove(user);
        }
    }

    private void sendMissed(final ModelUser user, final long receivedSeq)
    {
        user.mailbox.acknowledge(receivedSeq);
        user.mailbox.sendMissed();
    }

    void send(final ModelUser user, final EventFields event)
    {
        if (user.session != null)
        {
            model.events.send(user.session, event);
        }
    }

    ModelUser attachedBy(final ModelNode from, final long userId, final long connection)
    {
        final ModelUser user = model.users.get(userId);
        return user != null && user.session == from && user.connectionId == connection ? user : null;
    }

    /** The master fails the journey of a user before it detaches or removes the user. */
    private void catchUpIfFollowed()
    {
        if (model.followed != null)
        {
            model.foreign.catchUp();
        }
    }

    void detach(final ModelUser user)
    {
        catchUpIfFollowed();
        user.movedBy = user.session.drainId;
        user.session.carried.remove(user);
        user.session = null;
        user.connectionId = 0;
        user.detachedMs = model.nowMs;
        model.detached.add(user);
        model.touched.add(user);
    }

    void logOut(final ModelNode from, final ModelUser user, final long connection)
    {
        if (model.followed != null && model.followed.awaitsArrival(user))
        {
            if (user.session != null)
            {
                detach(user);
            }
            user.detachedMs = model.nowMs - Math.max(model.settings.graceMs(), model.followed.seatGraceMsOf(user));
        }
        else
        {
            remove(user);
        }
        sendLeft(from, user, connection, 0);
    }

    void sendLeft(final ModelNode session, final ModelUser user, final long connection, final int textBytes)
    {
        model.events.send(session, EventFields.of(UserLeftEncoder.TEMPLATE_ID, connection, user.id),
            MasterModel.dataBytes(textBytes));
    }

    void remove(final ModelUser user)
    {
        catchUpIfFollowed();
        if (user.instance != null && model.followed == null)
        {
            vacate(user, SeatReason.USER_GONE);
        }
        removeFromNode(user);
        model.users.remove(user.id);
        model.usersByName.remove(user.name);
        if (user.playerKey != 0)
        {
            removedByPlayerKey.put(user.playerKey, user);
        }
        model.touched.add(user);
    }

    void vacate(final ModelUser user, final SeatReason reason)
    {
        sendVacate(user, reason);
        free(user);
        model.transfers.onSeatLost(user, 0, null);
    }

    void sendVacate(final ModelUser user, final SeatReason reason)
    {
        final ModelInstance instance = user.instance;
        model.events.sendRequired(
            instance.node, EventFields.of(VacateSeatEncoder.TEMPLATE_ID, instance.id, user.id, reason.value()));
    }

    /** Takes a seat from a user on behalf of its game. */
    void revoke(final ModelUser user, final SeatReason reason, final RefusalCode code, final int gameTextBytes)
    {
        closeSeat(user, reason, code, gameTextBytes);
        final long instanceId = user.instance.id;
        free(user);
        model.transfers.onSeatLost(user, instanceId, reason);
    }

    /** Withdraws the offers of an instance whose game node may never reply. */
    void withdrawOffers(final ModelInstance instance)
    {
        for (final ModelUser user : instance.users.toArray(new ModelUser[0]))
        {
            if (user.isPending() && !model.transfers.hasLastOffer(user))
            {
                sendVacate(user, SeatReason.LEFT);
                revoke(user, SeatReason.GAME_NODE_LOST, RefusalCode.INSTANCE_UNAVAILABLE, 0);
            }
        }
    }

    void free(final ModelUser user)
    {
        final ModelInstance instance = user.instance;
        unseat(user);
        if (instance.seatsTaken() > 0 || model.transfers.keepsEmpty(instance))
        {
            return;
        }

        if (instance.users.isEmpty())
        {
            model.events.sendRequired(instance.node, EventFields.of(StopInstanceEncoder.TEMPLATE_ID, instance.id));
            remove(instance);
        }
        else
        {
            end(instance, SeatReason.ABANDONED, 0);
        }
    }

    /** Asks the game to end, or stops a starting instance. */
    void end(final ModelInstance instance, final SeatReason reason, final int textBytes)
    {
        if (instance.endReason != null || model.followed != null)
        {
            return;
        }
        instance.endReason = reason;
        instance.endTextBytes = textBytes;
        if (instance.isRunning)
        {
            model.endingSinceMs.put(instance, model.nowMs);
            model.events.sendRequired(instance.node,
                EventFields.of(EndInstanceEncoder.TEMPLATE_ID, instance.id, reason.value()),
                MasterModel.dataBytes(textBytes));
        }
        else
        {
            stop(instance);
        }
    }

    /** Closes an instance that has its reason, without waiting for its game. */
    void stop(final ModelInstance instance)
    {
        model.events.sendRequired(instance.node, EventFields.of(StopInstanceEncoder.TEMPLATE_ID, instance.id));
        close(instance, instance.endReason, Causes.codeOf(instance.endReason));
    }

    private void unseat(final ModelUser user)
    {
        if (!user.isSpectator())
        {
            user.instance.seats[user.seat] = null;
        }
        user.instance.users.remove(user);
        user.instance = null;
        user.isAccepted = false;
        model.touched.add(user);
    }

    private void remove(final ModelInstance instance)
    {
        model.instances.remove(instance.id);
        model.endingSinceMs.remove(instance);
        model.transfers.onClosed(instance);
        instance.node.instances.remove(instance.id);
    }

    void close(final ModelInstance instance, final SeatReason reason, final RefusalCode code)
    {
        for (final ModelUser user : instance.users.toArray(new ModelUser[0]))
        {
            closeSeat(user, reason, code, 0);
            unseat(user);
            model.transfers.onSeatLost(user, instance.id, reason);
        }
        remove(instance);
    }

    /** @param gameTextBytes length of the game's text. Without one, the operator's text goes with its reason. */
    void closeSeat(final ModelUser user, final SeatReason reason, final RefusalCode code, final int gameTextBytes)
    {
        final int textBytes =
            gameTextBytes == 0 && reason == user.instance.endReason ? user.instance.endTextBytes : gameTextBytes;
        if (!user.isSeated())
        {
            refuseSeat(user, code, textBytes);
            return;
        }
        sendClosed(user, user.instance.id, reason, textBytes);
    }

    void sendClosed(final ModelUser user, final long instanceId, final SeatReason reason, final int textBytes)
    {
        sendUnseated(user, instanceId, reason);
        user.mailbox.closed(0, instanceId, reason, textBytes);
    }

    void sendTransferLost(final ModelUser user, final long instanceId, final SeatReason reason)
    {
        sendUnseated(user, instanceId, reason);
        user.mailbox.transferLost(instanceId, reason);
    }

    private void sendUnseated(final ModelUser user, final long instanceId, final SeatReason reason)
    {
        send(user, EventFields.of(UserUnseatedEncoder.TEMPLATE_ID, user.id, 0, user.mailbox.nextEventSeq(),
            instanceId, reason.value()));
        model.touched.add(user);
    }

    /** Refuses the request that waits for a game node. A seat of a match has no request. */
    void refuseSeat(final ModelUser user, final RefusalCode code, final int textBytes)
    {
        if (user.seatRequestSeq != 0)
        {
            user.mailbox.refused(user.seatRequestSeq, code, textBytes);
        }
        user.seatRequestSeq = 0;
        model.touched.add(user);
    }

    /** Refuses the latest request. */
    void refuse(final ModelUser user, final RefusalCode code)
    {
        user.mailbox.refused(user.requestSeq, code, 0);
        model.touched.add(user);
    }
}
