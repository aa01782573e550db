package io.muster.node.settings;

import io.muster.node.error.CodedException;
import org.junit.jupiter.api.Test;

import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class NodeSettingsTest
{
    @Test
    void shouldRequireTheKeyOfTheClusterOnceOtherMachinesCanReachTheNode()
    {
        validate(Map.of("node.host", "127.0.0.1"));
        validate(Map.of("node.host", "10.0.0.4", "node.clusterKeyFile", "cluster.key"));
        validate(Map.of("node.host", "10.0.0.4", "node.anyPeerAllowed", "true"));

        final String error =
            assertThrows(CodedException.class, () -> validate(Map.of("node.host", "10.0.0.4"))).getMessage();
        assertTrue(error.startsWith("M0107 ") && error.contains("node.clusterKeyFile"), error);
    }

    private static void validate(final Map<String, String> values)
    {
        final Settings settings = Settings.of(null, values);
        new NodeSettings(settings, "game");
        settings.validate();
    }
}
