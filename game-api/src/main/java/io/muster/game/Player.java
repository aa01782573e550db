package io.muster.game;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.Objects;

/**
 * A player in an instance. Immutable and created for each join, so a game may store it.
 *
 * @param userId   identifies the user until it logs out, across reconnects; from 1.
 * @param name     chosen by the user: 1 to 32 bytes of UTF-8, unique among the users who are logged in.
 * @param partyId  the party with which the player joined; 0 for none.
 * @param team     the player's team, from 1; 0 for none.
 * @param joinData opaque bytes from the player's request to join, at most {@link #JOIN_BYTES_MAX}. The host does not
 *                 check them, so the game must validate them. After a transfer they are the state that was handed
 *                 over.
 * @param account  the permanent account with its balances and documents; {@link Account#NONE} for a visitor.
 * @param ticket   the attributes from the player's matchmaking ticket; {@link TicketAttributes#NONE} without a ticket.
 * @param guild    the guild and the rank with which the player joined; {@link Guild#NONE} without a guild.
 * @param arrival  tells if the join data is from the player, or from a game that has handed the player over.
 */
public record Player(
    long userId,
    String name,
    long partyId,
    int team,
    DirectBuffer joinData,
    Account account,
    TicketAttributes ticket,
    Guild guild,
    Arrival arrival)
{
    /** Maximum length of {@link #joinData}. */
    public static final int JOIN_BYTES_MAX = 256;

    /** Copies the join data. */
    public Player
    {
        joinData = BufferCopies.of(joinData, 0, joinData.capacity());
        Objects.requireNonNull(account, "account");
        Objects.requireNonNull(ticket, "ticket");
        Objects.requireNonNull(guild, "guild");
        Objects.requireNonNull(arrival, "arrival");
    }

    /** Creates a player without a ticket and a guild. */
    public Player(
        final long userId,
        final String name,
        final long partyId,
        final int team,
        final DirectBuffer joinData,
        final Account account)
    {
        this(userId, name, partyId, team, joinData, account, TicketAttributes.NONE, Guild.NONE, Arrival.JOINED);
    }

    /** Creates a visitor. */
    public Player(final long userId, final String name, final long partyId, final int team, final DirectBuffer joinData)
    {
        this(userId, name, partyId, team, joinData, Account.NONE);
    }

    /** Creates a visitor without party, team and join data. */
    public Player(final long userId, final String name)
    {
        this(userId, name, 0, 0, new UnsafeBuffer(new byte[0]));
    }

    /**
     * Returns a record as the state for {@link Game#handOver}, which the next game reads with {@link #joinData(Class)}.
     *
     * @param value may have the fields that a {@link Saved} record may have. Its JSON must fit {@link #JOIN_BYTES_MAX}.
     */
    public static DirectBuffer joinDataOf(final Record value)
    {
        return Account.RECORDS.bytesOf(value);
    }

    /**
     * Returns the join data as a record. A missing field has its default, and an unknown field is passed over, so the
     * data may be from another version. A player can send such JSON too: see {@link #arrival}.
     *
     * @return null if the data is empty, is no JSON of that record, or violates a {@code Range} or a {@code Max}.
     */
    public <T extends Record> T joinData(final Class<T> record)
    {
        return Account.RECORDS.read(joinData, record);
    }

    /** Returns the permanent id of the player's account; 0 for a visitor. */
    public long accountId()
    {
        return account.id();
    }

    /** True if the player has an account, and false for a visitor. */
    public boolean hasAccount()
    {
        return account.id() != 0;
    }

    /** Returns this player with another account. */
    public Player withAccount(final Account newAccount)
    {
        return new Player(userId, name, partyId, team, joinData, newAccount, ticket, guild, arrival);
    }

    /** Returns this player as a member of another party, as for a {@link Rehearsal}. */
    public Player withParty(final long newPartyId)
    {
        return new Player(userId, name, newPartyId, team, joinData, account, ticket, guild, arrival);
    }

    /** Returns this player with other ticket attributes. */
    public Player withTicket(final TicketAttributes newTicket)
    {
        return new Player(userId, name, partyId, team, joinData, account, newTicket, guild, arrival);
    }

    /** Returns this player with another guild. */
    public Player withGuild(final Guild newGuild)
    {
        return new Player(userId, name, partyId, team, joinData, account, ticket, newGuild, arrival);
    }

    /** Returns this player with another arrival. */
    public Player withArrival(final Arrival newArrival)
    {
        return new Player(userId, name, partyId, team, joinData, account, ticket, guild, newArrival);
    }
}
