package io.muster.master.engine.settings;

import io.muster.codecs.ClusterSetting;

/**
 * The engine's limits and times. They must be equal on all replicas, because results depend on them.
 *
 * @param nodesMax       nodes, up or down. Beyond it the node that has been down for longest is removed. If all are up,
 *                       the registration is refused with NODES_FULL.
 * @param usersMax       users, attached or detached. Beyond it a login is refused with USERS_FULL.
 * @param instancesMax   instances, starting or running. Beyond it a request is refused with INSTANCES_FULL.
 * @param outboxBytesMax size of the events that one node has not acknowledged. Beyond it the node is declared down.
 * @param leaseMs        silence after which a node is declared down.
 * @param graceMs        time after which a detached user is removed.
 * @param startTimeoutMs time for a game node to start an instance. After that the instance is stopped and its users are
 *                       refused with INSTANCE_NOT_STARTED.
 * @param silenceMaxMs   longest time between two entries of the log that counts for the engine's clock. A longer one is
 *                       an outage of the master, and the rest of it expires no lease or grace time.
 * @param createIntervalMs mean time between two instances that one user creates; 0: no limit. Ten may be created at
 *                       once. More are refused with RATE_LIMITED.
 * @param partiesMax     parties. This limit and those that follow exist from feature level 5 on.
 * @param partySizeMax   members of one party.
 * @param guildsMax      guilds.
 * @param guildMembersMax members of all guilds.
 * @param guildSizeMax   members of one guild.
 * @param scoresMax      entries of all leaderboards.
 * @param blocksMax      blocks of the accounts that are online.
 * @param mutesMax       mutes of all accounts.
 * @param reclaimMs      time after its lease for which a silent game node keeps its instances.
 * @param standbysMax    instances that have a standby or a move. Further instances run alone.
 * @param isStrict       the choice of a log at level 6 or 7. The engine asks {@link ClusterSettings#isStrict}.
 * @param feedMax        records of the feed.
 */
