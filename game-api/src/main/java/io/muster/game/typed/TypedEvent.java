package io.muster.game.typed;

/**
 * Marks a record or a class that a {@link TypedGame} sends to players: once, and in order. It is declared directly in
 * the game, or in {@link Rules#format format} 2 anywhere in its package.
 */
public interface TypedEvent
{
}
