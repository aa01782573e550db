package io.muster.master.settings;

import io.muster.codecs.ClusterSetting;
import io.muster.master.engine.settings.EngineSettings;
import io.muster.node.settings.SettingDescription;
import io.muster.node.settings.Settings;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Reads the engine's limits and times from the settings. Only the first leader of a new log uses them. */
public final class EngineSettingsParser
{
    private EngineSettingsParser()
    {
    }

    /**
     * Reads the limits and times from the settings of a process.
     *
     * @param base supplies the values of settings that are not given.
     * @throws io.muster.node.error.CodedException if a value is malformed or out of range.
     */
    public static EngineSettings parse(final Settings settings, final EngineSettings base)
    {
        final int nodesMax = settings.count("master.nodesMax", base.nodesMax(), 2, 4_096, "nodes; more are refused");
        final int outboxBytesMax = (int)settings.bytes(
            "master.outboxMax", base.outboxBytesMax() / 1024 + "k", "64k", "1g", "unacknowledged events of a node");
        settings.require(outboxBytesMax >= nodesMax * EngineSettings.NODE_UP_BYTES_MAX,
            "master.outboxMax must have 600 bytes for each of master.nodesMax, to announce all nodes to a new one");
        final int usersMax = settings.count("master.usersMax", base.usersMax(), 1, 1 << 26, "users; more are refused");
        final int instancesMax =
            settings.count("master.instancesMax", base.instancesMax(), 1, 1 << 26, "instances; more are refused");

        // The limit of nodes and the size of outboxes are valid only together.
        final long[] values = base.values();
        values[ClusterSetting.NODES_MAX.value()] = nodesMax;
        values[ClusterSetting.OUTBOX_BYTES_MAX.value()] = outboxBytesMax;
        values[ClusterSetting.PARTIES_MAX.value()] = settings.count(
            "master.partiesMax", base.partiesMax(), 1, 1 << 22, "parties; more are refused");
        values[ClusterSetting.PARTY_SIZE_MAX.value()] = settings.count(
            "master.partySizeMax", base.partySizeMax(), 2, 16, "members of one party");
        values[ClusterSetting.GUILDS_MAX.value()] = settings.count(
            "master.guildsMax", base.guildsMax(), 1, 1 << 22, "guilds; more are refused");
        values[ClusterSetting.GUILD_MEMBERS_MAX.value()] = settings.count(
            "master.guildMembersMax", base.guildMembersMax(), 1, 1 << 26, "members of all guilds; more are refused");
        values[ClusterSetting.GUILD_SIZE_MAX.value()] = settings.count(
            "master.guildSizeMax", base.guildSizeMax(), 1, 1_000, "members of one guild");
        values[ClusterSetting.SCORES_MAX.value()] = settings.count(
            "master.scoresMax", base.scoresMax(), 1, 1 << 26, "entries of all leaderboards; more are parked");
        values[ClusterSetting.BLOCKS_MAX.value()] = settings.count(
            "master.blocksMax", base.blocksMax(), 1, 1 << 26, "blocks of the accounts that are online");
        values[ClusterSetting.MUTES_MAX.value()] = settings.count(
            "master.mutesMax", base.mutesMax(), 1, 1 << 22, "mutes of all accounts");
        values[ClusterSetting.STANDBYS_MAX.value()] = settings.count(
            "master.standbysMax", base.standbysMax(), 1, 1 << 26, "instances that have a standby or a move");
        values[ClusterSetting.FEED_MAX.value()] = settings.count(
            "master.feedMax", base.feedMax(), 1_024, 1 << 20, "records of 64 bytes that wait for the store");
        if (settings.alwaysOn("master.strict", "remove it, and see docs/reference/upgrade-notes.md#safe-rules"))
        {
            values[ClusterSetting.STRICT.value()] = 1;
        }
        return EngineSettings.of(values)
            .with(ClusterSetting.USERS_MAX, usersMax)
            .with(ClusterSetting.INSTANCES_MAX, instancesMax)
            .with(ClusterSetting.LEASE_MS, ms(settings.durationNs(
                "master.lease", text(base.leaseMs()), "1s", "600s", "silence after which a node is declared down")))
            .with(ClusterSetting.RECLAIM_MS, ms(settings.durationNs("master.reclaim", text(base.reclaimMs()),
                "0s", "1h", "how long after its lease a silent game node keeps its instances")))
            .with(ClusterSetting.GRACE_MS, ms(settings.durationNs(
                "master.grace", text(base.graceMs()), "1s", "24h", "how long a disconnected user keeps its seat")))
            .with(ClusterSetting.START_TIMEOUT_MS, ms(settings.durationNs(
                "master.startTimeout", text(base.startTimeoutMs()), "1s", "600s", "time to start an instance")))
            .with(ClusterSetting.SILENCE_MAX_MS, ms(settings.durationNs("master.silenceMax",
                text(base.silenceMaxMs()), "100ms", "60s", "longer outages of the master do not expire leases")))
            .with(ClusterSetting.CREATE_INTERVAL_MS, ms(settings.durationNs(
                "master.createInterval", text(base.createIntervalMs()), "0s", "1h",
                "mean time between two instances of one creator; ten may follow at once; 0s: no limit")));
    }

