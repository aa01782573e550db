package io.muster.master.engine;

import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.RaiseFeatureLevelDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.frame.Flow;
import io.muster.codecs.frame.FrameSchema;
import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.directory.Node;
import io.muster.master.engine.directory.NodeDirectory;
import io.muster.master.engine.settings.ClusterSettings;
import io.muster.master.engine.settings.LaterLevelException;
import org.agrona.DirectBuffer;

import static io.muster.codecs.frame.MusterFrames.FRAMES;

/** Raises the feature level at the request of an operator. */
final class LevelCommands
{
    private static final Flow RECEIVED = Flow.of("master>master");

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final RaiseFeatureLevelDecoder command = new RaiseFeatureLevelDecoder();
    private final NodeDirectory nodes;
    private final ClusterSettings settings;

    LevelCommands(final Directories directories)
    {
        nodes = directories.nodes();
        settings = directories.settings();
    }

    /** True if the message is a valid RaiseFeatureLevel. The other methods require one. */
    boolean isFor(final DirectBuffer buffer, final int offset, final int length)
    {
        return length >= MessageHeaderDecoder.ENCODED_LENGTH &&
            FrameSchema.templateId(buffer, offset) == RaiseFeatureLevelDecoder.TEMPLATE_ID &&
            FRAMES.check(RECEIVED, buffer, offset, length) == RefusalCode.NONE;
    }

    /**
     * Returns SETTINGS_STALE, BUILD_TOO_OLD, or NONE: then {@link #apply} must follow.
     *
     * @throws LaterLevelException if this build does not support the level. Then it cannot apply the rest of the log.
     */
    RefusalCode refusalOf(final DirectBuffer buffer, final int offset)
    {
        final int level = command.wrapAndApplyHeader(buffer, offset, header).featureLevel();
        if (level < settings.level().inForce())
        {
            return RefusalCode.SETTINGS_STALE;
        }
        for (Node node = nodes.first(); node != null; node = nodes.next(node))
        {
            if (node.isUp() && node.featureLevel() < level && level > settings.level().inForce())
            {
                return RefusalCode.BUILD_TOO_OLD;
            }
        }
        settings.requireSupported(level);
        return RefusalCode.NONE;
    }

    /** Applies the RaiseFeatureLevel that was checked last. */
    void apply()
    {
        settings.raise(command.featureLevel());
    }
}
