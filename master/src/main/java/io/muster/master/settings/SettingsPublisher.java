package io.muster.master.settings;

import io.muster.codecs.ChangeSettingsEncoder;
import io.muster.codecs.ClusterSetting;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.RaiseFeatureLevelEncoder;
import io.muster.codecs.RefusalCode;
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
import java.util.stream.IntStream;

/**
 * Writes the limits and times of this replica's settings file into a new log. The first leader sends them as a client
 * of its own cluster, because only an entry of the log reaches all replicas alike. It adds the id of the new cluster,
 * and the newest feature level that this build knows.
 * <p>
 * The service's thread polls this class. The client blocks while it connects, so it runs on a thread of its own.
 */
public final class SettingsPublisher
{
    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(1);
    /** An older entry is part of a replay, and later entries may change the settings again. */
    private static final long RECENT_MS = 2_000;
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

    /** Sends the settings if this replica leads and the log has none. */
    public int poll(final boolean isLeader, final ClusterSettings inForce, final long nowNs)
    {
        if (inForce.changes() > 0)
        {
            return 0;
        }
        if (!isLeader || sender != null && sender.isAlive() || sender != null && nowNs - nextTryNs < 0)
        {
            return 0;
        }
        // Once the limits are in the log, a corrected file would not lower them.
        memory.accept(configured, FeatureLevel.NEWEST);
        nextTryNs = nowNs + RETRY_NS;
        sender = new Thread(this::send, "settings-publisher");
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

    /**
     * Sends the settings once. After a failure the next poll tries again.
     * <p>
     * An earlier build skips an entry with a setting that it does not know. So the feature level follows in an entry of
     * its own, which changes nothing here, and stops such a build with a clear error.
     */
    private void send()
    {
        final UnsafeBuffer message = new UnsafeBuffer(new byte[BUFFER_BYTES]);
        final int[] sent = sentSettings();
        if (SettingRequests.exchange(log, message, encode(message, sent)) == RefusalCode.NONE &&
            sent[sent.length - 1] >= ClusterSettings.endAt(FeatureLevel.FIRST))
        {
            SettingRequests.exchange(log, message, new RaiseFeatureLevelEncoder()
                .wrapAndApplyHeader(message, 0, new MessageHeaderEncoder()).featureLevel(FeatureLevel.NEWEST).limit());
        }
    }

    /** Returns the numbers of the first level's settings, and of later settings that differ from their defaults. */
    private int[] sentSettings()
    {
        final long[] values = configured.values();
        final long[] defaults = EngineSettings.DEFAULT.values();
        return IntStream.range(1, values.length)
            .filter((it) -> it < ClusterSettings.endAt(FeatureLevel.FIRST) || values[it] != defaults[it]).toArray();
    }

    private int encode(final UnsafeBuffer message, final int[] sent)
    {
        final long[] values = ClusterSettings.valuesOf(configured, clusterId, FeatureLevel.NEWEST);
        final ChangeSettingsEncoder encoder = new ChangeSettingsEncoder();
        final ChangeSettingsEncoder.SettingsEncoder group =
            encoder.wrapAndApplyHeader(message, 0, new MessageHeaderEncoder())
                .changesSeen(0)
                .settingsCount(sent.length);
        for (final int setting : sent)
        {
            group.next().value(values[setting]).setting(ClusterSetting.get((short)setting));
        }
        return MessageHeaderEncoder.ENCODED_LENGTH + encoder.encodedLength();
    }
}
