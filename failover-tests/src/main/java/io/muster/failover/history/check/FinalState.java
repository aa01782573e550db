package io.muster.failover.history.check;

import java.util.Map;

/**
 * Compares the number of acknowledged operations per key with the number found in the final state.
 *
 * @param lost       acknowledged operations that are missing.
 * @param duplicated operations found more often than they were requested.
 * @param unknown    operations found without an acknowledgement, which is legal.
 */
public record FinalState(long lost, long duplicated, long unknown)
{
    /**
     * Compares the counts.
     *
     * @param acknowledged by key.
     * @param unanswered   by key: these may have been applied or not.
     * @param found        by key.
     */
    public static <K> FinalState of(
        final Map<K, Long> acknowledged, final Map<K, Long> unanswered, final Map<K, Long> found)
    {
        long lost = 0;
        for (final Map.Entry<K, Long> entry : acknowledged.entrySet())
        {
            lost += Math.max(0, entry.getValue() - found.getOrDefault(entry.getKey(), 0L));
        }
        long duplicated = 0;
        long unknown = 0;
        for (final Map.Entry<K, Long> entry : found.entrySet())
        {
            final long beyond = entry.getValue() - acknowledged.getOrDefault(entry.getKey(), 0L);
            final long possible = unanswered.getOrDefault(entry.getKey(), 0L);
            unknown += Math.max(0, Math.min(beyond, possible));
            duplicated += Math.max(0, beyond - possible);
        }
        return new FinalState(lost, duplicated, unknown);
    }
}
