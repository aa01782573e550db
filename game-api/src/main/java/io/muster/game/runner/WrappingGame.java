package io.muster.game.runner;

import io.muster.game.Game;

/** A game of a host that passes each call on to the author's game, for example to record the calls. */
public interface WrappingGame extends Game
{
    /** Returns the author's game, whose class loader is the context class loader of every call. */
    Game wrapped();
}
