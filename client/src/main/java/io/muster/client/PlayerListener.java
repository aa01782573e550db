package io.muster.client;

import io.muster.client.account.PlayerAccount;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.SeatReason;

import java.util.Set;

/**
 * Receives the events of a player. Called in {@link Client#poll} only, one call at a time. Each method may call the
 * player. A code of a newer server that this SDK does not know is {@link RefusalCode#NULL_VAL}; show the sentence
 * instead. {@link Client#poll} throws the exception of a method after it has handled all received messages.
 */
public interface PlayerListener
{
    /**
     * The player is logged in and connected, after a login or a resume.
     *
     * @param resumed true if the user existed before.
     */
    default void onWelcome(final Player player, final boolean resumed)
    {
    }

    /** The connection is lost. The player reconnects by itself, and {@link #onWelcome} follows. */
    default void onDisconnected(final Player player, final RefusalCode code, final String sentence)
    {
    }

    /** A session node has refused an attempt to connect with {@code CONNECTIONS_FULL}. The player keeps trying. */
    default void onServerFull(final Player player)
    {
    }

    /**
     * The user could not be resumed and was replaced by a new one with the same name. Its seat, requests and inputs are
     * lost. {@link #onWelcome} follows.
     *
     * @param code the reason: {@code KEY_EXPIRED}, {@code KEY_FORGED} or {@code USER_UNKNOWN}.
     */
    default void onUserReplaced(final Player player, final RefusalCode code, final String sentence)
    {
    }

    /**
     * The player is logged out ({@code LOGGED_OUT}), kicked ({@code KICKED}), refused, or connected elsewhere ({@code
     * USER_MOVED}), and does not log in again by itself. For an account, {@link PlayerAccount#refusal} has the reason
     * and the end of a ban.
     */
    default void onClosed(final Player player, final Refusal cause)
    {
    }

    /**
     * The player has a seat in a running instance: {@link Player#instanceId}, {@link Player#seat}, {@link
     * Player#seatsMax}. A spectator gets this call too.
     *
     * @param requestSeq the create or join to which this is the reply; 0 for the seat of a match, and for a seat from
     *                   before a restart of the application.
     */
    default void onSeatGranted(final Player player, final long requestSeq)
    {
    }

    /**
     * The player has lost or given up its seat. What the game has sent before has arrived.
     *
     * @param requestSeq the leave to which this is the reply, or 0.
     * @param instanceId the instance of the seat.
     * @param text       from the game or the operator, or empty.
     */
    default void onSeatClosed(
        final Player player, final long requestSeq, final long instanceId, final SeatReason reason, final String text)
    {
    }

    /**
     * The player does not get a seat that a game, a service, a match or its party has asked for. It keeps its seat, or
     * returns to it with {@link #onSeatGranted}.
     *
     * @param userId the member that is the cause, or 0.
     */
    default void onTravelFailed(final Player player, final Refusal cause, final long userId)
    {
    }

    /** A create, join or leave was refused; nothing was changed. */
    default void onRequestRefused(final Player player, final long requestSeq, final Refusal cause)
    {
    }

    /** A describe was refused. */
    default void onQueryRefused(
        final Player player, final long queryId, final RefusalCode code, final String sentence)
    {
    }

    /** An input or an unknown frame was refused. Inputs are sent again while the player has its seat. */
    default void onFrameRefused(final Player player, final Refusal cause)
    {
    }

    /** The result of {@link Player#describe}. */
    default void onDescribed(final Player player, final long queryId, final UserDescription user)
    {
    }

    /**
     * The outages that concern the player have changed. The player keeps its seat and its inputs meanwhile.
     *
     * @param outages all present outages; empty when everything has resumed.
     */
    default void onOutages(final Player player, final Set<Outage> outages)
    {
    }

    /** The game node accepts inputs. Called again whenever the game node requests missing inputs. */
    default void onAttached(final Player player)
    {
    }

    /**
     * The game has set a new value for a key, which replaces the previous one. A key is from 0 to 63, or to 254 in a
     * typed game. Values in between may be skipped. States have sequence numbers of their own.
     */
    default void onState(final Player player, final int key, final Output state)
    {
    }

    /**
     * Mailbox messages were lost, because there were too many while the player was disconnected. Replies to requests
     * may be missing. {@link Player#instanceId} is up to date again.
     */
    default void onResync(final Player player)
    {
    }

    /** The game has sent an output. Outputs arrive once and in order. */
    default void onOutput(final Player player, final Output output)
    {
    }
}
