package io.muster.master.engine.feature;

import io.muster.codecs.RefusalCode;
import io.muster.codecs.SeatReason;
import io.muster.master.engine.directory.Node;
import org.agrona.DirectBuffer;

/**
 * A part of the engine that is notified of changes to nodes, users and instances, which it does not own.
 * <p>
 * A notification is part of a command that is being applied. So a feature cannot refuse the change, must not fail, and
 * must not remove the node, user or instance itself. Users and instances are given by their slots. A decision, such as
 * the reply to a request, is an explicit call and no notification.
 */
public interface Feature
{
    /** Applies what is due at a tick of the log. The clock has advanced already. */
    default void tick()
    {
    }

    /** The feature level has risen. The tables and indexes of the new level exist already. */
    default void onLevelRaised(final int levelBefore)
    {
    }

    /** A node has registered, and was sent the other nodes and their drains. */
    default void onNodeRegistered(final Node node)
    {
    }

    /** A node is down. Its users are detached and its instances are closed already. */
    default void onNodeLost(final Node node)
    {
    }

    /** The drain of a node has begun or was cancelled, and the node was notified. */
    default void onDrainChanged(final Node node)
    {
    }

    /** A known user is about to be attached to a session node. The user may still be attached to another node. */
    default void onUserAttached(final int user, final Node session)
    {
    }

    /** A known user is attached, and its session node was notified. The messages of its mailbox follow. */
    default void onUserEntered(final int user)
    {
    }

    /** A visitor has logged in as a new user, and its session node was notified. No onUserEntered follows. */
    default void onVisitorLoggedIn(final int user)
    {
    }

    /** An account has logged in as a new user, and its session node was notified. No onUserEntered follows. */
    default void onAccountLoggedIn(final int user)
    {
    }

    /** A new login with a credential takes over the user of its account. {@link #onUserEntered} follows. */
    default void onAccountLoggedInAgain(final int user)
    {
    }

    /** An account is deleted, and has no user any more. The notification may be repeated. */
    default void onAccountDeleted(final long accountId)
    {
    }

    /** An account is banned and has no user any more, or is free of bans. The notification may be repeated. */
    default void onBanChanged(final long accountId, final boolean isBanned)
    {
    }

    /** A ban has begun or ended. Unlike {@link #onBanChanged}, this does not follow each login. */
    default void onBanSet(final long accountId, final boolean isBanned)
    {
    }

    /** True if this feature has records of an account that a ban affects. The call changes nothing. */
    default boolean needsBanOf(final long accountId)
    {
        return false;
    }

    /** True if this feature needs the blocks of an account also while it is offline. The call changes nothing. */
    default boolean needsBlocksOf(final long accountId)
    {
        return false;
    }

    /** A known user is attached and was sent its mailbox. Only now may it be sent new messages. */
    default void onUserResumed(final int user)
    {
    }

    /** The user of an account has got another name. */
    default void onUserRenamed(final int user)
    {
    }

    /** A user is about to be detached. The user keeps its seat for the grace time. */
    default void onUserDetached(final int user)
    {
    }

    /**
     * A user has been detached for {@code master.grace}, and stays only because its game keeps the seat for longer. For
     * other players the user is offline. It may return, and may be sent messages.
     */
    default void onUserLapsed(final int user)
    {
    }

    /** A user is about to be removed. The user has no seat and no mailbox any more, so send it nothing. */
    default void onUserRemoved(final int user)
    {
    }

    /**
     * The members of a party are about to be refused the seats that they wait for.
     *
     * @param userId the member that is the cause, or 0 if the instance is.
     */
    default void onPartyRefused(final long partyId, final long userId, final RefusalCode code)
    {
    }

    /** A player, but no spectator, does not get the seat that it waits for: it is declined, or the instance ends. */
    default void onSeatRefused(
        final int user, final int instance, final SeatReason reason, final RefusalCode code, final DirectBuffer text)
    {
    }

    /** An account has blocked another, or has logged in with that block. The blocked account may be offline. */
    default void onBlocked(final long accountId, final long blockedId)
    {
    }

    /** The user of an account has chosen another status: online, away or invisible. */
    default void onStatusChanged(final int user)
    {
    }

    /** An instance takes no more players because it is locked or over, or takes players again. */
    default void onAdmissionChanged(final int instance)
    {
    }

    /** The game of an instance has crashed, or has failed to start. The notification may be repeated. */
    default void onInstanceCrashed(final int instance)
    {
    }

    /** An instance is about to be removed. Its seats are free already. */
    default void onInstanceClosed(final int instance)
    {
    }
}
