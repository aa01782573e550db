package io.muster.match.pool;

import io.muster.codecs.match.TextHash;
import io.muster.match.rule.RuleSet;
import io.muster.match.ticket.Ticket;

import java.util.Arrays;

/**
 * The possible partners of an anchor, in the order in which a search tries them: that of the sort rules, or else
 * nearest key first. They are collected as they are needed.
 * <p>
 * Once there are enough single players of a role, further ones are skipped. So a surplus role cannot hide a rare one.
 */
final class Candidates
{
    /** A pool up to this size is one batch, which is ordered by age. */
    static final int BATCH_MAX = 64;
    private static final int WINDOWS = 8;
    private static final int VISITS_PER_MISSING_PLAYER = 16;

    private final RuleSet ruleSet;
    private final KeyIndex index;
    private final Ranking ranking;
    private final int[] singles = new int[Roles.OTHERS + 1];
    private final int[] playersByWindow = new int[WINDOWS];
    private Ticket[] tickets = new Ticket[BATCH_MAX];
    /** The number of players in the candidates before each index. */
    private int[] playersBefore = new int[BATCH_MAX + 1];
    private AppliedRules rules;
    private Ticket anchor;
    private int stage;
    private int regions;
    private int count;
    private int visitsLeft;
    private int singlesMax;
    private int wantedRoles;
    private boolean skipsOlderEquals;
    private boolean isRanked;
    private boolean testsPairs;
    private boolean isExhausted;
    private long visits;

    Candidates(final RuleSet ruleSet, final KeyIndex index)
    {
        this.ruleSet = ruleSet;
        this.index = index;
        ranking = new Ranking(ruleSet, index);
    }

    /** Sets whether the tickets that are older than the anchor and otherwise equal to it are passed over. */
    void skipOlderEquals(final boolean skips)
    {
        skipsOlderEquals = skips;
    }

    /**
     * Sets the search for which the other methods work.
     *
     * @param isOrderKept false if a large pool may be visited by key, whatever the sort rules say.
     */
    void prepare(final AppliedRules applied, final Ticket newAnchor, final int newStage, final boolean isOrderKept)
    {
        rules = applied;
        anchor = newAnchor;
        stage = newStage;
        isRanked = rules.areAll && (index.order.count <= BATCH_MAX ||
            isOrderKept && !ruleSet.algorithm.orders().isEmpty() && (skipsOlderEquals || !ranking.isOrderOfKeys()));
    }

    /** Sets whether a ticket is a candidate only if the rules allow it beside the anchor. */
    void testPairs(final boolean tests)
    {
        testsPairs = tests;
    }

    /** Returns the regions of the anchor in which enough players of each role are within its reach. */
    int suppliedRegions()
    {
        final int all = rules.areAll ? ruleSet.regionsOf(anchor, stage) : TicketBits.ANY;
        if (all == TicketBits.ANY || rules.roles.count() == 0)
        {
            return hasRoles(all) ? all : 0;
        }
        int supplied = 0;
        for (int left = all; left != 0; left &= left - 1)
        {
            supplied |= hasRoles(left & -left) ? left & -left : 0;
        }
        return supplied;
    }

    /**
     * All keys of a match lie in a window that is as wide as the reach. Only a few positions of that window around the
     * anchor are counted, so each is widened to cover the positions up to the next.
     */
    private boolean hasRoles(final int anyRegions)
    {
        int windows = (1 << WINDOWS) - 1;
        for (int role = 0; role < rules.roles.count() && windows != 0; role++)
        {
            final int missing = rules.roles.demand(role, stage) - Roles.playersOf(anchor.roles, role);
            if (missing > 0)
            {
                regions = anyRegions;
                select(regions);
                index.bits.selectRoles(1 << role);
                windows &= windowsWith(role, missing, windows);
            }
        }
        return windows != 0;
    }

    /** Returns the bits of the wanted windows that may have enough selected players of a role. */
    private int windowsWith(final int role, final int missing, final int wanted)
    {
        final double reach = ruleSet.reach(stage);
        index.seek(anchor, reach, false);
        Arrays.fill(playersByWindow, 0);
        int supplied = 0;
        for (int left = VISITS_PER_MISSING_PLAYER * missing; left > 0 && (wanted & ~supplied) != 0; left--)
        {
            final int at = index.next();
            if (at < 0)
            {
                return supplied;
            }
            visits++;
            final Ticket ticket = index.order.tickets[at];
            final int players = ticket == anchor || !isInRegions(ticket) ? 0 : Roles.playersOf(ticket.roles, role);
            final double offset = WINDOWS * ((ticket.key - anchor.key) / reach);
            for (int window = 0; window < WINDOWS; window++)
            {
                playersByWindow[window] += offset < -window - 1 || offset > WINDOWS - window ? 0 : players;
                supplied |= playersByWindow[window] >= missing ? 1 << window : 0;
            }
        }
        return wanted;
    }