public record EngineSettings(
    int nodesMax,
    int usersMax,
    int instancesMax,
    int outboxBytesMax,
    long leaseMs,
    long graceMs,
    long startTimeoutMs,
    long silenceMaxMs,
    long createIntervalMs,
    int partiesMax,
    int partySizeMax,
    int guildsMax,
    int guildMembersMax,
    int guildSizeMax,
    int scoresMax,
    int blocksMax,
    int mutesMax,
    long reclaimMs,
    int standbysMax,
    boolean isStrict,
    int feedMax)
{
    /** Highest valid nodesMax. */
    public static final int NODES_MAX = 4_096;

    /** Lowest valid outboxBytesMax. */
    public static final int OUTBOX_BYTES_MIN = 64 * 1024;

    /** Highest valid createIntervalMs. */
    public static final long CREATE_INTERVAL_MS_MAX = 3_600_000;

    /** Highest valid reclaimMs. */
    public static final long RECLAIM_MS_MAX = 3_600_000;

    /** Upper bound of the size of a NodeUp event. A new node receives one for every other node at once. */
    public static final int NODE_UP_BYTES_MAX = 600;

    /** The values with which each log begins. Never change them: a log names only the values that differ. */
    public static final EngineSettings DEFAULT = new EngineSettings(
        256, 1_000_000, 100_000, 1024 * 1024, 5_000, 15_000, 10_000, 1_000, 1_000,
        2_000, 16, 1_000, 10_000, 500, 20_000, 4_000, 1_000, 60_000, 5_000, false, 16_384);

    /** @throws IllegalArgumentException if a value is out of range. */
    public EngineSettings
    {
        check(nodesMax >= 2 && nodesMax <= NODES_MAX, "nodesMax is from 2 to 4096");
        check(usersMax >= 1 && usersMax <= 1 << 26, "usersMax is from 1 to 2^26");
        check(instancesMax >= 1 && instancesMax <= 1 << 26, "instancesMax is from 1 to 2^26");
        check(outboxBytesMax >= OUTBOX_BYTES_MIN && outboxBytesMax <= 1 << 30, "outboxBytesMax is 64k to 1g");
        check(outboxBytesMax >= nodesMax * NODE_UP_BYTES_MAX, "outboxBytesMax is at least 600 for each of nodesMax");
        check(leaseMs > 0, "leaseMs is positive");
        check(graceMs > 0, "graceMs is positive");
        check(startTimeoutMs > 0, "startTimeoutMs is positive");
        check(silenceMaxMs > 0, "silenceMaxMs is positive");
        check(createIntervalMs >= 0 && createIntervalMs <= CREATE_INTERVAL_MS_MAX, "createIntervalMs is 0 to an hour");
        check(partiesMax >= 1 && partiesMax <= 1 << 22, "partiesMax is from 1 to 2^22");
        check(partySizeMax >= 2 && partySizeMax <= 16, "partySizeMax is from 2 to 16");
        check(guildsMax >= 1 && guildsMax <= 1 << 22, "guildsMax is from 1 to 2^22");
        check(guildMembersMax >= 1 && guildMembersMax <= 1 << 26, "guildMembersMax is from 1 to 2^26");
        check(guildSizeMax >= 1 && guildSizeMax <= 1_000, "guildSizeMax is from 1 to 1000");
        check(scoresMax >= 1 && scoresMax <= 1 << 26, "scoresMax is from 1 to 2^26");
        check(blocksMax >= 1 && blocksMax <= 1 << 26, "blocksMax is from 1 to 2^26");
        check(mutesMax >= 1 && mutesMax <= 1 << 22, "mutesMax is from 1 to 2^22");
        check(reclaimMs >= 0 && reclaimMs <= RECLAIM_MS_MAX, "reclaimMs is 0 to an hour");
        check(standbysMax >= 1 && standbysMax <= 1 << 26, "standbysMax is from 1 to 2^26");
        check(feedMax >= 1_024 && feedMax <= 1 << 20, "feedMax is from 1024 to 2^20");
    }

    /**
     * Returns the settings from an array like that of {@link #values}.
     *
     * @throws ArithmeticException      if a limit is no int.
     * @throws IllegalArgumentException if a value is out of range.
     */
    public static EngineSettings of(final long[] values)
    {
        check(values[ClusterSetting.STRICT.value()] >>> 1 == 0, "isStrict is 0 or 1");
        return new EngineSettings(
            Math.toIntExact(values[ClusterSetting.NODES_MAX.value()]),
            Math.toIntExact(values[ClusterSetting.USERS_MAX.value()]),
            Math.toIntExact(values[ClusterSetting.INSTANCES_MAX.value()]),
            Math.toIntExact(values[ClusterSetting.OUTBOX_BYTES_MAX.value()]),
            values[ClusterSetting.LEASE_MS.value()],
            values[ClusterSetting.GRACE_MS.value()],
            values[ClusterSetting.START_TIMEOUT_MS.value()],
            values[ClusterSetting.SILENCE_MAX_MS.value()],
            values[ClusterSetting.CREATE_INTERVAL_MS.value()],
            Math.toIntExact(values[ClusterSetting.PARTIES_MAX.value()]),
            Math.toIntExact(values[ClusterSetting.PARTY_SIZE_MAX.value()]),
            Math.toIntExact(values[ClusterSetting.GUILDS_MAX.value()]),
            Math.toIntExact(values[ClusterSetting.GUILD_MEMBERS_MAX.value()]),
            Math.toIntExact(values[ClusterSetting.GUILD_SIZE_MAX.value()]),
            Math.toIntExact(values[ClusterSetting.SCORES_MAX.value()]),
            Math.toIntExact(values[ClusterSetting.BLOCKS_MAX.value()]),
            Math.toIntExact(values[ClusterSetting.MUTES_MAX.value()]),
            values[ClusterSetting.RECLAIM_MS.value()],
            Math.toIntExact(values[ClusterSetting.STANDBYS_MAX.value()]),
            values[ClusterSetting.STRICT.value()] == 1,
            Math.toIntExact(values[ClusterSetting.FEED_MAX.value()]));
    }

    /** Returns the values by the number of their {@link ClusterSetting}. The cluster id and the feature level are 0. */
    public long[] values()
    {
        return new long[]{
            0,
            nodesMax,
            usersMax,
            instancesMax,
            outboxBytesMax,
            leaseMs,
            graceMs,
            startTimeoutMs,
            silenceMaxMs,
            0,
            createIntervalMs,
            0,
            partiesMax,
            partySizeMax,
            guildsMax,
            guildMembersMax,
            guildSizeMax,
            scoresMax,
            blocksMax,
            mutesMax,
            reclaimMs,
            standbysMax,
            isStrict ? 1 : 0,
            feedMax };
    }

    /**
     * Returns a copy with another value of one setting. Code outside this file begins with {@link #DEFAULT} and never
     * calls the constructor, so that a new setting changes no caller.
     *
     * @throws ArithmeticException      if a limit is no int.
     * @throws IllegalArgumentException if the value is out of range, or the setting is no limit or time.
     */
    public EngineSettings with(final ClusterSetting setting, final long value)
    {
        final long[] values = values();
        check(setting.value() < values.length && setting != ClusterSetting.CLUSTER_ID &&
            setting != ClusterSetting.FEATURE_LEVEL, setting + " is no limit or time");
        values[setting.value()] = value;
        return of(values);
    }

    /** Returns the maximum memory of all outboxes, in bytes. They are on the heap and grow with their contents. */
    public long outboxBytesOfAllMax()
    {
        return (long)nodesMax * outboxBytesMax;
    }

    private static void check(final boolean isValid, final String error)
    {
        if (!isValid)
        {
            throw new IllegalArgumentException(error);
        }
    }
}
