package io.muster.game.typed;

/** Marks a record or a class inside a {@link TypedGame} that the game sends to players: once, and in order. */
public interface TypedEvent
{
}