    private void select(final int anyRegions)
    {
        index.bits.selectAll(ruleSet.algorithm.usesOldest() ? 0 : stage);
        if (rules.areAll)
        {
            index.bits.selectRegions(anyRegions, stage == 0);
        }
    }

    /** Begins a new list. @param singlesOfRoleMax the single players of one role after which no more are collected. */
    void begin(final int anyRegions, final int visitsMax, final int singlesOfRoleMax)
    {
        regions = anyRegions;
        visitsLeft = visitsMax;
        singlesMax = singlesOfRoleMax;
        wantedRoles = TicketBits.ANY;
        isExhausted = false;
        count = 0;
        Arrays.fill(singles, 0);
        select(regions);
        if (isRanked)
        {
            ranking.begin(anchor, ruleSet.reach(stage), skipsOlderEquals);
        }
        else
        {
            index.seek(anchor, rules.areAll ? ruleSet.reach(stage) : KeyIndex.EVERYWHERE, skipsOlderEquals);
        }
    }

    /** Returns a candidate that has been collected. */
    Ticket get(final int position)
    {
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

    /** Collects all that the limits allow, and returns their number. */
    int collectAll()
    {
        havePlayers(0, Integer.MAX_VALUE);
        return count;
    }

    private boolean collect()
    {
        while (!isExhausted && visitsLeft > 0)
        {
            visits++;
            visitsLeft--;
            final int at = isRanked ? ranking.next() : index.next();
            isExhausted = at < 0;
            if (!isExhausted && at != anchor.index && isPartner(index.order.tickets[at]))
            {
                add(index.order.tickets[at]);
                return true;
            }
        }
        return false;
    }

    private boolean isPartner(final Ticket ticket)
    {
        if (testsPairs)
        {
            visits += anchor.players + ticket.players;
        }
        return isInRegions(ticket) && (!testsPairs || rules.mayMeet(anchor, ticket, stage));
    }

    /** The index has the regions of a ticket at the highest stage that it can play in, which may be above this one. */
    private boolean isInRegions(final Ticket ticket)
    {
        final boolean isIndexExact = stage == 0 || !ruleSet.algorithm.usesOldest() && ticket.stage == stage;
        return regions == TicketBits.ANY || isIndexExact || (ticket.firstRegions & regions) != 0 ||
            (ruleSet.regionsOf(ticket, stage) & regions) != 0;
    }

    private void add(final Ticket ticket)
    {
        if (count == tickets.length)
        {
            tickets = Arrays.copyOf(tickets, 2 * count);
            playersBefore = Arrays.copyOf(playersBefore, 2 * count + 1);
        }
        playersBefore[count + 1] = playersBefore[count] + ticket.players;
        tickets[count++] = ticket;
        if (rules.areAll && ticket.players == 1 && Long.bitCount(ticket.roles) == 1)
        {
            final int role = Long.numberOfTrailingZeros(ticket.roles) / Byte.SIZE;
            if (++singles[role] == singlesMax)
            {
                wantedRoles &= ~(1 << role);
                index.bits.selectRoles(wantedRoles);
            }
        }
    }

    /** True if the limit of visits has hidden tickets. */
    boolean isCutOff()
    {
        return visitsLeft <= 0 && !isExhausted;
    }

    /** True if the list has got to the last ticket within reach. */
    boolean isExhausted()
    {
        return isExhausted;
    }

    /** True if players of a role may have been skipped. */
    boolean hasSkippedRole()
    {
        return wantedRoles != TicketBits.ANY;
    }

    long work()
    {
        return visits + index.work() + ranking.work();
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

    /** Moves the collected candidates that have a role to the front. Both parts keep their order. */
    void moveToFront(final int role)
    {
        tickets = tickets.length < 2 * count ? Arrays.copyOf(tickets, 2 * count) : tickets;
        playersBefore = playersBefore.length <= tickets.length ? new int[tickets.length + 1] : playersBefore;
        int front = 0;
        int rest = count;
        for (int i = 0; i < count; i++)
        {
            tickets[Roles.playersOf(tickets[i].roles, role) > 0 ? front++ : rest++] = tickets[i];
        }
        System.arraycopy(tickets, count, tickets, front, count - front);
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
