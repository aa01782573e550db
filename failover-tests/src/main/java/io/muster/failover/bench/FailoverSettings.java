package io.muster.failover.bench;

import java.util.Map;

/**
 * The settings of {@code muster bench failover}.
 *
 * @param rounds  kills of the leader, for each kind of cluster.
 * @param seconds length of each throughput measurement; 0: no measurement.
 * @param minutes of full load without a kill, in which no election is expected; 0: none.
 * @param masters settings of every replica, of both kinds, that differ from the defaults.
 */
record FailoverSettings(int rounds, int seconds, int minutes, Map<String, String> masters)
{
    private static final int SHORT_SECONDS = 4;

    /** Number of runs per throughput measurement. A run too short to be accurate is not repeated. */
    int runs()
    {
        return seconds < SHORT_SECONDS ? 1 : 2;
    }
}
