package io.muster.match.rule;

import io.muster.match.ticket.Attribute;

import java.util.List;

/**
 * The preferences of the search.
 *
 * @param key the number by which tickets are sorted, teams are balanced and ranges are divided; may be null.
 * @param keyScale the difference of keys at which the stronger side wins ten games in eleven.
 * @param usesOldest true if the oldest ticket decides the age of a match, false for the newest.
 * @param backfillPriority negative if running instances are filled first, positive if last.
 * @param areTeamsAlike true if no size and no rule distinguishes the teams.
 */
public record Algorithm(Attribute key, double keyScale, List<PartnerOrder> orders, boolean usesOldest,
    int backfillPriority, boolean areTeamsAlike)
{
}