    /**
     * Returns the limits and times that are in force until the log of a replica has its own. A log of schema 1 has
     * none: its master wrote them to the file {@code engine.conf}. All other logs begin with the same values.
     *
     * @throws io.muster.node.error.CodedException if that file is malformed.
     */
    public static EngineSettings initialOf(final Path replicaDir)
    {
        final Path file = replicaDir.resolve("engine.conf");
        return Files.exists(file) ? parse(Settings.of(file, Map.of()), EngineSettings.DEFAULT) : EngineSettings.DEFAULT;
    }

    /**
     * Returns the defaults of the settings, which a new cluster writes into its log. {@link EngineSettings#DEFAULT}
     * cannot take their place, because stored logs that do not name a limit have run with the value there.
     */
    public static EngineSettings ofNewCluster()
    {
        return EngineSettings.DEFAULT
            .with(ClusterSetting.BLOCKS_MAX, 1_000_000)
            .with(ClusterSetting.FEED_MAX, 262_144)
            .with(ClusterSetting.GUILD_MEMBERS_MAX, 1_000_000)
            .with(ClusterSetting.GUILDS_MAX, 100_000)
            .with(ClusterSetting.MUTES_MAX, 100_000)
            .with(ClusterSetting.PARTIES_MAX, 250_000)
            // A closed season keeps its scores for a while beside the next one.
            .with(ClusterSetting.SCORES_MAX, 2_000_000)
            .with(ClusterSetting.STANDBYS_MAX, 100_000);
    }

    private static long ms(final long durationNs)
    {
        return TimeUnit.NANOSECONDS.toMillis(durationNs);
    }

    /**
     * Returns an override for some of the limits and times of a log that is replayed.
     *
     * @param overrides values by the names of their settings, such as {@code master.usersMax}.
     * @throws io.muster.node.error.CodedException if a name is unknown, or a value is malformed or out of range.
     */
    public static UnaryOperator<EngineSettings> override(final Map<String, String> overrides)
    {
        final UnaryOperator<EngineSettings> override = (inForce) ->
        {
            return replace(inForce, overrides);
        };
        override.apply(EngineSettings.DEFAULT);
        return override;
    }

    /**
     * Returns limits and times with other values for some of them.
     *
     * @param overrides values by the names of their settings.
     * @throws io.muster.node.error.CodedException if a name is unknown, or a value is malformed or out of range.
     */
    public static EngineSettings replace(final EngineSettings base, final Map<String, String> overrides)
    {
        final Settings settings = Settings.of(null, overrides);
        final EngineSettings replaced = parse(settings, base);
        settings.validate();
        return replaced;
    }

    /**
     * Describes the settings of this process. Limits and times have the values that the log has.
     *
     * @param own     settings of this process, which {@link #parse} has read.
     * @param inForce null before the log has any.
     */
    public static List<SettingDescription> describe(final Settings own, final SettingsInForce inForce)
    {
        if (inForce == null)
        {
            return own.describe();
        }
        final Map<String, String> values = valuesOf(inForce.values());
        return own.describe().stream().map((setting) -> values.containsKey(setting.name()) ?
            new SettingDescription(setting.name(), values.get(setting.name()), setting.range(), setting.sentence(),
                "cluster") : setting).toList();
    }

    /**
     * Returns a sentence for each limit or time that the settings of a process give, and that has another value in the
     * log. A setting that is not given never differs.
     *
     * @param own        settings of this process, which {@link #parse} has read.
     * @param configured the result of that call.
     */
    static List<String> differences(final Settings own, final EngineSettings configured, final EngineSettings inForce)
    {
        final Map<String, String> given = valuesOf(configured);
        final Map<String, String> ofLog = valuesOf(inForce);
        return own.describe().stream()
            .filter((it) -> it.wasGiven() && given.containsKey(it.name()))
            .filter((it) -> !given.get(it.name()).equals(ofLog.get(it.name())))
            .map((it) -> it.name() + " is " + it.value() + " (" + it.source() + "), but " + ofLog.get(it.name()) +
                " in the cluster's log").toList();
    }

    /** Returns the values by the names of their settings, each in one spelling. */
    private static Map<String, String> valuesOf(final EngineSettings values)
    {
        final Settings settings = Settings.of(null, Map.of());
        parse(settings, values);
        return settings.describe().stream()
            .collect(Collectors.toMap(SettingDescription::name, SettingDescription::value));
    }

    private static String text(final long durationMs)
    {
        return durationMs % 1_000 == 0 ? durationMs / 1_000 + "s" : durationMs + "ms";
    }
}
