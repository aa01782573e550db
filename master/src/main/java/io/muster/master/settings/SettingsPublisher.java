package io.muster.master.settings;

import io.muster.codecs.ChangeSettingsEncoder;
import io.muster.codecs.ClusterSetting;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.RaiseFeatureLevelEncoder;
import io.muster.master.engine.settings.ClusterSettings;
import io.muster.master.engine.settings.EngineSettings;
import io.muster.master.engine.settings.FeatureLevel;
import io.muster.master.operator.LogClient;
import io.muster.node.error.ErrorCode;
import io.muster.node.settings.Settings;
import org.agrona.concurrent.UnsafeBuffer;

import java.security.SecureRandom;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.ObjIntConsumer;

/**
 * Writes the limits and times of this replica's settings file into a new log. The first leader sends them as a client
 * of its own cluster, because only an entry of the log reaches all replicas alike. It adds the id of the new cluster,
 * and the newest feature level that this build knows. A log below the floor is raised to that level in the same way.
 * <p>
 * The service's thread polls this class. The client blocks while it connects, so it runs on a thread of its own.
 */
public final class SettingsPublisher
{
    /** An older tick is part of a replay, and later entries may change the settings and the level again. */
    public static final long RECENT_MS = 2_000;

    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(1);
    private static final int BUFFER_BYTES = 512;

    private final long clusterId = new SecureRandom().nextLong();
    private final Settings own;
    private final EngineSettings configured;
    private final LogClient log;
    private final ObjIntConsumer<EngineSettings> memory;
    private final Consumer<String> warnings;
    private Thread sender;
    private long nextTryNs;
    private boolean isCompared;

    /**
     * Creates a publisher that has not sent anything.
     *
     * @param own        all settings of this process.
     * @param configured limits and times of this replica's settings file.
     * @param log        sends the settings.
     * @param memory     throws a CodedException if this replica lacks the memory for settings at a feature level.
     * @param warnings   receives an error code and a sentence for the operator.
     */
    public SettingsPublisher(
        final Settings own,
        final EngineSettings configured,
        final LogClient log,
        final ObjIntConsumer<EngineSettings> memory,
        final Consumer<String> warnings)
    {
        this.own = own;
        this.configured = configured;
        this.log = log;
        this.memory = memory;
        this.warnings = warnings;
    }

    /** Sends the settings if this replica leads and the log has none, or raises the level of an old log. */
    public int poll(final boolean isLeader, final ClusterSettings inForce, final long nowNs)
    {
        if (inForce.level().inForce() >= FeatureLevel.FLOOR)
        {
            return 0;
        }
        if (!isLeader || sender != null && sender.isAlive() || sender != null && nowNs - nextTryNs < 0)
        {
            return 0;
        }
        // Once the limits and the level are in the log, neither a corrected file nor the old release would help.
        final boolean isNew = inForce.changes() == 0;
        memory.accept(isNew ? configured : inForce.inForce(), FeatureLevel.NEWEST);
        nextTryNs = nowNs + RETRY_NS;
        sender = new Thread(() -> send(isNew), "settings-publisher");
        sender.setDaemon(true);
        sender.start();
        return 1;
    }

    /**
     * Warns once, at the end of the log, if the settings of this process give other values than the log has.
     *
     * @param ageMs of the tick that was applied.
     */
    public void onTick(final long ageMs, final ClusterSettings inForce)
    {
        if (isCompared || ageMs > RECENT_MS || inForce.changes() == 0)
        {
            return;
        }
        isCompared = true;
        final List<String> differences = EngineSettingsParser.differences(own, configured, inForce.inForce());
        if (!differences.isEmpty())
        {
            warnings.accept(ErrorCode.SETTINGS_DIFFER.code() + " " + String.join("; ", differences) +
                "; the values of the log are in force, and ./muster settings set changes them");
        }
    }

    /** Sends the entry once. After a failure the next poll tries again. */
    private void send(final boolean isNew)
    {
        final UnsafeBuffer message = new UnsafeBuffer(new byte[BUFFER_BYTES]);
        SettingRequests.exchange(log, message, isNew ? encodeSettings(message) : new RaiseFeatureLevelEncoder()
            .wrapAndApplyHeader(message, 0, new MessageHeaderEncoder()).featureLevel(FeatureLevel.NEWEST).limit());
    }

    private int encodeSettings(final UnsafeBuffer message)
    {
        final long[] values = ClusterSettings.valuesOf(configured, clusterId, FeatureLevel.NEWEST);
        final ChangeSettingsEncoder encoder = new ChangeSettingsEncoder();
        final ChangeSettingsEncoder.SettingsEncoder group =
            encoder.wrapAndApplyHeader(message, 0, new MessageHeaderEncoder())
                .changesSeen(0)
                .settingsCount(values.length - 1);
        for (int setting = 1; setting < values.length; setting++)
        {
            group.next().value(values[setting]).setting(ClusterSetting.get((short)setting));
        }
        return MessageHeaderEncoder.ENCODED_LENGTH + encoder.encodedLength();
    }
}
