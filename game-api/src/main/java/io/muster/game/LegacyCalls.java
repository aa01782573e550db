package io.muster.game;

import io.muster.codecs.SeatReason;

/** Passes the calls of {@link Game} on to the methods of {@link LegacyGame}. */
@SuppressWarnings("deprecation")
final class LegacyCalls
{
    /** False in the unit tests of a game that depends on this module alone. Such a game cannot name a SeatReason. */
    private static final boolean HAS_CODECS = hasCodecs();

    private LegacyCalls()
    {
    }

    static boolean joinAttempt(final LegacyGame game, final int seat, final Player player)
    {
        return game.joinAttempt(seat, player.name());
    }

    static void join(final LegacyGame game, final int seat, final Player player)
    {
        game.join(seat, player.name());
    }

    static void leave(final LegacyGame game, final int seat, final LeaveReason reason)
    {
        if (HAS_CODECS)
        {
            game.leave(seat, reason == LeaveReason.LEFT ? SeatReason.LEFT : SeatReason.USER_GONE);
        }
    }

    private static boolean hasCodecs()
    {
        try
        {
            return SeatReason.class.isEnum();
        }
        catch (final NoClassDefFoundError absent)
        {
            return false;
        }
    }
}
