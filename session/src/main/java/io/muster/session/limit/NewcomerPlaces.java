package io.muster.session.limit;

import io.muster.node.limit.RateLimit;

/**
 * Decides how many of the node's places a login may fill with a new user; the master counts the users. A user keeps its
 * place for the grace time, so a client that logs in and disconnects in a loop would take all places with a single
 * connection. A network with too many logins that no logout follows may therefore fill only half of the places. Owned
 * by the session agent's thread.
 */
public final class NewcomerPlaces
{
    private final NetworkRates rates;
    private final int places;

    public NewcomerPlaces(final LimitSettings settings)
    {
        rates = new NetworkRates(RateLimit.perMinute(settings.addressConnectionsMax));
        places = settings.guestsMax;
    }

    /** Counts a login without a key. Returns false if the network has reached its rate. */
    public boolean count(final long network, final long nowNs)
    {
        return rates.take(network, nowNs);
    }

    /** Takes back a login that was refused, or whose user has logged out. */
    public void forgive(final long network)
    {
        rates.giveBack(network);
    }

    /** Returns the places for a login. @param isWithinRate the result of {@link #count}. */
    public int places(final boolean isWithinRate)
    {
        return isWithinRate ? places : (places + 1) / 2;
    }
}
