package io.muster.game;

import io.muster.codecs.SeatReason;

/**
 * The methods of {@link Game} that release 022749e had. The default methods of {@code Game} call them, so a game that
 * implements the present method receives only that call.
 */
public interface LegacyGame
{
    /** @deprecated implement {@link Game#joinAttempt(int, Player)}. */
    @Deprecated
    default boolean joinAttempt(final int seat, final String name)
    {
        return true;
    }

    /** @deprecated implement {@link Game#join(int, Player)}. */
    @Deprecated
    default void join(final int seat, final String name)
    {
    }

    /** @deprecated implement {@link Game#leave(int, Player, LeaveReason)}. */
    @Deprecated
    default void leave(final int seat, final SeatReason reason)
    {
    }
}
