package io.muster.session.player;

/** The state of a player's login. */
public enum PlayerState
{
    /** Connected, but not logged in. */
    CONNECTED,
    /** Logging in; the master has not replied yet. */
    LOGGING_IN,
    /** Logged in and attached to this connection. */
    LOGGED_IN,
    /** Logged in before the link was lost, and being attached again. The player does not notice it. */
    REATTACHING,
    /** Logging out; the master has not replied yet. */
    LOGGING_OUT,
    /** The master has deleted the user. The connection is closed after the last outputs of its game. */
    DELETED;

    /** True if this transition is allowed; any other is a bug. */
    public boolean mayBecome(final PlayerState next)
    {
        return switch (this)
        {
            case CONNECTED -> next == LOGGING_IN;
            case LOGGING_IN -> next == LOGGED_IN || next == CONNECTED;
            case LOGGED_IN -> next == REATTACHING || next == LOGGING_OUT || next == DELETED;
            case REATTACHING -> next == LOGGED_IN || next == LOGGING_OUT || next == DELETED;
            case LOGGING_OUT -> next == DELETED;
            case DELETED -> false;
        };
    }

    /** True if the player has received Welcome and has not logged out. */
    public boolean isLoggedIn()
    {
        return this == LOGGED_IN || this == REATTACHING;
    }
}
