package io.muster.match.rule;

import io.muster.match.ticket.Lineup;
import io.muster.match.ticket.Member;
import io.muster.match.ticket.Ticket;

/** The rule type {@code noRematch}: no two tickets come from the same match. */
public record NoRematch(int slot) implements Condition
{
    @Override
    public boolean test(final Lineup lineup, final int stage, final boolean isComplete)
    {
        for (int i = 1; i < lineup.count(); i++)
        {
            for (int k = 0; k < i; k++)
            {
                if (haveMet(lineup.ticket(i), lineup.ticket(k)))
                {
                    return false;
                }
            }
        }
        return true;
    }

    private boolean haveMet(final Ticket one, final Ticket other)
    {
        for (Member member = one.first; member != null; member = member.next)
        {
            for (Member opponent = other.first; opponent != null; opponent = opponent.next)
            {
                if (member.values[slot] == opponent.values[slot])
                {
                    return true;
                }
            }
        }
        return false;
    }

    @Override
    public String describe(final Lineup lineup, final int stage)
    {
        return (test(lineup, stage, true) ? "no" : "two") + " tickets come from the same match";
    }
}
