package io.muster.failover.simulation.store;

import io.muster.codecs.ChangeKind;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.WriteResult;
import io.muster.world.store.Write;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

import static io.muster.failover.simulation.runtime.InvariantViolation.check;

/**
 * No document is stored after a later seat has loaded it. And a load misses no save that an earlier seat made before it
 * ended, unless loads have waited for that seat until the store gave it up.
 */
final class NoStaleSave
{
    private static final String NAME = "NoStaleSave";

    private final Map<Long, Long> loadedFences = new HashMap<>();
    /** By owner, the time at which a load first waited for the present holder. */
    private final Map<Long, Long> waitingSinceMs = new HashMap<>();
    private final Set<Long> givenUpFences = new HashSet<>();

    void onLoad(final long owner, final long fence, final RefusalCode code, final long nowMs)
    {
        final long holder = loadedFences.getOrDefault(owner, 0L);
        if (code == RefusalCode.SAVE_PENDING)
        {
            waitingSinceMs.putIfAbsent(owner, nowMs);
        }
        else if (code == RefusalCode.NONE && fence != holder)
        {
            check(fence > holder, NAME, "the account " + owner + " is loaded for a seat after a later seat");
            loadedFences.put(owner, fence);
            if (nowMs - waitingSinceMs.getOrDefault(owner, nowMs) >= SimulatedStore.HOLDER_LOST_AFTER_MS)
            {
                givenUpFences.add(holder);
            }
            waitingSinceMs.remove(owner);
        }
    }

    /** Checks the first result of a write. */
    void onFirstResult(final Effect effect, final Write write, final WriteResult result)
    {
        final boolean isSave = write.changes().stream().anyMatch((change) -> change.kind() == ChangeKind.PUT);
        check(!isSave || result != WriteResult.STORED || loadedFences.get(effect.owner) == write.writer(), NAME,
            effect + " overwrites a document that a later seat has loaded");
        check(result != WriteResult.FENCED || !effect.isOfSeat || givenUpFences.contains(write.writer()), NAME,
            "a later seat has loaded without waiting for " + effect);
    }
}
