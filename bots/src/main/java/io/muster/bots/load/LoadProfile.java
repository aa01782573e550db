package io.muster.bots.load;

import java.util.Locale;
import java.util.concurrent.TimeUnit;

/** The behaviour of all players over a run. Progress is the elapsed share of the planned time, from 0. */
public enum LoadProfile
{
    /** All players log in at the start, and stay. */
    STEADY,
    /** The number of players rises evenly. All play in the last fifth of the run. */
    RAMP,
    /** A fifth of the players play all the time. The others log in at once, for the middle fifth of the run. */
    SPIKE,
    /** One player after another finishes its game, logs out, and returns as a new user. */
    SOAK,
    /** All players drop their connections at once and resume, after each quarter of the run. */
    RECONNECT_STORM,

    /** As {@link #STEADY}, for players that {@code PlayerSimulationSettings.isSocial} puts into guilds and parties. */
    SOCIAL;

    private static final double RAMP_END = 0.8;
    private static final double SPIKE_BASE = 0.2;
    private static final double SPIKE_START = 0.4;
    private static final double SPIKE_END = 0.6;
    private static final int STORMS = 3;
    private static final long SOAK_SESSION_NS = TimeUnit.MINUTES.toNanos(1);

    /** Returns the number of players that should be logged in, at least 1. */
    public int playersAt(final double progress, final int players)
    {
        final double share = switch (this)
        {
            case RAMP -> Math.min(1, progress / RAMP_END);
            case SPIKE -> progress >= SPIKE_START && progress < SPIKE_END ? 1 : SPIKE_BASE;
            case STEADY, SOAK, RECONNECT_STORM, SOCIAL -> 1;
        };
        return Math.max(1, (int)Math.round(share * players));
    }

    /** Returns the number of times that all players should have reconnected. */
    public int stormsAt(final double progress)
    {
        return this == RECONNECT_STORM ? (int)Math.min(STORMS, progress * (STORMS + 1)) : 0;
    }

    /** Returns the number of users that should have been replaced: each once a minute, or once in a shorter run. */
    public long replacementsAt(final double progress, final int players, final long durationNs)
    {
        return this == SOAK ? (long)(progress * players * Math.max(1, durationNs / (double)SOAK_SESSION_NS)) : 0;
    }

    /** Returns the name on a command line, such as {@code reconnect-storm}. */
    @Override
    public String toString()
    {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
