package io.muster.master.engine.settings;

import io.muster.codecs.Capability;
import io.muster.codecs.ClusterSetting;
import io.muster.codecs.SettingRecordDecoder;
import io.muster.master.engine.slab.Field;
import io.muster.master.engine.slab.Slab;
import io.muster.master.engine.table.Table;
import io.muster.master.engine.table.TableDefinition;
import io.muster.master.engine.table.Tables;

import java.util.function.UnaryOperator;

/**
 * The limits and times in force: values from the log, and initial values for those that the log does not have. The id
 * of the cluster is a value of the log too.
 */
public final class ClusterSettings
{
    private static final TableDefinition SETTINGS =
        new TableDefinition("settings", SettingRecordDecoder.TEMPLATE_ID, SettingRecordDecoder.BLOCK_LENGTH)
            .limit(ClusterSetting.values().length)
            .neverWarns()
            .recordBytes(32)
            .firstLevel(4);
    private static final Field ID = SETTINGS.id("id", SettingRecordDecoder.settingEncodingOffset(), Long.BYTES);
    private static final Field VALUE =
        SETTINGS.number("value", SettingRecordDecoder.valueEncodingOffset(), Long.BYTES);

    private final Table table;
    private final EngineSettings initial;
    private final FeatureLevel level;
    private UnaryOperator<EngineSettings> override = UnaryOperator.identity();
    private EngineSettings inForce;
    private long clusterId;

    /**
     * Creates settings that no entry of the log has changed yet.
     *
     * @param tables    receives the table of settings.
     * @param initial   values until then; equal on all replicas.
     * @param supported the highest feature level of this build.
     */
    public ClusterSettings(final Tables tables, final EngineSettings initial, final int supported)
    {
        level = new FeatureLevel(supported);
        table = tables.add(SETTINGS);
        this.initial = initial;
        inForce = initial;
    }

    /** Returns the limits and times in force. */
    public EngineSettings inForce()
    {
        return inForce;
    }

    /** True if the safe rules for assets and sample games hold. Through level 7 a value of the log decides that. */
    public boolean isStrict()
    {
        return level.has(Capability.ONE_BEHAVIOUR) || inForce.isStrict();
    }

    /** Returns the random number that the first leader drew, or 0 until it is in the log. */
    public long clusterId()
    {
        return clusterId;
    }

    /** Returns all values in force by the number of their {@link ClusterSetting}. */
    public long[] values()
    {
        return valuesOf(inForce, clusterId, level.inForce());
    }

    /** Returns the feature level. */
    public FeatureLevel level()
    {
        return level;
    }

    /** @throws LaterLevelException if this build does not support a feature level. */
    public void requireSupported(final long featureLevel)
    {
        if (featureLevel > level.supported())
        {
            throw new LaterLevelException((int)featureLevel, level.supported());
        }
    }

    /** Raises the feature level. The same level again changes nothing. */
    public void raise(final int featureLevel)
    {
        if (featureLevel != level.inForce())
        {
            final long[] values = values();
            values[ClusterSetting.FEATURE_LEVEL.value()] = featureLevel;
            change(values);
        }
    }

    /** Returns how many entries of the log have changed the settings; 0 in a new log. */
    public long changes()
    {
        return table.nextId() - 1;
    }

    /** Overrides values of the log during a replay. */
    public void override(final UnaryOperator<EngineSettings> replacement)
    {
        override = replacement;
        refresh();
    }

    /**
     * Applies values from an entry of the log.
     *
     * @param values by the number of their {@link ClusterSetting}, see {@link #valuesOf}.
     */
    public void change(final long[] values)
    {
        table.takeId();
        final int end = endAt(values[ClusterSetting.FEATURE_LEVEL.value()]);
        for (int setting = 1; setting < end; setting++)
        {
            int slot = table.find(setting);
            if (slot == Slab.NONE)
            {
                slot = table.allocate();
                table.slab().put(slot, ID, setting);
                table.link(slot);
            }
            table.put(slot, VALUE, values[setting]);
        }
        refresh();
    }

    /** Replaces the id of the cluster, which is part of the users' keys. */
    public void beginHistory(final long historyId)
    {
        final long[] values = values();
        values[ClusterSetting.CLUSTER_ID.value()] = historyId;
        change(values);
    }

    /** Computes the values in force after the records have changed or were restored. */
    public void refresh()
    {
        final long[] values = valuesOf(initial, 0, FeatureLevel.FIRST);
        final Slab slab = table.slab();
        for (int slot = slab.next(0); slot != Slab.NONE; slot = slab.next(slot + 1))
        {
            values[(int)slab.get(slot, ID)] = slab.get(slot, VALUE);
        }
        inForce = override.apply(EngineSettings.of(values));
        clusterId = values[ClusterSetting.CLUSTER_ID.value()];
        level.set((int)values[ClusterSetting.FEATURE_LEVEL.value()]);
    }

    /** Returns the number after that of the last {@link ClusterSetting} that exists at a feature level. */
    public static int endAt(final long featureLevel)
    {
        if (featureLevel >= Capability.STRICT_RULES.level())
        {
            return ClusterSetting.FEED_MAX.value() + 1;
        }
        return (featureLevel < 5 ? ClusterSetting.FEATURE_LEVEL : ClusterSetting.STANDBYS_MAX).value() + 1;
    }

    /** Returns the values by the number of their {@link ClusterSetting}. */
    public static long[] valuesOf(final EngineSettings settings, final long clusterId, final int featureLevel)
    {
        final long[] values = settings.values();
        values[ClusterSetting.CLUSTER_ID.value()] = clusterId;
        values[ClusterSetting.FEATURE_LEVEL.value()] = featureLevel;
        return values;
    }
}
