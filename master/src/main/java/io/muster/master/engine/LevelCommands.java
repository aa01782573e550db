package io.muster.master.engine;

import io.muster.codecs.Capability;
import io.muster.codecs.RaiseFeatureLevelDecoder;
import io.muster.master.engine.command.ApplyResult;
import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.directory.Node;
import io.muster.master.engine.directory.NodeDirectory;
import io.muster.master.engine.event.NodeEvents;
import io.muster.master.engine.settings.ClusterSettings;
import io.muster.master.engine.settings.FeatureLevel;
import io.muster.master.engine.settings.LaterLevelException;

/** Raises the feature level at the request of an operator, or of the first leader on old data. */
final class LevelCommands
{
    private final NodeDirectory nodes;
    private final ClusterSettings settings;

    LevelCommands(final Directories directories)
    {
        nodes = directories.nodes();
        settings = directories.settings();
    }

    /**
     * Returns SETTINGS_STALE, BUILD_TOO_OLD, or APPLIED: then {@link #apply} must follow.
     *
     * @throws LaterLevelException if this build does not support the level. Then it cannot apply the rest of the log.
     */
    ApplyResult refusalOf(final RaiseFeatureLevelDecoder command)
    {
        final int level = command.featureLevel();
        if (level < settings.level().inForce())
        {
            return ApplyResult.SETTINGS_STALE;
        }
        // The nodes of old data count as up, although they were stopped. They stay so, as after any restart, which
        // keeps their saved games. If such a node still runs, its batches are refused.
        final boolean isConversion = settings.level().inForce() < FeatureLevel.FLOOR && level > FeatureLevel.FLOOR;
        for (Node node = nodes.first(); node != null && !isConversion; node = nodes.next(node))
        {
            if (node.isUp() && node.featureLevel() < level && level > settings.level().inForce())
            {
                return ApplyResult.BUILD_TOO_OLD;
            }
        }
        settings.requireSupported(level);
        return ApplyResult.APPLIED;
    }

    void apply(final RaiseFeatureLevelDecoder command)
    {
        settings.raise(command.featureLevel());
    }

    /** Sends the level to all nodes that are up. */
    void sendRules(final NodeEvents events)
    {
        if (settings.level().has(Capability.STRICT_RULES))
        {
            for (Node node = nodes.first(); node != null; node = nodes.next(node))
            {
                events.rulesChanged(node, settings);
            }
        }
    }
}
