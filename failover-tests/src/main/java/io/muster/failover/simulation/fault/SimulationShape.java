package io.muster.failover.simulation.fault;

import io.muster.codecs.ClusterSetting;
import io.muster.failover.simulation.log.LogSettings;
import io.muster.failover.simulation.runtime.NetworkConditions;
import io.muster.failover.simulation.runtime.SeededRandom;
import io.muster.master.engine.settings.EngineSettings;

import java.util.function.UnaryOperator;

/**
 * The parameters of a simulated system, drawn from its seed.
 *
 * @param players        number of players.
 * @param sessionNodes   number of session nodes.
 * @param gameNodes      number of game nodes.
 * @param capacity       instances per game node.
 * @param actNs          mean time between two steps of players.
 * @param faultNs        mean time between two faults; 0: no faults.
 * @param featurePercent share of the players' steps that go to features, if the world has any.
 */
public record SimulationShape(
    LogSettings log,
    NetworkConditions conditions,
    int players,
    int sessionNodes,
    int gameNodes,
    int capacity,
    long actNs,
    long faultNs,
    int featurePercent)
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
    private static final int CAPACITY = 1_000;
    private static final int FEATURE_PERCENT = 40;
    private static final EngineSettings ROOMY = EngineSettings.DEFAULT
        .with(ClusterSetting.NODES_MAX, 16)
        .with(ClusterSetting.USERS_MAX, 1_000)
        .with(ClusterSetting.INSTANCES_MAX, 1_000)
        .with(ClusterSetting.LEASE_MS, 2_000)
        .with(ClusterSetting.RECLAIM_MS, 10_000)
        .with(ClusterSetting.GRACE_MS, 60_000)
        .with(ClusterSetting.START_TIMEOUT_MS, 1_000)
        .with(ClusterSetting.CREATE_INTERVAL_MS, 0);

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
            .with(ClusterSetting.RECLAIM_MS, isTight ? 500 : 2_000)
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
            new LogSettings(isTight && !isOlderBuild ? withSmallTables(engine) : engine,
                isTermBlind, datagramBytes, witnessMax, cycleNs, isOlderBuild);
        return new SimulationShape(
            log, conditions, players, sessionNodes, gameNodes, isTight ? 4 : CAPACITY, actNs, faultNs,
            FEATURE_PERCENT);
    }

    /** Returns limits at which a few accounts fill the tables of scores, blocks and statuses. */
    public static EngineSettings withSmallTables(final EngineSettings engine)
    {
        return engine.with(ClusterSetting.SCORES_MAX, 6).with(ClusterSetting.BLOCKS_MAX, 2);
    }

    /** Draws a shape in which a few patient players mostly use features, and the limits leave room for that. */
    public static SimulationShape drawForFeatures(final SeededRandom random)
    {
        final SimulationShape drawn = draw(random);
        final LogSettings log = drawn.log;

        return new SimulationShape(
            new LogSettings(drawn.isTight() ? withSmallTables(ROOMY) : ROOMY,
                log.isTermBlind(), log.datagramBytes(), log.witnessMax(), log.cycleNs(), false),
            drawn.conditions, 40, drawn.sessionNodes, drawn.gameNodes, CAPACITY, 20 * MS, 1_000 * MS, 90);
    }

    /** Returns the shape for scripts, which add their own players. */
    public static SimulationShape forScripts()
    {
        return forScripts(UnaryOperator.identity());
    }

    /** Returns the shape for scripts with other limits. */
    public static SimulationShape forScripts(final UnaryOperator<EngineSettings> limits)
    {
        final LogSettings log = new LogSettings(limits.apply(ROOMY), true, DATAGRAM_BYTES[0], 4_096, 3 * MS, false);
        return new SimulationShape(log, NetworkConditions.RELIABLE, 0, 2, 2, CAPACITY, 0, 0, 0);
    }

    /** True if game nodes and the master are often too full for a new instance. */
    public boolean isTight()
    {
        return capacity < CAPACITY;
    }
}
