package io.muster.game.output;

/**
 * The limits of unacknowledged outputs. A player with more loses its seat with OUTPUTS_OVERRUN. In a game with its own
 * grace time, a disconnected player misses outputs instead.
 *
 * @param bytesMax         of a player, 16 bytes per output included.
 * @param detachedBytesMax of a player that is disconnected.
 * @param nodeBytesMax     memory of the buffers of all players of the node.
 */
public record OutputLimits(int bytesMax, int detachedBytesMax, long nodeBytesMax)
{
    /** While memory is short, players may have one eighth of the unacknowledged outputs. */
    private static final int SHORTAGE_DIVISOR = 8;
    /** The settings are sized for the default of {@code master.grace}. */
    private static final int USUAL_GRACE_SECONDS = 15;
    /** The highest value of the settings. */
    private static final int GROWN_BYTES_MAX = 1024 * 1024;

    /**
     * Returns the limits for a game with its own grace time, which grow with that time. A player that has returned
     * needs the same room until it has acknowledged what it has missed, and some more for new outputs.
     */
    public OutputLimits forGrace(final int graceSeconds)
    {
        final int grown = (int)Math.min(GROWN_BYTES_MAX, (long)detachedBytesMax * graceSeconds / USUAL_GRACE_SECONDS);
        final int detached = Math.max(grown, detachedBytesMax);
        return graceSeconds == 0 ? this :
            new OutputLimits(detached + Math.max(bytesMax - detachedBytesMax, bytesMax / 2), detached, nodeBytesMax);
    }

    /** Returns the present limit of a player. */
    public int bytesMax(final boolean isAttached, final boolean isShort)
    {
        final int bytes = isAttached ? bytesMax : detachedBytesMax;
        return isShort ? bytes / SHORTAGE_DIVISOR : bytes;
    }
}
