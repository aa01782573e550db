package io.muster.match.pool;

import io.muster.match.rule.RuleSet;
import io.muster.match.ticket.Ticket;

import java.util.Arrays;
import java.util.BitSet;

/**
 * The tickets that are new, or have reached a stage at which they have not searched.
 * <p>
 * All other tickets have searched in vain, so each possible match contains one of these changes. An older ticket still
 * has the first right to such a match. It searches again only if a probe shows that a change within its reach has a
 * match at all. So a change that leads to nothing costs one search, however many tickets wait around it.
 */
final class Changes
{
    /** After so many changes around one ticket, its own search is cheaper than asking the rest. */
    private static final int ASKED_MAX = 256;
    /** In a large pool, a change takes its match itself after so many older tickets have searched for it. */
    private static final int CLAIMS_MAX = 4;
    private static final int NEVER = -1;

    /** Searches whether a ticket has any match at a stage. */
    interface Probe
    {
        boolean hasMatch(Ticket ticket, int stage);
    }

    private final BitSet open = new BitSet();
    private final RuleSet rules;
    private final KeyIndex index;
    private final Probe probe;
    private final boolean usesOldest;
    private final boolean hasTeams;
    /** For each change: its index, the stage of its last probe, and the number of matches when that succeeded. */
    private int[] indexes = {};
    private short[] probedStages = {};
    private int[] succeededAt = {};
    private int[] claims = {};
    private int count;
    private int matches;
    private long openStages;
    private double window;
    private boolean isListed;

    Changes(final RuleSet rules, final KeyIndex index, final Probe probe)
    {
        this.rules = rules;
        this.index = index;
        this.probe = probe;
        usesOldest = rules.algorithm.usesOldest();
        hasTeams = rules.playersMax() > 2;
    }

    /** Returns the bits of the stages between two. Stages that are 64 apart share a bit. */
    static long stagesBetween(final int lowest, final int highest)
    {
        return highest < lowest ? 0 : highest - lowest >= Long.SIZE - 1 ? -1 :
            Long.rotateLeft((1L << highest - lowest + 1) - 1, lowest);
    }

    /**
     * Forgets the changes, since the index has been updated. They are listed when a ticket asks for them.
     *
     * @param newWindow the largest difference between the keys of any two partners.
     */
    void update(final double newWindow)
    {
        window = newWindow;
        isListed = false;
    }

    private void list()
    {
        isListed = true;
        count = 0;
        matches = 0;
        openStages = 0;
        for (int i = 0; i < index.order.count; i++)
        {
            final Ticket ticket = index.order.tickets[i];
            if (isChange(ticket))
            {
                if (count == indexes.length)
                {
                    indexes = Arrays.copyOf(indexes, Math.max(Candidates.BATCH_MAX, 2 * count));
                    probedStages = Arrays.copyOf(probedStages, indexes.length);
                    succeededAt = Arrays.copyOf(succeededAt, indexes.length);
                    claims = Arrays.copyOf(claims, indexes.length);
                }
                claims[count] = 0;
                indexes[count] = i;
                probedStages[count++] = NEVER;
                openStages |= usesOldest ? -1 : stagesBetween(ticket.openStage, ticket.stage);
            }
        }
        open.clear();
        open.set(0, count);
    }

    /** If the oldest ticket decides the age of a match, the expansion of a ticket is no change for older ones. */
    private boolean isChange(final Ticket ticket)
    {
        return ticket.openStage <= (usesOldest ? 0 : ticket.stage) && ticket.regions != 0 && !ticket.isBackfill() &&
            ticket.phase == Ticket.TicketPhase.WAITING;
    }

    /** Outdates the probes that have succeeded. */
    void onMatch()
    {
        matches++;
    }

    /** Returns the bits of the stages at which a ticket has searched in vain, but a change may now give it a match. */
    long promisingStagesOf(final Ticket anchor)
    {
        final long searched = stagesBetween(usesOldest ? anchor.stage : 0, anchor.openStage - 1);
        if (searched != 0 && !isListed)
        {
            list();
        }
        final long wanted = searched & openStages;
        if (wanted == 0 || open.isEmpty() || anchor.regions == 0 || anchor.isBackfill())
        {
            return 0;
        }
        final int found = Arrays.binarySearch(indexes, 0, count, anchor.index);
        final int above = found < 0 ? ~found : found + 1;
        final int below = (found < 0 ? ~found : found) - 1;
        final long promising = ask(anchor, wanted, open.nextSetBit(above), 1);
        return promising | ask(anchor, wanted & ~promising, open.previousSetBit(below), -1);
    }

    private long ask(final Ticket anchor, final long wanted, final int first, final int direction)
    {
        long left = wanted;
        int asked = 0;
        for (int change = first; left != 0 && change >= 0 && index.isNear(anchor.index, indexes[change], window);
            change = direction > 0 ? open.nextSetBit(change + 1) : open.previousSetBit(change - 1))
        {
            final Ticket ticket = index.order.tickets[indexes[change]];
            if (!isChange(ticket))
            {
                open.clear(change);
            }
            else if (++asked > ASKED_MAX)
            {
                return wanted;
            }
            else if (usesOldest)
            {
                left = mayMeet(anchor, ticket, anchor.stage) && claim(change, ticket, anchor.stage) ? 0 : left;
            }
            else if ((left & stagesBetween(ticket.openStage, ticket.stage)) != 0 &&
                mayMeet(anchor, ticket, Math.min(anchor.stage, ticket.stage)))
            {
                while (ticket.openStage <= ticket.stage && !hasMatch(change, ticket, ticket.openStage))
                {
                    ticket.openStage++;
                    ticket.failedRound = RetryBudget.BEFORE_ANY_ROUND;
                }
                final long offered = left & stagesBetween(ticket.openStage, ticket.stage);
                left &= ~offered;
                if (offered != 0 && ++claims[change] == CLAIMS_MAX && index.order.count > Candidates.BATCH_MAX)
                {
                    open.clear(change);
                }
            }
        }
        return wanted & ~left;
    }

    /**
     * If the oldest ticket decides the age of a match, a change cannot take that match itself. So the claims are
     * limited only for teams, whose searches may miss a match anyway, and each stage has its own claims.
     */
    private boolean claim(final int change, final Ticket ticket, final int stage)
    {
        claims[change] = probedStages[change] == stage ? claims[change] : 0;
        final boolean isLimited = hasTeams && index.order.count > Candidates.BATCH_MAX;
        if (isLimited && claims[change] >= CLAIMS_MAX || !hasMatch(change, ticket, stage))
        {
            return false;
        }
        claims[change]++;
        return true;
    }

    private boolean mayMeet(final Ticket one, final Ticket other, final int highestStage)
    {
        return (highestStage == 0 ? one.firstRegions & other.firstRegions : one.regions & other.regions) != 0 &&
            index.isNear(one.index, other.index, usesOldest ? rules.reach(highestStage) : rules.windowOf(highestStage));
    }

    private boolean hasMatch(final int change, final Ticket ticket, final int stage)
    {
        if (probedStages[change] != stage || succeededAt[change] != NEVER && succeededAt[change] != matches)
        {
            probedStages[change] = (short)stage;
            succeededAt[change] = probe.hasMatch(ticket, stage) ? matches : NEVER;
        }
        return succeededAt[change] != NEVER;
    }
}
