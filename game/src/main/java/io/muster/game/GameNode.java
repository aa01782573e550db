package io.muster.game;

/**
 * The main class of a game node in release 022749e, which start scripts name together with the jars of their games.
 *
 * @deprecated use {@code muster node game} and the setting {@code game.jars}.
 */
@Deprecated
public final class GameNode
{
    private GameNode()
    {
    }

    public static void main(final String[] args)
    {
        io.muster.game.host.GameNode.main(args);
    }
}
