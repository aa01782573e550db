package io.muster.session.gateway;

import io.muster.node.error.CodedException;
import io.muster.node.settings.Settings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class GatewaySettingsTest
{
    @ParameterizedTest
    @ValueSource(strings = { "0.0.0.0", "10.1.2.3", "192.0.2.7" })
    void shouldRequireTlsOrAnExplicitSettingForOtherMachines(final String host)
    {
        final CodedException refusal = assertThrows(CodedException.class,
            () -> settings(Map.of("session.host", host, "session.playerHost", "play.example")));
        assertTrue(refusal.getMessage().contains("session.plainAllowed"), refusal.getMessage());

        assertEquals(host, settings(Map.of(
            "session.host", host, "session.playerHost", "play.example", "session.plainAllowed", "true")).host);
        assertEquals(host, settings(Map.of(
            "session.host", host, "session.playerHost", "play.example",
            "session.tlsCertFile", "cert.pem", "session.tlsKeyFile", "key.pem")).host);
    }

    @ParameterizedTest
    @ValueSource(strings = { "127.0.0.1", "127.8.8.8", "localhost" })
    void shouldAllowConnectionsWithoutTlsOnLoopback(final String host)
    {
        assertEquals(host, settings(Map.of("session.host", host)).host);
    }

    @Test
    void shouldSendItsOwnAddressToPlayersByDefault()
    {
        assertEquals("127.0.0.1", settings(Map.of()).advertised.host);
        assertEquals("play.example", settings(Map.of("session.playerHost", "play.example")).advertised.host);
    }

    @Test
    void shouldRejectContradictorySettings()
    {
        assertThrows(CodedException.class, () -> settings(Map.of("session.tlsCertFile", "cert.pem")));
        assertThrows(CodedException.class, () -> settings(Map.of("session.inboundRing", "100k")));
        assertThrows(CodedException.class, () -> settings(Map.of("session.outboundRing", "3m")));
        assertThrows(CodedException.class,
            () -> settings(Map.of("session.inboundRing", "64k", "session.frameMax", "16k")));
        assertThrows(CodedException.class,
            () -> settings(Map.of("session.outboundMax", "16k", "session.frameMax", "16k")));
        assertThrows(CodedException.class, () -> settings(Map.of("session.eventLoops", "0")));
        assertThrows(CodedException.class,
            () -> settings(Map.of("session.connectionsMax", "5", "session.addressConnectionsMax", "6")));
    }

    private static GatewaySettings settings(final Map<String, String> values)
    {
        return new GatewaySettings(Settings.of(null, values));
    }
}
