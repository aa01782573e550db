package io.muster.failover.simulation.game;

/** Actions of a {@link LedgerGame} that an input can request, besides an output. */
public enum GameAction
{
    NOTHING(80),
    /** End the game. */
    END(3),
    /** Remove the player. */
    RELEASE(4),
    /** Change the attributes and tags of the instance. */
    DESCRIBE(8),
    /** Send more outputs than the node buffers for a player. */
    FLOOD(2),
    /** Throw an exception. */
    THROW(1);

    private static final int WEIGHTS = 98;

    private final int weight;

    GameAction(final int weight)
    {
        this.weight = weight;
    }

    /** Selects an action by a random number, each as often as its weight. */
    public static GameAction of(final int roll)
    {
        int left = roll % WEIGHTS;
        for (final GameAction action : values())
        {
            left -= action.weight;
            if (left < 0)
            {
                return action;
            }
        }
        return NOTHING;
    }
}
