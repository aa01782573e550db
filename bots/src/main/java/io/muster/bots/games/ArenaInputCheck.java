package io.muster.bots.games;

/**
 * Compares the moves that a player has sent in the arena with the position of its avatar. After n moves the avatar must
 * be at the sum of the first n moves, so one lost or duplicated move shifts all later positions.
 */
final class ArenaInputCheck
{
    /** Number of stored sums. Outputs confirm a move long before as many others have followed. */
    private static final int MOVES_STORED = 4_096;

    private final int[] xs = new int[MOVES_STORED];
    private final int[] ys = new int[MOVES_STORED];
    private long sent;
    private long shown;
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
    void onSent(final int dx, final int dy)
    {
        final int before = slotOf(sent);
        sent++;
        final int slot = slotOf(sent);
        xs[slot] = (sent == 1 ? 0 : xs[before]) + dx;
        ys[slot] = (sent == 1 ? 0 : ys[before]) + dy;
    }

    /** An output contains the player's own avatar. */
    void onShown(final long moves, final int x, final int y)
    {
        if (moves > sent)
        {
            duplicated = Math.max(duplicated, moves - sent);
        }
        else if (moves < shown)
        {
            lost = Math.max(lost, shown - moves);
        }
        else if (sent - moves < MOVES_STORED)
        {
            final int expectedX = moves == 0 ? 0 : xs[slotOf(moves)];
            final int expectedY = moves == 0 ? 0 : ys[slotOf(moves)];
            isMisplaced |= x != expectedX || y != expectedY;
        }
        shown = Math.max(shown, moves);
    }

    /**
     * Completes the check after the end of the seat.
     *
     * @param acked  the last input that the game acknowledged.
     * @param isLast true if the final state of the round was received; it contains all acknowledged inputs.
     */
    void conclude(final long acked, final boolean isLast)
    {
        if (isLast && shown < acked)
        {
            lost = Math.max(lost, acked - shown);
        }
        if (isMisplaced && lost == 0 && duplicated == 0)
        {
            duplicated = Math.max(1, shown - acked);
            lost = shown > acked ? 0 : 1;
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

    private static int slotOf(final long move)
    {
        return (int)(move % MOVES_STORED);
    }
}
