package io.muster.master.engine;

import io.muster.codecs.ChangeSettingsDecoder;
import io.muster.codecs.ClusterSetting;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.frame.Flow;
import io.muster.master.engine.command.StateMachine;
import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.log.LogClock;
import io.muster.master.engine.settings.ClusterSettings;
import io.muster.master.engine.settings.EngineSettings;
import io.muster.master.engine.settings.FeatureLevel;
import org.agrona.DirectBuffer;

import static io.muster.codecs.frame.MusterFrames.FRAMES;

/** Changes the limits and times in force, and applies them to the directories and the clock. */
final class SettingsCommands
{
    private static final Flow RECEIVED = Flow.of("master>master");

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final ChangeSettingsDecoder command = new ChangeSettingsDecoder();
    private final ClusterSettings settings;
    private final Directories directories;
    private final StateMachine stateMachine;
    private final LogClock clock;
    private long[] values;

    SettingsCommands(final Directories directories, final StateMachine stateMachine, final LogClock clock)
    {
        this.stateMachine = stateMachine;
        settings = directories.settings();
        this.directories = directories;
        this.clock = clock;
    }

    /** True if the message is a ChangeSettings. The other methods require one. */
    boolean isFor(final DirectBuffer buffer, final int offset, final int length)
    {
        if (length < MessageHeaderDecoder.ENCODED_LENGTH)
        {
            return false;
        }
        header.wrap(buffer, offset);
        return header.templateId() == ChangeSettingsDecoder.TEMPLATE_ID &&
            header.schemaId() == ChangeSettingsDecoder.SCHEMA_ID;
    }

    /**
     * Checks a ChangeSettings without changing anything.
     *
     * @return the reason for a refusal, or NONE: then {@link #apply} must follow.
     */
    RefusalCode refusalOf(final DirectBuffer buffer, final int offset, final int length)
    {
        if (FRAMES.check(RECEIVED, buffer, offset, length) != RefusalCode.NONE)
        {
            return RefusalCode.FRAME_MALFORMED;
        }
        command.wrapAndApplyHeader(buffer, offset, header);
        if (command.changesSeen() != settings.changes())
        {
            return RefusalCode.SETTINGS_STALE;
        }
        if (!readValues())
        {
            return RefusalCode.FRAME_MALFORMED;
        }
        settings.requireSupported(values[ClusterSetting.FEATURE_LEVEL.value()]);
        return RefusalCode.NONE;
    }

    private boolean readValues()
    {
        values = settings.values();
        for (final ChangeSettingsDecoder.SettingsDecoder change : command.settings())
        {
            final int setting = change.settingRaw();
            if (setting < 1 || setting >= values.length)
            {
                return false;
            }
            values[setting] = change.value();
        }
        // The first leader of a new log sets the newest level. Later only RaiseFeatureLevel changes it.
        final long level = values[ClusterSetting.FEATURE_LEVEL.value()];
        if (settings.changes() == 0 ? level < FeatureLevel.FIRST : level != settings.level().inForce())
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
        stateMachine.applyLimits();
        clock.silenceMax(inForce.silenceMaxMs());
    }
}
