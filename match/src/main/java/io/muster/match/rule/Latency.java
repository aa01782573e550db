package io.muster.match.rule;

import io.muster.match.expression.Limit;
import io.muster.match.expression.Values;
import io.muster.match.ticket.Lineup;
import io.muster.match.ticket.Member;
import io.muster.match.ticket.PartyFold;
import io.muster.match.ticket.Ticket;

/**
 * The rule type {@code latency}: one region, which every player has named, is within the limits for all.
 *
 * @param isFromMean true if distances are from the mean latency, false if from the lowest.
 */
public record Latency(int slot, PartyFold fold, Limit max, Limit distanceMax, boolean isFromMean) implements Condition
{
    @Override
    public boolean test(final Lineup lineup, final int stage, final boolean isComplete)
    {
        final Member last = lineup.ticket(lineup.count() - 1).first;
        for (int i = last.from(slot), to = last.to(slot); i < to; i += 2)
        {
            if (isAllowed(lineup, stage, last.values[i], isComplete))
            {
                return true;
            }
        }
        return false;
    }

    /** Returns a bit for the hash of each region of a ticket that is within a limit. */
    public int regionsOf(final Ticket ticket, final double maxMs)
    {
        int regions = 0;
        for (int i = ticket.first.from(slot), to = ticket.first.to(slot); i < to; i += 2)
        {
            final double region = ticket.first.values[i];
            regions |= fold.lookUp(ticket.first, slot, region) <= maxMs ? 1 << (long)region : 0;
        }
        return regions;
    }

    boolean isAllowed(final Lineup lineup, final int stage, final double region, final boolean isComplete)
    {
        double low = Double.POSITIVE_INFINITY;
        double high = 0;
        double sum = 0;
        for (int i = lineup.count() - 1; i >= 0; i--)
        {
            for (Member member = lineup.ticket(i).first; member != null; member = member.next)
            {
                final double latency = fold.lookUp(member, slot, region);
                if (Double.isNaN(latency) || latency > max.at(stage) && !lineup.ticket(i).isBackfill())
                {
                    return false;
                }
                low = latency < low ? latency : low;
                high = latency > high ? latency : high;
                sum += latency;
            }
        }
        final double reference = !isFromMean ? low : isComplete ? sum / lineup.players() : (low + high) / 2;
        return Math.max(high - reference, reference - low) <= distanceMax.at(stage) + TOLERANCE;
    }

    /** Returns the common region with the lowest latency for its slowest player, or NaN. Allowed regions come first. */
    double bestRegion(final Lineup lineup, final int stage)
    {
        final boolean isAnyAllowed = test(lineup, stage, true);
        final Member first = lineup.ticket(0).first;
        double best = Double.NaN;
        double bestMs = Double.POSITIVE_INFINITY;
        for (int i = first.from(slot); i < first.to(slot); i += 2)
        {
            final double slowestMs = slowestMs(lineup, first.values[i]);
            if (slowestMs < bestMs && (!isAnyAllowed || isAllowed(lineup, stage, first.values[i], true)))
            {
                best = first.values[i];
                bestMs = slowestMs;
            }
        }
        return best;
    }

    double slowestMs(final Lineup lineup, final double region)
    {
        double slowest = 0;
        for (int i = 0; i < lineup.count(); i++)
        {
            for (Member member = lineup.ticket(i).first; member != null; member = member.next)
            {
                slowest = Math.max(slowest, fold.lookUp(member, slot, region));
            }
        }
        return slowest;
    }

    @Override
    public String describe(final Lineup lineup, final int stage)
    {
        final double region = bestRegion(lineup, stage);
        if (Double.isNaN(region))
        {
            return "the players have no region in common";
        }
        return Values.format(slowestMs(lineup, region)) + " ms in the best region" + (Double.isFinite(max.at(stage)) ?
            ", " + Condition.allowed(0, max.at(stage)) : "") + (Double.isFinite(distanceMax.at(stage)) ?
            ", all must be within " + Values.format(distanceMax.at(stage)) + " ms of the " +
            (isFromMean ? "mean" : "lowest") : "");
    }
}
