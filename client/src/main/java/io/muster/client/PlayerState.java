package io.muster.client;

/** The state of a {@link Player}'s connection. */
public enum PlayerState
{
    /** {@link Player#login} has not been called yet. */
    IDLE,

    /** Pausing before the next attempt, or waiting for the address of a host name. */
    WAITING,

    /** Opening a TCP connection. */
    CONNECTING,

    /** Waiting for the reply to a login or resume. */
    ENTERING,

    /** Logged in and connected. */
    ATTACHED,

    /** Logged out, refused or closed. {@link Player#login} may be called again. */
    CLOSED;

    /** True if this transition is allowed. Every state may change to CLOSED or WAITING. */
    boolean mayBecome(final PlayerState next)
    {
        return switch (next)
        {
            case IDLE -> false;
            case WAITING -> true;
            case CONNECTING -> this == WAITING;
            case ENTERING -> this == CONNECTING || this == ENTERING;
            case ATTACHED -> this == ENTERING || this == ATTACHED;
            case CLOSED -> this != IDLE;
        };
    }
}
