package io.muster.match.pool;

import io.muster.match.ticket.Ticket;

import java.util.Arrays;

/**
 * A bit for each ticket of a {@link KeyIndex} in each of several rows: one for each stage, region and role. A selection
 * combines rows, so a search passes 64 tickets that it cannot use in one step, without reading them.
 */
final class TicketBits
{
    /** All regions, or all roles. */
    static final int ANY = -1;
    private static final int WAITING = 0;
    private static final int PLAYABLE = 1;
    private static final int ROLES = 2;
    /** A row for each bit of the regions, and one for the tickets that can play anywhere. */
    private static final int REGION_ROWS = Integer.SIZE + 1;
    private static final int FIRST_REGIONS = ROLES + Roles.OTHERS + 1;
    private static final int REGIONS = FIRST_REGIONS + REGION_ROWS;
    private static final int STAGES = REGIONS + REGION_ROWS;

    /** A row is null until it gets its first ticket. */
    private final long[][] rows;
    private final long[][] regionRows = new long[REGION_ROWS][];
    private final long[][] roleRows = new long[Roles.OTHERS + 1][];
    private long[] waiting = {};
    private long[] stageRow;
    private int regionCount;
    private int roleCount;
    private int words;
    private int firstWord;

    TicketBits(final int stages)
    {
        rows = new long[STAGES + stages][];
    }

    /** Empties all rows. @param capacity the tickets for which a row must have room. */
    void clear(final int tickets, final int capacity)
    {
        if (waiting.length <= capacity / Long.SIZE)
        {
            Arrays.fill(rows, null);
            waiting = new long[capacity / Long.SIZE + 1];
            rows[WAITING] = waiting;
            rows[PLAYABLE] = new long[waiting.length];
        }
        words = tickets / Long.SIZE + 1;
        firstWord = 0;
        for (final long[] row : rows)
        {
            if (row != null)
            {
                Arrays.fill(row, 0, words, 0);
            }
        }
    }

    /** Adds a ticket. A running instance is nobody's partner, and is never selected. */
    void add(final Ticket ticket, final int index)
    {
        set(STAGES + ticket.stage, index);
        if (ticket.isBackfill())
        {
            return;
        }
        set(WAITING, index);
        if (ticket.regions != 0)
        {
            set(PLAYABLE, index);
            setRegions(REGIONS, ticket.regions, index);
            setRegions(FIRST_REGIONS, ticket.firstRegions, index);
            for (long left = ticket.roles; left != 0; )
            {
                final int role = Long.numberOfTrailingZeros(left) / Byte.SIZE;
                set(ROLES + role, index);
                left &= ~(0xFFL << role * Byte.SIZE);
            }
        }
    }

    private void setRegions(final int firstRow, final int regions, final int index)
    {
        if (regions == ANY)
        {
            set(firstRow + Integer.SIZE, index);
            return;
        }
        for (int left = regions; left != 0; left &= left - 1)
        {
            set(firstRow + Integer.numberOfTrailingZeros(left), index);
        }
    }

    private void set(final int row, final int index)
    {
        if (rows[row] == null)
        {
            rows[row] = new long[waiting.length];
        }
        rows[row][index >> 6] |= 1L << index;
    }

    /** Adds the tickets of each stage to the rows of all lower stages. Follows the last {@link #add}. */
    void includeHigherStages()
    {
        long[] higher = null;
        for (int row = rows.length - 1; row >= STAGES; row--)
        {
            for (int word = 0; higher != null && rows[row] != null && word < words; word++)
            {
                rows[row][word] |= higher[word];
            }
            higher = rows[row] == null ? higher : rows[row];
        }
    }

    /** Leaves a ticket out of all selections from now on. */
    void take(final int index)
    {
        waiting[index >> 6] &= ~(1L << index);
        while (firstWord < words && waiting[firstWord] == 0)
        {
            firstWord++;
        }
    }

    /** Returns an index below which no ticket waits. */
    int lowestWaiting()
    {
        return firstWord * Long.SIZE;
    }

    /** Selects the tickets from a stage on, whatever the rules say about them. It is 0 or the stage of a ticket. */
    void selectAll(final int lowestStage)
    {
        stageRow = lowestStage == 0 ? waiting : rows[STAGES + lowestStage];
        regionCount = ANY;
        roleCount = ANY;
    }

    /** Narrows the selection to the tickets that can play in one of some regions, at the first stage or at any. */
    void selectRegions(final int regions, final boolean isFirstStage)
    {
        final int firstRow = isFirstStage ? FIRST_REGIONS : REGIONS;
        regionCount = append(regions == ANY ? PLAYABLE : firstRow + Integer.SIZE, regionRows, 0);
        for (int left = regions == ANY ? 0 : regions; left != 0; left &= left - 1)
        {
            regionCount = append(firstRow + Integer.numberOfTrailingZeros(left), regionRows, regionCount);
        }
    }

    /** Narrows the selection to the tickets that have one of some roles, each of which is a bit. */
    void selectRoles(final int roles)
    {
        roleCount = 0;
        for (int role = 0; role <= Roles.OTHERS; role++)
        {
            roleCount = (roles >> role & 1) == 0 ? roleCount : append(ROLES + role, roleRows, roleCount);
        }
    }

    private int append(final int row, final long[][] selected, final int count)
    {
        if (rows[row] == null)
        {
            return count;
        }
        selected[count] = rows[row];
        return count + 1;
    }

    /** Returns the selected ones of 64 tickets. */
    long word(final int word)
    {
        final long bits = waiting[word] & stageRow[word];
        return bits == 0 ? 0 : bits & union(regionRows, regionCount, word) & union(roleRows, roleCount, word);
    }

    private static long union(final long[][] selected, final int count, final int word)
    {
        long bits = count == ANY ? ANY : 0;
        for (int i = 0; i < count; i++)
        {
            bits |= selected[i][word];
        }
        return bits;
    }
}
