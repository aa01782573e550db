package io.muster.bots.games;

import java.util.Arrays;

/**
 * Compares the discs that a player of Connect Four has dropped with those on the board. It only makes valid moves, so
 * its discs are exactly those of the first moves.
 */
final class ConnectFourInputCheck
{
    private static final int COLUMNS = 7;
    private static final int ROWS = 6;
    private static final int COLUMN_BITS = ROWS + 1;
    private static final long COLUMN_MASK = (1L << ROWS) - 1;

    private final byte[] columns = new byte[COLUMNS * ROWS];
    private final int[] counts = new int[COLUMNS];
    private int sent;
    private int shown;
    private boolean isMisplaced;
    private long lost;
    private long duplicated;

    void begin()
    {
        sent = 0;
        shown = 0;
        isMisplaced = false;
        lost = 0;
        duplicated = 0;
    }

    /** A move was sent. */
    void onSent(final int column)
    {
        if (sent < columns.length)
        {
            columns[sent++] = (byte)column;
        }
    }

    /** An output contains the player's own discs. */
    void onShown(final long discs)
    {
        final int count = Long.bitCount(discs);
        if (count > sent)
        {
            duplicated = Math.max(duplicated, count - sent);
        }
        else if (count < shown)
        {
            lost = Math.max(lost, shown - count);
        }
        else
        {
            isMisplaced |= !areFirst(count, discs);
        }
        shown = Math.max(shown, count);
    }

    /**
     * Completes the check after the end of the seat.
     *
     * @param acked  the last input that the game acknowledged.
     * @param isLast true if the final board was received; it contains all acknowledged inputs.
     */
    void conclude(final long acked, final boolean isLast)
    {
        if (isLast && shown < acked)
        {
            lost = Math.max(lost, acked - shown);
        }
        if (isMisplaced && lost == 0 && duplicated == 0)
        {
            lost = 1;
            duplicated = 1;
        }
    }

    long sent()
    {
        return sent;
    }

    long shown()
    {
        return shown;
    }

    long lost()
    {
        return lost;
    }

    long duplicated()
    {
        return duplicated;
    }

    private boolean areFirst(final int count, final long discs)
    {
        Arrays.fill(counts, 0);
        for (int i = 0; i < count; i++)
        {
            counts[columns[i]]++;
        }
        for (int column = 0; column < COLUMNS; column++)
        {
            if (Long.bitCount(discs >>> (column * COLUMN_BITS) & COLUMN_MASK) != counts[column])
            {
                return false;
            }
        }
        return true;
    }
}
