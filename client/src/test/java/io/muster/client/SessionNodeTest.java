package io.muster.client;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

class SessionNodeTest
{
    @Test
    void shouldParseNamesAndAddressesOfBothKinds()
    {
        assertEquals(new SessionNode(0, "play.example.com", 7000), SessionNode.of("play.example.com:7000"));
        assertEquals(new SessionNode(0, "10.0.0.4", 7000), SessionNode.of("10.0.0.4:7000"));
        assertEquals(new SessionNode(0, "fd00::4", 7000), SessionNode.of("[fd00::4]:7000"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"play.example.com", ":7000", "fd00::4:7000", "[fd00::4]", "host:0", "host:65536",
        "ws://", "ws:///path", "ws://host:0", "http://host:80", "ws://user@host"})
    void shouldRejectATextWithoutHostOrPort(final String text)
    {
        assertThrows(IllegalArgumentException.class, () -> SessionNode.of(text));
    }
}
