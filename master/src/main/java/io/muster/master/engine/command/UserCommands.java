package io.muster.master.engine.command;

import io.muster.codecs.BooleanType;
import io.muster.codecs.Capability;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.SeatReason;
import io.muster.codecs.UserAckDecoder;
import io.muster.codecs.UserDetachDecoder;
import io.muster.codecs.UserEnterDecoder;
import io.muster.codecs.UserLeaveDecoder;
import io.muster.codecs.world.LoginIds;
import io.muster.master.engine.directory.ClientTypes;
import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.directory.Node;
import io.muster.master.engine.directory.PlayerName;
import io.muster.master.engine.directory.UserDirectory;
import io.muster.master.engine.directory.UserFields;
import io.muster.master.engine.event.CauseText;
import io.muster.master.engine.event.Events;
import io.muster.master.engine.event.MailboxEvents;
import io.muster.master.engine.event.UserEvents;
import io.muster.master.engine.feature.Features;
import io.muster.master.engine.log.LogClock;
import io.muster.master.engine.seat.SeatAssigner;
import io.muster.master.engine.settings.ClusterSettings;
import io.muster.master.engine.slab.Slab;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Handles users who log in, disconnect, reconnect and log out. */
public final class UserCommands
{
    /** Session nodes refuse a login with this number. */
    private static final long REVOKED_CLIENT_ID = 0;

    private final UserDirectory users;
    private final ClientTypes clientTypes;
    private final ClusterSettings settings;
    private final SeatAssigner seats;
    private final Kicks kicks;
    private final UserPlaces places;
    private final GraceTimes graceTimes;
    private final UserEvents userEvents;
    private final MailboxEvents mailboxes;
    private final LogClock clock;
    private final Features features;
    private final UnsafeBuffer name = new UnsafeBuffer(0, 0);

    public UserCommands(
        final Directories directories,
        final Events events,
        final SeatAssigner seats,
        final Kicks kicks,
        final Features features,
        final LogClock clock)
    {
        this.features = features;
        mailboxes = events.mailboxes();
        users = directories.users();
        clientTypes = directories.clientTypes();
        settings = directories.settings();
        this.seats = seats;
        this.kicks = kicks;
        places = new UserPlaces(directories);
        graceTimes = new GraceTimes(directories, events, seats, features, clock, this::remove);
        userEvents = events.users();
        this.clock = clock;
    }

    public void on(final Node from, final UserEnterDecoder command)
    {
        if (command.userId() == 0)
        {
            enterByName(from, command);
            return;
        }
        final int user = users.byId(command.userId());
        final RefusalCode refusal = refusalOfKey(user, from, command);
        if (refusal == RefusalCode.NONE)
        {
            beginLogin(user, command);
            enter(user, from, command.connectionId(), command.eventSeq());
        }
        else if (refusal != RefusalCode.USER_UNKNOWN ||
            !kicks.refuseResume(from, command.connectionId(), command.userId()))
        {
            userEvents.userRefused(from, command.connectionId(), refusal);
        }
    }

    /** Refuses a login that has waited in a region that was cut off. The player may be at another node by now. */
    public void refuseOutdated(final Node from, final UserEnterDecoder command)
    {
        userEvents.userRefused(from, command.connectionId(), RefusalCode.REGION_CUT);
    }

    /**
     * Refuses a key of another cluster, or of another user that had the same id before the data of the masters was
     * deleted or restored. Commands before version 3 have neither number.
     */
    private RefusalCode refusalOfKey(final int user, final Node from, final UserEnterDecoder command)
    {
        final long clusterId = command.clusterId();
        final boolean isEarlier = clusterId == UserEnterDecoder.clusterIdNullValue();
        if (!isEarlier && clusterId != settings.clusterId() && clusterId != 0)
        {
            return RefusalCode.KEY_FORGED;
        }
        if (user == UserDirectory.NONE)
        {
            return RefusalCode.USER_UNKNOWN;
        }
        if (isSuperseded(user, command) || hasMovedOn(user, from, command))
        {
            return RefusalCode.USER_MOVED;
        }
        return isEarlier || command.keyGeneration() == keyGeneration(user) ? RefusalCode.NONE : RefusalCode.KEY_FORGED;
    }

