package io.muster.failover.simulation.store;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The bans of the database of accounts. Each ban and each lifting raises the key epoch of its account. */
public final class SimulatedBans
{
    /** For each account the end of its ban at each key epoch. */
    private final Map<Long, List<Long>> histories = new TreeMap<>();
    private final Set<Long> removed = new TreeSet<>();

    /** Takes an account out of the database without a word to the master or the store, as a restore does. */
    public void remove(final long accountId)
    {
        removed.add(accountId);
    }

    boolean exists(final long accountId)
    {
        return accountId > 0 && !removed.contains(accountId);
    }

    /** @param untilMs an epoch time, Long.MAX_VALUE for no end, or 0 to lift the ban. */
    public void set(final long accountId, final long untilMs)
    {
        histories.computeIfAbsent(accountId, (id) -> new ArrayList<>(List.of(0L))).add(untilMs);
    }

    public int keyEpoch(final long accountId)
    {
        return histories.getOrDefault(accountId, List.of(0L)).size() - 1;
    }

    public long untilMs(final long accountId, final int keyEpoch)
    {
        return keyEpoch == 0 ? 0 : histories.get(accountId).get(keyEpoch);
    }

    /** True from a ban until its lifting. So no clock of a world node ends a ban before the master's clock does. */
    public boolean refuses(final long accountId)
    {
        return untilMs(accountId, keyEpoch(accountId)) != 0;
    }

    /** Returns the accounts that were ever banned. */
    public Set<Long> accounts()
    {
        return histories.keySet();
    }
}
