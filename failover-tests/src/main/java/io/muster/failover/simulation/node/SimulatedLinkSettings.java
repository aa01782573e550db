package io.muster.failover.simulation.node;

import io.muster.node.link.LinkSettings;
import io.muster.node.settings.NodeSettings;
import io.muster.node.settings.Settings;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The settings of links: small windows, which are often full. They are cached by node id, since parsing is slow. */
final class SimulatedLinkSettings
{
    private static final Map<Integer, LinkSettings> SHAPES = new ConcurrentHashMap<>();

    private SimulatedLinkSettings()
    {
    }

    static LinkSettings of(final int nodeId)
    {
        return SHAPES.computeIfAbsent(nodeId, SimulatedLinkSettings::make);
    }

    private static LinkSettings make(final int nodeId)
    {
        final Settings settings = Settings.of(null, Map.of(
            "node.id", Integer.toString(nodeId),
            "link.window", "64k",
            "link.commandsMax", "1024",
            "link.heartbeat", "200ms"));
        return new LinkSettings(settings, new NodeSettings(settings, "simulated"));
    }
}
