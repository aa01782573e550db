package io.muster.master.conversion;

import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.SessionMessageHeaderDecoder;
import io.muster.codecs.ChangeSettingsDecoder;
import io.muster.codecs.ClusterSetting;
import io.muster.codecs.RaiseFeatureLevelDecoder;
import io.muster.codecs.frame.FrameSchema;
import io.muster.master.engine.settings.FeatureLevel;
import io.muster.master.recording.RecordedMessageReader;
import io.muster.master.recording.RecordingLayout;
import io.muster.master.recovery.RestoredState;
import org.agrona.DirectBuffer;

import static io.muster.codecs.frame.MusterFrames.FRAMES;

/** Recognises a log that ends below the floor, before the replica joins. The thread that starts it calls this class. */
public final class OldLog
{
    private OldLog()
    {
    }

    /**
     * True if the snapshot and the log after it have content, and no level from the floor on.
     *
     * @param log the recording of the log, or null if there is none.
     */
    public static boolean isOld(
        final RestoredState restored, final RecordingLayout log, final RecordedMessageReader messages)
    {
        final MessageHeaderDecoder header = new MessageHeaderDecoder();
        long level = restored.engine().settings().level().inForce();
        boolean hasContent = restored.position() > 0;
        if (log != null && level < FeatureLevel.FLOOR)
        {
            messages.begin(log, Math.max(restored.position(), log.startPosition()));
            while (level < FeatureLevel.FLOOR && messages.next())
            {
                final DirectBuffer entry = messages.buffer();
                if (header.wrap(entry, messages.offset()).templateId() == SessionMessageHeaderDecoder.TEMPLATE_ID)
                {
                    hasContent = true;
                    level = levelIn(entry, messages.offset() + AeronCluster.SESSION_HEADER_LENGTH,
                        messages.length() - AeronCluster.SESSION_HEADER_LENGTH);
                }
            }
        }
        return hasContent && level < FeatureLevel.FLOOR;
    }

    /** Returns the level that a message names, or 0. */
    private static long levelIn(final DirectBuffer buffer, final int offset, final int length)
    {
        final var header = new io.muster.codecs.MessageHeaderDecoder();
        final int templateId = FRAMES.isWhole(buffer, offset, length) ? FrameSchema.templateId(buffer, offset) : 0;
        if (templateId == RaiseFeatureLevelDecoder.TEMPLATE_ID)
        {
            return new RaiseFeatureLevelDecoder().wrapAndApplyHeader(buffer, offset, header).featureLevel();
        }
        if (templateId == ChangeSettingsDecoder.TEMPLATE_ID)
        {
            for (final ChangeSettingsDecoder.SettingsDecoder change :
                new ChangeSettingsDecoder().wrapAndApplyHeader(buffer, offset, header).settings())
            {
                if (change.settingRaw() == ClusterSetting.FEATURE_LEVEL.value())
                {
                    return change.value();
                }
            }
        }
        return 0;
    }
}
