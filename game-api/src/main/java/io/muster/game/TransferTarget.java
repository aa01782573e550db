package io.muster.game;

/** The target of a group of players: an area or an instance as a {@link Destination}, or a {@link NewInstance}. */
public sealed interface TransferTarget permits Destination, NewInstance
{
}
