package io.muster.match.rule;

import io.muster.match.expression.Team;
import io.muster.match.ticket.Lineup;

import java.util.List;

/**
 * The rule type {@code similarParties}: every team has a party of at least half its size, or none has. It does not
 * apply to backfill.
 */
public record SimilarParties(List<Team> teams) implements Condition
{
    @Override
    public boolean test(final Lineup lineup, final int stage, final boolean isComplete)
    {
        return !isComplete || lineup.isBackfill() || teamsWithLargeParty(lineup, stage) % teams.size() == 0;
    }

    private int teamsWithLargeParty(final Lineup lineup, final int stage)
    {
        int count = 0;
        for (int team = 0; team < teams.size(); team++)
        {
            int largest = 0;
            for (int i = 0; i < lineup.size(team); i++)
            {
                largest = Math.max(largest, lineup.member(team, i).ticket.players);
            }
            count += largest > 1 && 2 * largest >= teams.get(team).playersMax().at(stage) ? 1 : 0;
        }
        return count;
    }

    @Override
    public String describe(final Lineup lineup, final int stage)
    {
        return teamsWithLargeParty(lineup, stage) + " of " + teams.size() +
            " teams have a large party, allowed all or none";
    }
}
