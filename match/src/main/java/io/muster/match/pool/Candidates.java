package io.muster.match.pool;

import io.muster.codecs.match.TextHash;
import io.muster.match.rule.PartnerOrder;
import io.muster.match.rule.RuleSet;
import io.muster.match.ticket.Ticket;

import java.util.Arrays;
import java.util.List;

/**
 * The possible partners of an anchor, in the order in which a search tries them. They are collected as they are needed,
 * nearest key first.
 */
final class Candidates
{
    /** A pool up to this size is one batch, which is ordered by age. Sort rules order as many of a larger pool. */
    static final int BATCH_MAX = 64;

    /** Tickets of other regions that count as one visit. Skipping them is cheap, and they must not hide partners. */
    private static final int SKIPS_PER_VISIT = 8;

    private final RuleSet rules;
    private final KeyIndex index;
    private Ticket[] tickets = new Ticket[BATCH_MAX];
    /** The number of players in the candidates before each index. */
    private int[] playersBefore = new int[BATCH_MAX + 1];
    private Ticket anchor;
    private int stage;
    private int count;
    private int visitsLeft;
    private int skips;
    private int regions;
    private long visits;

    Candidates(final RuleSet rules, final KeyIndex index)
    {
        this.rules = rules;
        this.index = index;
    }

    /** @param areRulesApplied false to include the tickets that rules exclude. */
    void begin(final Ticket newAnchor, final int newStage, final int visitsMax, final boolean areRulesApplied)
    {
        anchor = newAnchor;
        stage = newStage;
        visitsLeft = visitsMax;
        regions = areRulesApplied ? rules.regionsOf(anchor, stage) : -1;
        count = 0;
        skips = 0;
        index.seek(anchor, areRulesApplied ? rules.reach(stage) : KeyIndex.EVERYWHERE);
        if (areRulesApplied && (index.order.count <= BATCH_MAX || !rules.algorithm.orders().isEmpty()))
        {
            get(BATCH_MAX - 1);
            sort();
        }
    }

    /** Returns a candidate, or null if there are fewer. */
    Ticket get(final int position)
    {
        while (position >= count)
        {
            if (!collect())
            {
                return null;
            }
        }
        return tickets[position];
    }

    /** True if the candidates from a position on have a number of players, which is at least 1. */
    boolean havePlayers(final int position, final int players)
    {
        while (position >= count || playersBefore[count] - playersBefore[position] < players)
        {
            if (!collect())
            {
                return false;
            }
        }
        return true;
    }

    private boolean collect()
    {
        for (int at = visit(); at >= 0; at = visit())
        {
            final Ticket ticket = index.ticketIn(at, regions);
            if (ticket == null)
            {
                visitsLeft += ++skips % SKIPS_PER_VISIT == 0 ? 0 : 1;
            }
            else if (isPartner(ticket))
            {
                if (count == tickets.length)
                {
                    tickets = Arrays.copyOf(tickets, 2 * count);
                    playersBefore = Arrays.copyOf(playersBefore, 2 * count + 1);
                }
                playersBefore[count + 1] = playersBefore[count] + ticket.players;
                tickets[count++] = ticket;
                return true;
            }
        }
        return false;
    }

    /** The index has the regions of a ticket at the highest stage that it can play in, which may be above this one. */
    private boolean isPartner(final Ticket ticket)
    {
        final boolean usesOldest = rules.algorithm.usesOldest();
        return ticket != anchor && !ticket.isBackfill() && (usesOldest || ticket.stage >= stage) &&
            (regions == -1 || !usesOldest && ticket.stage == stage || (rules.regionsOf(ticket, stage) & regions) != 0);
    }

    private int visit()
    {
        visits++;
        return visitsLeft-- > 0 && regions != 0 ? index.next() : -1;
    }

    /** True if the limit of visits has hidden tickets. */
    boolean isCutOff()
    {
        return visitsLeft <= 0;
    }

    long visits()
    {
        return visits;
    }

    private void sort()
    {
        for (int i = 1; i < count; i++)
        {
            final Ticket ticket = tickets[i];
            int at = i;
            while (at > 0 && isBefore(ticket, tickets[at - 1]))
            {
                tickets[at] = tickets[at - 1];
                at--;
            }
            tickets[at] = ticket;
        }
        countPlayers();
    }

    private boolean isBefore(final Ticket one, final Ticket other)
    {
        final List<PartnerOrder> orders = rules.algorithm.orders();
        for (int i = 0; i < orders.size(); i++)
        {
            final int order = Double.compare(orders.get(i).rankOf(anchor, one), orders.get(i).rankOf(anchor, other));
            if (order != 0)
            {
                return order < 0;
            }
        }
        return one.createdMs < other.createdMs;
    }

    /** Puts the collected candidates in an order that depends only on a seed. */
    void shuffle(final long seed)
    {
        for (int i = count - 1; i > 0; i--)
        {
            final int other = Math.floorMod(TextHash.mix(TextHash.mix(seed) + i), i + 1);
            final Ticket ticket = tickets[i];
            tickets[i] = tickets[other];
            tickets[other] = ticket;
        }
        countPlayers();
    }

    private void countPlayers()
    {
        for (int i = 0; i < count; i++)
        {
            playersBefore[i + 1] = playersBefore[i] + tickets[i].players;
        }
    }
}
