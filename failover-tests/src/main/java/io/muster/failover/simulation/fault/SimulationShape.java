package io.muster.failover.simulation.fault;

import io.muster.codecs.ClusterSetting;
import io.muster.failover.simulation.log.LogSettings;
import io.muster.failover.simulation.runtime.SeededRandom;
import io.muster.failover.simulation.runtime.NetworkConditions;
import io.muster.master.engine.settings.EngineSettings;

/**
 * The parameters of a simulated system, drawn from its seed.
 *
 * @param players      number of players.
 * @param sessionNodes number of session nodes.
 * @param gameNodes    number of game nodes.
 * @param capacity     instances per game node.
 * @param actNs        mean time between two steps of players.
 * @param faultNs      mean time between two faults; 0: no faults.
 */
public record SimulationShape(
    LogSettings log,
    NetworkConditions conditions,
    int players,
    int sessionNodes,
    int gameNodes,
    int capacity,
    long actNs,
    long faultNs)
{
    private static final long US = 1_000L;
    private static final long MS = 1_000_000L;
    private static final int[] PLAYERS = { 4, 20, 100, 300, 300, 300 };
    /** Factors of the time between steps. With 1, players send requests faster than they get replies. */
    private static final int[] PACES = { 1, 4, 8 };
    /** Fewer players than this always use factor 1, since their steps take more virtual time, and so more real time. */
    private static final int CROWD = 100;
    private static final int[] OUTBOX_BYTES = { EngineSettings.OUTBOX_BYTES_MIN, 256 * 1024 };
    private static final int[] DATAGRAM_BYTES = { 1_376, 8_160 };
    private static final int OLDER_BUILD_ONE_IN = 8;
    private static final int[] WITNESS_MAX = { 64, 4_096, 16_384 };

    public static SimulationShape draw(final SeededRandom random)
    {
        final int players = PLAYERS[random.below(PLAYERS.length)];
        final boolean isTight = random.below(3) == 0;
        final EngineSettings engine = EngineSettings.DEFAULT
            .with(ClusterSetting.NODES_MAX, 16)
            .with(ClusterSetting.USERS_MAX, isTight ? players * 9 / 10 + 1 : players * 2)
            .with(ClusterSetting.INSTANCES_MAX, isTight ? Math.max(2, players / 8) : players)
            .with(ClusterSetting.OUTBOX_BYTES_MAX, OUTBOX_BYTES[random.below(OUTBOX_BYTES.length)])
            .with(ClusterSetting.LEASE_MS, 1_500 + 500L * random.below(3))
            .with(ClusterSetting.GRACE_MS, 2_000 + 1_000L * random.below(3))
            .with(ClusterSetting.START_TIMEOUT_MS, 1_000)
            .with(ClusterSetting.CREATE_INTERVAL_MS, isTight ? 1_000 : 0);
        final boolean isTermBlind = random.below(10) < 7;
        final int datagramBytes = DATAGRAM_BYTES[random.below(DATAGRAM_BYTES.length)];
        final int witnessMax = WITNESS_MAX[random.below(WITNESS_MAX.length)];
        final long cycleNs = random.between(500 * US, 3 * MS);
        final int pace = PACES[random.below(PACES.length)];
        final long actNs = random.between(50 * US, 600 * US) * 300 / players * (players < CROWD ? 1 : pace);
        final long faultNs = random.below(10) == 0 ? 0 : random.between(50 * MS, 1_000 * MS);
        final NetworkConditions conditions = NetworkConditions.draw(random);
        final int sessionNodes = 1 + random.below(3);
        final int gameNodes = 1 + random.below(3);
        // Drawn last, so that older seeds, which have failed once, still draw the same parameters.
        final boolean isOlderBuild = random.below(OLDER_BUILD_ONE_IN) == OLDER_BUILD_ONE_IN - 1;
        final LogSettings log =
            new LogSettings(engine, isTermBlind, datagramBytes, witnessMax, cycleNs, isOlderBuild);
        return new SimulationShape(
            log, conditions, players, sessionNodes, gameNodes, isTight ? 4 : 1_000, actNs, faultNs);
    }
}
