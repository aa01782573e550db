package io.muster.match.rule;

import io.muster.match.expression.Limit;
import io.muster.match.expression.Team;
import io.muster.match.ticket.Lineup;

import java.util.List;
import java.util.stream.IntStream;

/**
 * The teams of a match and the limits of its size.
 *
 * @param ticketsMin 2 if a party may not be a match on its own.
 */
public record MatchShape(List<Team> teams, Limit playersMin, Limit playersMax, int multipleOf, int ticketsMin,
    int partyMax)
{
    /** The most players of a match: the most seats of an instance. */
    public static final int PLAYERS_MAX = 200;

    /** Returns the seats of all teams at their largest. */
    public int capacity()
    {
        return teams.stream().mapToInt(Team::capacity).sum();
    }

    /** Returns the size of the smallest match that the teams and the limits of the size allow. */
    public int playersMin(final int stage)
    {
        final int ofTeams = IntStream.range(0, teams.size()).map((team) -> sizeMin(team, stage)).sum();
        final int players = Math.max(Math.max(ofTeams, ticketsMin), (int)playersMin.at(stage));
        return (players + multipleOf - 1) / multipleOf * multipleOf;
    }

    public int playersMax(final int stage)
    {
        int sum = 0;
        for (int team = 0; team < teams.size(); team++)
        {
            sum += sizeMax(team, stage);
        }
        return (int)Math.min(sum, playersMax.at(stage));
    }

    public int sizeMin(final int team, final int stage)
    {
        return (int)teams.get(team).playersMin().at(stage);
    }

    public int sizeMax(final int team, final int stage)
    {
        return (int)teams.get(team).playersMax().at(stage);
    }

    /** Returns the number of players that a lineup needs at least. A running instance takes even one. */
    public int missing(final Lineup lineup, final int stage)
    {
        if (lineup.isBackfill())
        {
            return lineup.count() == 1 ? 1 : 0;
        }
        int missing = 0;
        for (int team = 0; team < teams.size(); team++)
        {
            missing += Math.max(0, sizeMin(team, stage) - lineup.size(team));
        }
        return Math.max(Math.max(missing, ticketsMin - lineup.count()), (int)playersMin.at(stage) - lineup.players());
    }

    /** True if a lineup has the sizes of a match. */
    public boolean fits(final Lineup lineup, final int stage)
    {
        for (int team = 0; team < teams.size(); team++)
        {
            if (lineup.size(team) > sizeMax(team, stage))
            {
                return false;
            }
        }
        return missing(lineup, stage) == 0 && lineup.players() <= playersMax.at(stage) &&
            (multipleOf == 1 || lineup.players() % multipleOf == 0);
    }
}
