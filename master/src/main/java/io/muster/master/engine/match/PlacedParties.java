package io.muster.master.engine.match;

import io.muster.master.engine.directory.GameOffer;
import io.muster.master.engine.directory.UserDirectory;

/**
 * Finds the parties of the master among the players of one match. A match node knows only lists of users, and names
 * each list by a key: its lowest user id. The object is reused.
 */
final class PlacedParties
{
    private final int[] users = new int[GameOffer.SEATS_MAX];
    private final long[] keys = new long[GameOffer.SEATS_MAX];
    private final long[] partyIds = new long[GameOffer.SEATS_MAX];
    private QueuedParties parties;
    private int count;
    private int members;

    void reset(final QueuedParties queued)
    {
        parties = queued;
        count = 0;
        members = 0;
    }

    /** Adds the next player of the match. */
    void add(final int user, final long key)
    {
        users[count] = user;
        keys[count] = key;
        partyIds[count] = parties.queuedPartyOf(user);
        members += partyIds[count++] == 0 ? 0 : 1;
    }

    /** True if two players of the match have one ticket. */
    boolean areTogether(final int player, final int other)
    {
        return player == other || keys[player] != 0 && keys[player] == keys[other];
    }

    /** Returns the number of players whose parties have tickets. */
    int members()
    {
        return members;
    }

    /** Returns the first user of a player's party if the match has that whole party, or {@link UserDirectory#NONE}. */
    int firstOfParty(final int player)
    {
        if (partyIds[player] == 0)
        {
            return UserDirectory.NONE;
        }

        int first = UserDirectory.NONE;
        int size = 0;
        for (int other = count - 1; other >= 0; other--)
        {
            if (partyIds[other] == partyIds[player] && keys[other] == keys[player])
            {
                first = users[other];
                size++;
            }
        }
        return size == parties.sizeOf(partyIds[player]) ? first : UserDirectory.NONE;
    }

    /** Returns a player's party for the game. The key of a list is negated if it equals the id of a party. */
    long partyId(final int player)
    {
        if (firstOfParty(player) != UserDirectory.NONE)
        {
            return partyIds[player];
        }
        return keys[player] != 0 && parties.sizeOf(keys[player]) != 0 ? -keys[player] : keys[player];
    }
}
