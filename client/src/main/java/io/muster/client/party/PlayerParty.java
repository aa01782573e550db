package io.muster.client.party;

import io.muster.client.room.PartyRooms;
import io.muster.client.ticket.TicketListener;
import io.muster.codecs.match.PlayerAttributes;

import java.util.List;
import java.util.Optional;

/**
 * The party of a player, which has at most one. A party lasts across lost connections, restarts of the client and
 * failures of servers.
 * <p>
 * Each method that returns a {@code long} is a request. It returns the number of the request, or 0 if eight have no
 * reply yet or the player is not logged in. {@link PartyListener#onApplied} follows, or {@code onRequestRefused} of the
 * player's listener.
 */
public interface PlayerParty
{
    /** Sets the listener. Call it before the login, since a party of an earlier run arrives right after the login. */
    void listen(PartyListener listener);

    /** Returns the latest state of the player's party. */
    Optional<Party> current();

    /** Returns the open invitations of the player, oldest first. */
    List<PartyInvitation> invitations();

    /** Creates a party with the default options. */
    default long create()
    {
        return create(PartyOptions.DEFAULT);
    }

    /** Creates a party with this player as its leader. */
    long create(PartyOptions options);

    /** Invites a user for a minute, as the leader. A user that is offline or invisible is {@code USER_UNKNOWN}. */
    long invite(long userId);

    /** Invites the user of an account, such as a friend; see {@link #invite}. */
    long inviteAccount(long accountId);

    /** Invites the user with exactly this name; see {@link #invite}. */
    long inviteByName(String name);

    /** Withdraws an invitation, as the leader. */
    long withdraw(long userId);

    /** Accepts an invitation. A member of another party must leave that party first. */
    long accept(long partyId);

    /** Declines an invitation. */
    long decline(long partyId);

    /** Joins an open party. @param code as the user has typed it; case, blanks and hyphens do not matter. */
    long joinByCode(String code);

    /** Leaves the party. If the leader leaves, the oldest member that is connected becomes the leader. */
    long leave();

    /** Removes a member, as the leader. An open party gets a new code. */
    long kick(long userId);

    /** Makes another member the leader, as the leader. */
    long promote(long userId);

    /** Sets this player's ready flag. A change of the members, and a seat of any member, clear all flags. */
    long setReady(boolean isReady);

    /** Gives the party a new code or removes its code, as the leader. */
    long setOpen(boolean isOpen);

    /**
     * Replaces the data that all members see, as the leader.
     *
     * @throws IllegalArgumentException if there are more than 256 bytes.
     */
    long share(byte[] bytes);

    /** Returns the requests with which the leader takes the whole party into a room. */
    PartyRooms rooms();

    /**
     * Sets this player's attributes and listener for later tickets of its party. Without this call the player has no
     * attributes. The player answers a proposed match with {@code player.tickets().answer}.
     *
     * @throws IllegalArgumentException if the attributes are too many or too long.
     */
    void prepareTicket(PlayerAttributes attributes, TicketListener listener);

    /**
     * Enters queues with the whole party, as the leader. This cancels the tickets that members have on their own. Each
     * member then gets a seat, or {@link TicketListener#onEnded}.
     *
     * @throws IllegalArgumentException unless there are 1 to 4 names of up to 12 characters.
     */
    long submitTicket(String... queues);

    /** Cancels the ticket of the party, as any member. A match that came first still seats the party. */
    long cancelTicket();
}
