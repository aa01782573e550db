package io.muster.master.engine.match;

import io.muster.codecs.Capability;
import io.muster.codecs.ReportResultDecoder;
import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.directory.GameOffer;
import io.muster.master.engine.directory.UserDirectory;
import io.muster.master.engine.index.GroupIndex;
import io.muster.master.engine.settings.FeatureLevel;
import io.muster.master.engine.slab.Slab;

import java.util.Arrays;

/**
 * The ranks of the last ReportResult. A player has the rank that the game gave to the player itself, or else that of
 * its seat. So all players that have had one seat share its rank, unless the game distinguishes them.
 */
final class ReportedRanks
{
    private static final int UNNAMED = -1;

    private final short[] bySeat = new short[RosterFields.NO_SEAT + 1];
    private final boolean[] isReleased = new boolean[1 << Byte.SIZE];
    private final long[] userIds = new long[ReportResultDecoder.PlayersDecoder.countMaxValue()];
    private final short[] userRanks = new short[userIds.length];
    private final UserDirectory users;
    private final FeatureLevel level;
    private int userCount;

    ReportedRanks(final Directories directories)
    {
        users = directories.users();
        level = directories.settings().level();
    }

    void read(final ReportResultDecoder command)
    {
        final ReportResultDecoder.SeatsDecoder seats = command.seats();
        for (int seat = 0; seat < GameOffer.SEATS_MAX; seat++)
        {
            bySeat[seat] = seats.hasNext() ? seats.next().rank() : 0;
        }
        final ReportResultDecoder.PlayersDecoder players = command.players();
        for (userCount = 0; players.hasNext(); userCount++)
        {
            userIds[userCount] = players.next().userId();
            userRanks[userCount] = players.rank();
        }
        Arrays.fill(isReleased, false);
        for (final ReportResultDecoder.ReleasedDecoder released = command.released(); released.hasNext();)
        {
            isReleased[released.next().seat()] = true;
        }
    }

    /** Returns the rank of a player of the roster, or 0 if the player is not rated. */
    int of(final Slab rosters, final int row)
    {
        final int seat = (int)rosters.get(row, RosterFields.SEAT);
        if (seat == RosterFields.NO_SEAT || level.hasRooms() && awaitsSeat(rosters, row))
        {
            return 0;
        }
        return of(rosters.get(row, RosterFields.USER), seat);
    }

    /** Returns the rank that the game gave to a user, or else to its seat. */
    int of(final long userId, final int seat)
    {
        final int rank = rankOfUser(userId);
        return rank == UNNAMED ? bySeat[seat] : rank;
    }

    /** Returns the number of users that the game has ranked by their ids. */
    int namedCount()
    {
        return userCount;
    }

    long namedUserId(final int index)
    {
        return userIds[index];
    }

    private boolean awaitsSeat(final Slab rosters, final int row)
    {
        if (rosters.get(row, RosterFields.HAS_LEFT) != 0)
        {
            return false;
        }
        final int user = users.byId(rosters.get(row, RosterFields.USER));
        return !users.isSeated(user) && !users.isAccepted(user);
    }

    /** True if a player has left or was released, and the game has ranked the player itself. */
    boolean hasOwnRank(final Slab rosters, final int row)
    {
        return hasLeft(rosters, row) && rankOfUser(rosters.get(row, RosterFields.USER)) != UNNAMED;
    }

    /**
     * True if a player has left a side that has played on, and has only the rank of its seat. A side is a team, or in a
     * match of one team the players with one rank. So a player that leaves after its own end keeps what it has reached.
     */
    boolean hasLeftSide(final Slab rosters, final GroupIndex byInstance, final int row)
    {
        if (!level.has(Capability.FAIR_RESULTS) || of(rosters, row) == 0 || !hasLeft(rosters, row) ||
            hasOwnRank(rosters, row))
        {
            return false;
        }

        boolean hasOtherTeams = false;
        boolean hasMate = false;
        boolean hasPeer = false;
        for (int other = byInstance.first(rosters.get(row, RosterFields.INSTANCE)); other != Slab.NONE;
            other = byInstance.next(other))
        {
            final boolean isOfTeam = rosters.get(other, RosterFields.TEAM) == rosters.get(row, RosterFields.TEAM);
            final boolean hasStayed = of(rosters, other) != 0 && !hasLeft(rosters, other);
            hasOtherTeams |= !isOfTeam;
            hasMate |= hasStayed && isOfTeam;
            hasPeer |= hasStayed && of(rosters, other) == of(rosters, row);
        }
        return hasOtherTeams ? hasMate : hasPeer;
    }

    private boolean hasLeft(final Slab rosters, final int row)
    {
        return rosters.get(row, RosterFields.HAS_LEFT) != 0 || isReleased[(int)rosters.get(row, RosterFields.SEAT)];
    }

    private int rankOfUser(final long userId)
    {
        for (int i = 0; i < userCount; i++)
        {
            if (userIds[i] == userId)
            {
                return userRanks[i];
            }
        }
        return UNNAMED;
    }
}
