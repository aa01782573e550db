package io.muster.client;

/** A failure in the cluster that a player may notice, and that ends by itself. Later versions may add values. */
public enum Outage
{
    /** The instance is suspended: the master has no contact with its node. The game may still answer. */
    GAME_NODE_SILENT,

    /** The instance does not tick until the store has taken its writes. Inputs wait. */
    GAME_PAUSED,

    /** The writes of the game wait for the store. None is lost. */
    STORE_AWAY,

    /** No world node serves accounts, documents, friends and chat. Their calls are refused. */
    WORLD_AWAY
}
