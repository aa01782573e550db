package io.muster.game.output;

/**
 * The limits of unacknowledged outputs. A player with more loses its seat with OUTPUTS_OVERRUN.
 *
 * @param bytesMax         of a player, 16 bytes per output included.
 * @param detachedBytesMax of a player that is disconnected.
 * @param nodeBytesMax     memory of the buffers of all players of the node.
 */
public record OutputLimits(int bytesMax, int detachedBytesMax, long nodeBytesMax)
{
    /** While memory is short, players may have one eighth of the unacknowledged outputs. */
    private static final int SHORTAGE_DIVISOR = 8;

    /** Returns the present limit of a player. */
    public int bytesMax(final boolean isAttached, final boolean isShort)
    {
        final int bytes = isAttached ? bytesMax : detachedBytesMax;
        return isShort ? bytes / SHORTAGE_DIVISOR : bytes;
    }
}