    /** True if a node that has lost its link missed the UserMoved. Its old connection must not take the user back. */
    private boolean hasMovedOn(final int user, final Node from, final UserEnterDecoder command)
    {
        return settings.level().has(Capability.ORDERED_LOGINS) &&
            command.isReattachmentRaw() == BooleanType.TRUE.value() &&
            !users.isDetached(user) && !users.isAttachedBy(user, from, command.connectionId());
    }

    /** True if a client returns by itself to an account whose user belongs to another login. */
    public boolean isSuperseded(final int user, final UserEnterDecoder command)
    {
        return hasLogins(user) && command.isReturnRaw() == BooleanType.TRUE.value() &&
            LoginIds.of(command.keyGeneration()) != LoginIds.of(keyGeneration(user));
    }

    /** Gives the user of an account to a client that does not just return. The keys of earlier logins end. */
    public void beginLogin(final int user, final UserEnterDecoder command)
    {
        if (hasLogins(user) && command.isReturnRaw() == BooleanType.FALSE.value())
        {
            clientTypes.forget(user);
            final long generation = keyGeneration(user);
            final long loginId =
                command.userId() == 0 ? LoginIds.of(command.keyGeneration()) : LoginIds.of(generation) + 1;
            users.table().slab().put(user, UserFields.KEY_GENERATION, LoginIds.with(generation, loginId));
            if (command.userId() == 0 && loginId != LoginIds.of(generation))
            {
                features.onAccountLoggedInAgain(user);
            }
        }
    }

    private boolean hasLogins(final int user)
    {
        return settings.level().has(Capability.ORDERED_LOGINS) && users.accountId(user) != 0;
    }

    private long keyGeneration(final int user)
    {
        return users.table().slab().get(user, UserFields.KEY_GENERATION);
    }

    private void enterByName(final Node from, final UserEnterDecoder command)
    {
        final long connectionId = command.connectionId();
        final long clientId = command.clientId();
        final boolean hasKey = command.nameKeyHigh() != UserEnterDecoder.nameKeyHighNullValue();
        final long keyHigh = hasKey ? command.nameKeyHigh() : 0;
        final long keyLow = hasKey ? command.nameKeyLow() : 0;
        final long receivedEventSeq = command.eventSeq();
        command.wrapName(name);
        final RefusalCode refusal = PlayerName.refusalOf(name);
        if (refusal != RefusalCode.NONE)
        {
            userEvents.userRefused(from, connectionId, refusal);
            return;
        }
        if (kicks.refuseVisitor(from, connectionId, clientId, name))
        {
            return;
        }

        final int userWithKey = users.byNameKey(keyHigh, keyLow);
        final int user = userWithKey == UserDirectory.NONE ? users.byName(name) : userWithKey;
        if (user != UserDirectory.NONE && (users.accountId(user) != 0 || users.clientId(user) != clientId))
        {
            userEvents.userRefused(from, connectionId, RefusalCode.NAME_TAKEN);
        }
        else if (user != UserDirectory.NONE)
        {
            users.setNameKey(user, keyHigh, keyLow);
            enter(user, from, connectionId, receivedEventSeq);
        }
        else if (places.refusalOf(from, command) != RefusalCode.NONE)
        {
            userEvents.userRefused(from, connectionId, places.refusalOf(from, command));
        }
        else
        {
            final int opened = open(clientId, name, hasKey ? command.keyGeneration() : 0);
            users.setNameKey(opened, keyHigh, keyLow);
            users.attach(opened, from, connectionId);
            userEvents.userEntered(opened, false);
            features.onVisitorLoggedIn(opened);
        }
    }

    /** Adds a user with a free name. The caller must attach it at once. */
    public int open(final long clientId, final DirectBuffer freeName, final long keyGeneration)
    {
        final int user = users.open(clientId, freeName, clock.nowMs());
        users.table().slab().put(user, UserFields.KEY_GENERATION, keyGeneration);
        return user;
    }

    /** Attaches a known user to a connection, and sends it the messages that it has missed. */
    public void enter(final int user, final Node from, final long connectionId, final long receivedEventSeq)
    {
        if (!users.isAttachedBy(user, from, connectionId))
        {
            userEvents.userMoved(user);
        }
        features.onUserAttached(user, from);
        users.attach(user, from, connectionId);
        userEvents.userEntered(user, true);
        features.onUserEntered(user);
        userEvents.resendSince(user, receivedEventSeq);
        features.onUserResumed(user);
    }

