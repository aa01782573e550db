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

    /** Counts a login without a key, and returns the places for that login. */
    public int onLogin(final long network, final long nowNs)
    {
        return rates.take(network, nowNs) ? places : (places + 1) / 2;
    }

    /** Takes back a login that has created no user. @param granted the result of {@link #onLogin}, or 0. */
    public void onRefused(final long network, final int granted)
    {
        if (granted == places)
        {
            rates.giveBack(network);
        }
    }

    /** Takes back a login whose user has ended. */
    public void onLogout(final long network)
    {
        rates.giveBack(network);
    }
}
