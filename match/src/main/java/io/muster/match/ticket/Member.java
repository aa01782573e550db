package io.muster.match.ticket;

import io.muster.codecs.match.BlockedIds;

import java.util.Arrays;

/**
 * One player in one queue.
 * <p>
 * {@link #values} has a slot for each attribute: a number, the hash of a string, or NaN for no value. The slot of a
 * list has the index of its length, which its elements follow. A map is a list of keys and numbers in turn.
 */
public final class Member
{
    private static final double[] NO_VALUES = {};
    private static final byte[] NO_ATTRIBUTES = {};

    public long userId;
    /** The id of its account, or else the rating key of its name; 0 if it has neither. It outlives the user id. */
    public long ownerId;
    /** The last event that the player had received when it created the ticket. */
    public long eventSeq;
    public long createdMs;
    /** The lower bits of the time of the last offer. */
    public int offeredMs;
    public int sessionNodeId;
    /** The team of a player of a running instance. */
    public short team;
    /** The wait that was announced to it, in tenths of a second, or -1. */
    public short expectedWait;
    public boolean isGuest;
    public boolean isProvisional;
    public boolean hasAccepted;
    public double[] values = NO_VALUES;
    /** Its message {@code TicketAttributes} for the game, in the first {@link #attributeBytes} bytes. */
    public byte[] attributes = NO_ATTRIBUTES;
    public short attributeBytes;
    /** Its ticket, or null while its party is not complete. */
    public Ticket ticket;
    /** The next player of the same ticket. */
    public Member next;
    /** The index of the list of blocked players in the values, or 0. */
    public short blocked;
    /** The accounts that it has blocked in the store, in ascending order. A change replaces the array. */
    public long[] blockedAccounts = BlockedIds.NONE;

    /** Sets the ids of the player. The account id is not positive for a visitor. */
    public void identify(final long newUserId, final long accountId, final long ratingKey)
    {
        userId = newUserId;
        ownerId = accountId > 0 ? accountId : ratingKey;
    }

    /** Takes the fields of another player that rules and explanations read. */
    public Member copy(final Member source)
    {
        userId = source.userId;
        ownerId = source.ownerId;
        createdMs = source.createdMs;
        team = source.team;
        blocked = source.blocked;
        blockedAccounts = source.blockedAccounts;
        expectedWait = source.expectedWait;
        values = values.length < source.values.length ? new double[source.values.length] : values;
        System.arraycopy(source.values, 0, values, 0, source.values.length);
        return this;
    }

    /** True if both are one player, which may have logged in anew under the same name or account. */
    public boolean isSamePlayer(final Member other)
    {
        return userId == other.userId || ownerId != 0 && ownerId == other.ownerId;
    }

    /** Returns the index of the first element of a list or a map. */
    public int from(final int slot)
    {
        return (int)values[slot] + 1;
    }

    /** Returns the index after the last element of a list or a map. */
    public int to(final int slot)
    {
        return Double.isNaN(values[slot]) ? 0 : from(slot) + (int)values[from(slot) - 1];
    }

    /** Returns the number of a key in a map, or NaN. */
    public double lookUp(final int slot, final double key)
    {
        for (int i = from(slot), to = to(slot); i < to; i += 2)
        {
            if (values[i] == key)
            {
                return values[i + 1];
            }
        }
        return Double.NaN;
    }

    /** Removes the numbers of all other keys from a map. */
    public void keepOnly(final int slot, final double key)
    {
        for (int i = from(slot); i < to(slot); i += 2)
        {
            values[i + 1] = values[i] == key ? values[i + 1] : Double.NaN;
        }
    }

    /** True if this player has blocked another. */
    public boolean blocks(final Member other)
    {
        for (int i = blocked + 1; blocked != 0 && i <= blocked + values[blocked]; i++)
        {
            if (values[i] == other.values[AttributeReader.PLAYER_ID_SLOT])
            {
                return true;
            }
        }
        return Arrays.binarySearch(blockedAccounts, other.ownerId) >= 0;
    }
}