    public void on(final Node from, final UserDetachDecoder command)
    {
        final int user = users.byId(command.userId());
        if (user != UserDirectory.NONE && users.isAttachedBy(user, from, command.connectionId()))
        {
            detach(user);
        }
    }

    public void on(final Node from, final UserLeaveDecoder command)
    {
        final int user = users.byId(command.userId());
        if (user != UserDirectory.NONE && mayLeave(user, from, command))
        {
            if (seats.journeys().isArriving(user))
            {
                removeAfterArrival(user);
            }
            else
            {
                remove(user);
            }
            userEvents.userLeft(from, command.connectionId(), command.userId());
        }
    }

    /**
     * The game may have let all members of the journey join, and have charged them. So the journey goes on, and the
     * game sees this player leave.
     */
    private void removeAfterArrival(final int user)
    {
        if (!users.isDetached(user))
        {
            detach(user);
        }
        graceTimes.endSoon(user);
    }

    /** True if the user was not attached again since the player logged out. Its session node may be lost. */
    private boolean mayLeave(final int user, final Node from, final UserLeaveDecoder command)
    {
        return users.isAttachedBy(user, from, command.connectionId()) ||
            users.isDetached(user) && users.attachment(user) == command.attachment();
    }

    /** Handles the acknowledgement of messages in the user's mailbox. */
    public void on(final Node from, final UserAckDecoder command)
    {
        final int user = users.byId(command.userId());
        if (user != UserDirectory.NONE && users.nodeId(user) == from.nodeId())
        {
            mailboxes.onAck(user, command.eventSeq());
        }
    }

    /** True if there is a user with this id. */
    public boolean exists(final long userId)
    {
        return users.byId(userId) != UserDirectory.NONE;
    }

    /** Makes the keys of a user invalid, and closes its connection, which may belong to a thief of the key. */
    public void revokeKeys(final long userId, final boolean isClientIdRevoked)
    {
        final int user = users.byId(userId);
        raiseKeyGeneration(user);
        if (isClientIdRevoked)
        {
            users.table().slab().put(user, UserFields.CLIENT, REVOKED_CLIENT_ID);
        }
        if (!users.isDetached(user))
        {
            userEvents.userDisconnected(user, RefusalCode.KEY_EXPIRED);
            detach(user);
        }
    }

    /** Logs a user out. Its client does not log in again by itself. */
    public RefusalCode kick(final long userId, final long operationId)
    {
        final int user = users.byId(userId);
        if (user == UserDirectory.NONE)
        {
            return RefusalCode.USER_UNKNOWN;
        }
        if (settings.level().hasRooms())
        {
            kicks.add(user, operationId);
            remove(user);
        }
        else
        {
            logOut(user, RefusalCode.LOGGED_OUT);
        }
        return RefusalCode.NONE;
    }

    /** Returns the users that were kicked lately. */
    public Kicks kicks()
    {
        return kicks;
    }

    /** Removes a user, and closes its connection with a reason. */
    public void logOut(final int user, final RefusalCode code)
    {
        if (!users.isDetached(user) && users.isSeated(user) && settings.level().hasRooms())
        {
            userEvents.userRemoved(user, code, CauseText.NONE);
        }
        else if (!users.isDetached(user))
        {
            userEvents.userDisconnected(user, code);
        }
        remove(user);
    }

    /** Makes the keys of all users invalid. */
    public void revokeAllKeys()
    {
        final Slab slab = users.table().slab();
        for (int user = slab.next(0); user != Slab.NONE; user = slab.next(user + 1))
        {
            raiseKeyGeneration(user);
        }
    }

    private void raiseKeyGeneration(final int user)
    {
        final Slab slab = users.table().slab();
        slab.put(user, UserFields.KEY_GENERATION, slab.get(user, UserFields.KEY_GENERATION) + 1);
    }

    /** Detaches a user whose connection is lost. */
    public void detach(final int user)
    {
        features.onUserDetached(user);
        users.detach(user, clock.nowMs());
        graceTimes.onChanged(user);
    }

    /** Returns the waits for detached users. */
    public GraceTimes graceTimes()
    {
        return graceTimes;
    }

    /** Removes a user, which frees its seat and its name. */
    public void remove(final int user)
    {
        if (users.instanceId(user) != 0)
        {
            seats.giveUp(user, SeatReason.USER_GONE);
        }
        mailboxes.removeAll(user);
        features.onUserRemoved(user);
        users.remove(user);
    }
}
