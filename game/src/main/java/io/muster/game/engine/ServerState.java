package io.muster.game.engine;

import java.util.Locale;

/** The states of an engine server, as the Agones SDK knows them. */
enum ServerState
{
    SCHEDULED, READY, RESERVED, ALLOCATED, SHUTDOWN, UNHEALTHY;

    /** Returns the name for operators. */
    String word()
    {
        return this == SCHEDULED ? "starting" : this == SHUTDOWN ? "stopping" : name().toLowerCase(Locale.ROOT);
    }

    /** Returns the name in the SDK, such as {@code Ready}. */
    String sdkName()
    {
        return name().charAt(0) + name().substring(1).toLowerCase(Locale.ROOT);
    }

    boolean isEnding()
    {
        return this == SHUTDOWN || this == UNHEALTHY;
    }
}
