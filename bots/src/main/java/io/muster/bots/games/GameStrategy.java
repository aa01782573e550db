package io.muster.bots.games;

import io.muster.client.Output;
import io.muster.client.Player;

/** The behaviour of a simulated player in one game, and the checks of its inputs. */
public interface GameStrategy
{
    /** Returns the game type. */
    String gameType();

    /** Returns n if one in n players that find no instance creates one, so that simultaneous players meet. */
    int createsOneIn();

    /** True if the game sends an output at every tick, so that gaps can be measured. */
    boolean isTicking();

    /** The player has a seat in a new instance. */
    void begin(Player player, long nowNs);

    /** An output was received. */
    void onOutput(Player player, Output output, long nowNs);

    /** A state was received. */
    default void onState(final int key, final Output state)
    {
    }

    /** Sends an input if one is due. */
    void poll(Player player, long nowNs);

    /** True if the game waits for other players. */
    boolean isWaitingForPlayers();

    /** False while the game has not applied an input without which the visit would have tested nothing. */
    default boolean hasPlayed(final long ackedInputSeq)
    {
        return true;
    }

    /** True if the final output of the game was received. */
    boolean isOver();

    /** True if the rules are known: the game always ends with a final output, and removes no player. */
    default boolean isKnown()
    {
        return true;
    }

    /**
     * Returns the result in a form that is equal for all players of the instance; null if the game was not finished.
     */
    String result();

    /**
     * The player has lost or given up its seat.
     *
     * @param acked the last input that the game acknowledged.
     */
    void finish(long acked);

    /** Returns the number of acknowledged inputs that are missing in the state of the game, after {@link #finish}. */
    long inputsLost();

    /** Returns the number of inputs that were applied too often, after {@link #finish}. */
    long inputsDuplicated();

    /** Returns the coins that the game owes an account for this seat, by the outputs that were received. */
    default long coinsEarned()
    {
        return 0;
    }

    /** Returns further coins that the game may owe, for inputs whose effect the player has not seen. */
    default long coinsInDoubt()
    {
        return 0;
    }
}
