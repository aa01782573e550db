package io.muster.failover.simulation.game;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Payloads between players and a {@link LedgerGame}: four numbers each, which both ends check. */
public final class LedgerPayload
{
    /** Length of every payload. */
    public static final int BYTES = 4 * Integer.BYTES;

    private LedgerPayload()
    {
    }

    /**
     * Writes an input.
     *
     * @param player index of the sender.
     * @param stay   number of seats that the player has had so far.
     * @param number from 1 for each seat.
     */
    public static void putInput(
        final UnsafeBuffer buffer, final int player, final int stay, final int number, final GameAction action)
    {
        put(buffer, player, stay, number, action.ordinal());
    }

    /**
     * Writes an output.
     *
     * @param number     from 1 for each player that joins.
     * @param inputCount number of inputs that the game has received from this player.
     */
    static void putOutput(final UnsafeBuffer buffer, final int player, final int number, final int inputCount)
    {
        put(buffer, player, 0, number, inputCount);
    }

    private static void put(
        final UnsafeBuffer buffer, final int first, final int second, final int third, final int last)
    {
        buffer.putInt(0, first);
        buffer.putInt(4, second);
        buffer.putInt(8, third);
        buffer.putInt(12, last);
    }

    /** The player that sent an input or receives an output; -1 if the game did not know it yet. */
    public static int player(final DirectBuffer buffer, final int offset)
    {
        return buffer.getInt(offset);
    }

    static int stay(final DirectBuffer buffer, final int offset)
    {
        return buffer.getInt(offset + 4);
    }

    /** Number of an input or output. */
    public static int number(final DirectBuffer buffer, final int offset)
    {
        return buffer.getInt(offset + 8);
    }

    static GameAction action(final DirectBuffer buffer, final int offset)
    {
        return GameAction.values()[buffer.getInt(offset + 12)];
    }

    /** Number of the player's inputs that the game had received when it sent an output. */
    public static int inputCount(final DirectBuffer buffer, final int offset)
    {
        return buffer.getInt(offset + 12);
    }
}
