package io.muster.game.runner;

import io.muster.game.GameType;
import io.muster.game.AttributeSchema;

/** Checks that a game type respects the limits of {@link GameType}. */
public final class GameTypeValidator
{
    private GameTypeValidator()
    {
    }

    /** @throws IllegalArgumentException when a type violates its contract; the message names the type and the rule. */
    public static void check(final GameType type)
    {
        final String subject = "game type " + type.getClass().getName();
        require(type.name() != null && type.name().matches("[a-z0-9-]{1,16}"),
            subject + " must have a name of 1 to 16 of a-z 0-9 -");
        require(isWithin(type.ticksPerSecond(), GameType.TICKS_PER_SECOND_MAX),
            subject + " must have 1 to " + GameType.TICKS_PER_SECOND_MAX + " ticks per second");
        require(type.seatsMin() >= 1 && type.seatsMin() <= type.seatsMax() && type.seatsMax() <= GameType.SEATS_MAX,
            subject + " must have 1 to " + GameType.SEATS_MAX + " seats");
        require(isWithin(type.inputBytesMax(), GameType.INPUT_BYTES_MAX),
            subject + " must allow inputs of 1 to " + GameType.INPUT_BYTES_MAX + " bytes");
        require(isWithin(type.startTimeoutMs(), GameType.START_TIMEOUT_MS_MAX),
            subject + " must have a start timeout of 1 to " + GameType.START_TIMEOUT_MS_MAX + " ms");
        try
        {
            new AttributeSchema(type);
        }
        catch (final IllegalArgumentException ex)
        {
            throw new IllegalArgumentException(subject + ": " + ex.getMessage(), ex);
        }
    }

    private static boolean isWithin(final int value, final int max)
    {
        return value >= 1 && value <= max;
    }

    private static void require(final boolean condition, final String message)
    {
        if (!condition)
        {
            throw new IllegalArgumentException(message);
        }
    }
}
