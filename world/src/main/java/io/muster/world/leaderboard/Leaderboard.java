package io.muster.world.leaderboard;

import io.muster.codecs.ScoreOperator;
import io.muster.codecs.ScoreOrder;

/**
 * A leaderboard with the season that runs.
 *
 * @param endsMs    0 if the season has no end.
 * @param total     the number of entries of the season.
 * @param parked    the number of scores that wait for room in the master.
 * @param archiveId names the closed seasons in the store.
 */
public record Leaderboard(
    String name,
    ScoreOperator operator,
    ScoreOrder order,
    ScoreOrder subOrder,
    String schedule,
    String zone,
    String rewards,
    int season,
    long startsMs,
    long endsMs,
    int total,
    long parked,
    long archiveId)
{
}
