package io.muster.world.store;

import java.util.List;
import java.util.Map;

/**
 * The store as one world node sees it. Counts and percentiles are since the start of that node.
 *
 * @param storeId        0 until the first shard has been reached.
 * @param queued         operations that wait or run.
 * @param slotsToMove    slots that an unfinished {@code add-shard} has yet to move.
 * @param slowOperations the latest ones, the newest first.
 */
public record StoreStatus(
    long storeId, int queued, int slotsToMove, List<ShardStatus> shards, List<SlowOperation> slowOperations)
{
    /** @param problem the reason why the shard is away, or null. */
    public record ShardStatus(
        int number, String url, boolean isAway, String problem, int slots, List<OperationStatus> operations)
    {
    }

    /** The statistics of one kind of operation: its time in the queues, and its time in the database. */
    public record OperationStatus(
        String operation,
        Map<String, Long> results,
        double waitP50Ms,
        double waitP99Ms,
        double databaseP50Ms,
        double databaseP99Ms)
    {
    }

    /** An operation that took longer than {@code store.slowAfter}. */
    public record SlowOperation(long timeMs, int shard, String operation, long owner, long waitMs, long databaseMs)
    {
    }
}
