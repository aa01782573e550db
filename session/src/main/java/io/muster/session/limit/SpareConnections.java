package io.muster.session.limit;

/**
 * A few connections above {@code session.connectionsMax}, while logged-in players have all others. Without them, the
 * second device of such a player could never name its account. The session agent opens and closes them, and the event
 * loops read their number.
 */
public final class SpareConnections
{
    /** A newcomer holds one until its login is refused. Further newcomers are refused at once. */
    private static final int CONNECTIONS_MAX = 16;

    private volatile boolean isOpen;

    public void open(final boolean isNeeded)
    {
        isOpen = isNeeded;
    }

    int count()
    {
        return isOpen ? CONNECTIONS_MAX : 0;
    }
}
