package io.muster.game;

import java.util.Objects;

/**
 * A private instance that is created for the players who are sent there. It is unlisted, and has all seats of its type.
 * The type need not let {@link GameType#playersMayCreate players create} instances, and can then trust the parameters.
 *
 * @param gameType the {@link GameType#name name} of the game.
 */
public record NewInstance(String gameType, GameParameters parameters) implements TransferTarget
{
    /** @throws IllegalArgumentException when the name is not 1 to 16 of {@code a-z 0-9 -}. */
    public NewInstance
    {
        Objects.requireNonNull(parameters, "parameters");
        if (!gameType.matches("[a-z0-9-]{1,16}"))
        {
            throw new IllegalArgumentException("the name of a game is 1 to 16 of a-z 0-9 -, not '" + gameType + "'");
        }
    }
}
