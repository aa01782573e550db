package io.muster.master.engine;

import io.muster.codecs.ChangeSettingsDecoder;
import io.muster.codecs.ClusterSetting;
import io.muster.master.engine.command.ApplyResult;
import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.log.LogClock;
import io.muster.master.engine.settings.ClusterSettings;
import io.muster.master.engine.settings.EngineSettings;
import io.muster.master.engine.settings.FeatureLevel;

/** Changes the limits and times in force, and applies them to the directories and the clock. */
final class SettingsCommands
{
    private final ClusterSettings settings;
    private final Directories directories;
    private final LogClock clock;
    private long[] values;

    SettingsCommands(final Directories directories, final LogClock clock)
    {
        settings = directories.settings();
        this.directories = directories;
        this.clock = clock;
    }

    /**
     * Checks a ChangeSettings without changing anything.
     *
     * @return the reason for a refusal, or APPLIED: then {@link #apply} must follow.
     */
    ApplyResult refusalOf(final ChangeSettingsDecoder command)
    {
        if (command.changesSeen() != settings.changes())
        {
            return ApplyResult.SETTINGS_STALE;
        }
        if (!readValues(command))
        {
            return ApplyResult.MALFORMED;
        }
        settings.requireSupported(values[ClusterSetting.FEATURE_LEVEL.value()]);
        return ApplyResult.APPLIED;
    }

    private boolean readValues(final ChangeSettingsDecoder command)
    {
        values = settings.values();
        int highest = 0;
        for (final ChangeSettingsDecoder.SettingsDecoder change : command.settings())
        {
            final int setting = change.settingRaw();
            if (setting < 1 || setting >= values.length)
            {
                return false;
            }
            values[setting] = change.value();
            highest = Math.max(highest, setting);
        }
        // The first leader of a new log sets the newest level. Later only RaiseFeatureLevel changes it.
        final long level = values[ClusterSetting.FEATURE_LEVEL.value()];
        if (settings.changes() == 0 ? level < FeatureLevel.FIRST : level != settings.level().inForce())
        {
            return false;
        }
        if (highest >= ClusterSettings.endAt(level))
        {
            return false;
        }
        try
        {
            EngineSettings.of(values);
            return true;
        }
        catch (final ArithmeticException | IllegalArgumentException outOfRange)
        {
            return false;
        }
    }

    /** Applies the ChangeSettings that was checked last. */
    void apply()
    {
        settings.change(values);
        enforce();
    }

    /** Applies the settings in force to the components that have a copy of them. */
    void enforce()
    {
        final EngineSettings inForce = settings.inForce();
        directories.applyLimits();
        directories.tables().raiseLevel(settings.level().inForce());
        clock.silenceMax(inForce.silenceMaxMs());
    }
}
