package io.muster.failover.simulation.store;

import io.muster.codecs.WriteResult;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

import static io.muster.failover.simulation.runtime.InvariantViolation.check;

/** The writes that the games of one node make for one owner get their results in that order, also across restarts. */
final class OwnerOrder
{
    private static final String NAME = "OwnerOrder";

    private final Map<List<Long>, Effect> lastByLane = new HashMap<>();

    /** Checks the first result of a write. */
    void onFirstResult(final Effect effect, final WriteResult result)
    {
        final Effect last = lastByLane.put(List.of(effect.owner, (long)effect.node.nodeId()), effect);
        check(last == null || last.id < effect.id, NAME, effect + " arrives after " + last);
        check(result != WriteResult.DUPLICATE, NAME, effect + " was overtaken, and counts as a duplicate");
    }
}
