package io.muster.session.limit;

/**
 * Limits the wrong room codes of each network. The master's limit for each user is not enough, since a new user costs
 * one login.
 * <p>
 * A code counts as wrong from its request until a reply shows otherwise. So neither many requests at once nor
 * connections that close before the reply get more guesses. Owned by the session agent's thread.
 */
public final class WrongCodes
{
    private final NetworkRates rates;

    public WrongCodes(final LimitSettings settings)
    {
        rates = new NetworkRates(settings.addressCodes);
    }

    /** Counts a code as wrong. Returns false if the network has reached its limit. */
    public boolean admit(final long network, final long nowNs)
    {
        return rates.take(network, nowNs);
    }

    /** Takes back an admitted code that was not wrong. */
    public void forgive(final long network)
    {
        rates.giveBack(network);
    }
}
