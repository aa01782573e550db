package io.muster.match.pool;

import io.muster.match.ticket.Lineup;
import io.muster.match.ticket.Ticket;

import java.util.Arrays;

/** The players of each role that a search can still add, from each position of its candidates on. */
final class RoleSupply
{
    private final double[] shares = new double[Roles.MAX];
    /** The first supply is for candidates that are not all known. One for each position follows. */
    private int[] supplies = new int[Candidates.BATCH_MAX * Roles.SUPPLY_LENGTH];
    private boolean isCounted;

    RoleSupply()
    {
        Arrays.fill(supplies, 0, Roles.MAX, Roles.PLENTY);
    }

    /** Forgets the tickets of the pool. */
    void clear()
    {
        supplies[Roles.OTHERS] = 0;
        supplies[Roles.EXTRA] = 0;
    }

    /** Notes a ticket of the pool. Most pools have no player with several roles, or none without a role. */
    void onTicket(final Roles roles, final Ticket ticket)
    {
        supplies[Roles.OTHERS] |= Roles.playersOf(ticket.roles, Roles.OTHERS) > 0 ? Roles.PLENTY : 0;
        supplies[Roles.EXTRA] |= roles.extraOf(ticket) > 0 ? Roles.PLENTY : 0;
    }

    /** Assumes that the candidates have enough of everything that the pool has. */
    void assumePlenty()
    {
        isCounted = false;
    }

    /**
     * Collects all candidates and puts those of scarce roles first. A search then chooses the other players to fit the
     * scarce ones, and ends as soon as it has passed too many of these.
     */
    void putScarceFirst(final Roles roles, final Candidates candidates, final int stage)
    {
        final int count = candidates.collectAll();
        count(roles, candidates, count);
        for (int role = 0; role < roles.count(); role++)
        {
            shares[role] = roles.demand(role, stage) / (supplies[Roles.SUPPLY_LENGTH + role] + 1.0);
        }
        for (int moved = 0; moved < roles.count(); moved++)
        {
            int richest = 0;
            for (int role = 1; role < roles.count(); role++)
            {
                richest = shares[role] < shares[richest] ? role : richest;
            }
            shares[richest] = Double.POSITIVE_INFINITY;
            candidates.moveToFront(richest);
        }
        count(roles, candidates, count);
    }

    private void count(final Roles roles, final Candidates candidates, final int count)
    {
        final int end = (count + 2) * Roles.SUPPLY_LENGTH;
        supplies = supplies.length < end ? Arrays.copyOf(supplies, 2 * end) : supplies;
        Arrays.fill(supplies, end - Roles.SUPPLY_LENGTH, end, 0);
        for (int i = count - 1; i >= 0; i--)
        {
            final Ticket ticket = candidates.get(i);
            final int at = (i + 1) * Roles.SUPPLY_LENGTH;
            for (int role = 0; role <= Roles.OTHERS; role++)
            {
                supplies[at + role] = supplies[at + Roles.SUPPLY_LENGTH + role] + Roles.playersOf(ticket.roles, role);
            }
            supplies[at + Roles.EXTRA] = supplies[at + Roles.SUPPLY_LENGTH + Roles.EXTRA] + roles.extraOf(ticket);
        }
        isCounted = true;
    }

    /** Returns false if the candidates from a position on cannot give a lineup its roles. */
    boolean mayComplete(final Roles roles, final Lineup lineup, final int stage, final int position)
    {
        return roles.mayComplete(lineup, stage, supplies, isCounted ? (position + 1) * Roles.SUPPLY_LENGTH : 0);
    }

    /** True if {@link #mayComplete} depends on the position. */
    boolean isCounted()
    {
        return isCounted;
    }
}
