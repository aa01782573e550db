package io.muster.session.address;

import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.link.NodeRegistration.SessionPart;
import io.muster.node.settings.Settings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

class AdvertisedAddressTest
{
    @Test
    void shouldBeTheBoundAddressByDefault()
    {
        assertEquals(new SessionPart(7_000, 7_001, "10.0.0.4"), address("10.0.0.4", Map.of()).of(7_000, 7_001));
    }

    @ParameterizedTest
    @CsvSource({
        "10.0.0.4, '', wss://10.0.0.4:7001/",
        "fd00::4, '', wss://[fd00::4]:7001/",
        "10.0.0.4, wss://play.example.com/node-1, wss://play.example.com/node-1" })
    void shouldHaveASecureUrlWithACertificate(final String host, final String given, final String url)
    {
        assertEquals(new SessionPart(7_000, 7_001, host, url),
            address(host, Map.of("session.playerWebSocketUrl", given)).securedOf(7_000, 7_001));
    }

    @Test
    void shouldReplaceEachPartOfTheBoundAddress()
    {
        final AdvertisedAddress address = address("0.0.0.0", Map.of(
            "session.playerHost", "play.example.com",
            "session.playerTcpPort", "443",
            "session.playerWebSocketPort", "444",
            "session.playerWebSocketUrl", "wss://play.example.com/node-1"));

        assertEquals(new SessionPart(443, 444, "play.example.com", "wss://play.example.com/node-1"),
            address.of(7_000, 7_001));
    }

    @ParameterizedTest
    @CsvSource({ "0.0.0.0, ''", "::, ''", "0:0::0, ''", "10.0.0.4, ws://0.0.0.0/", "10.0.0.4, wss://[::]/play" })
    void shouldRejectAWildcardThatPlayersWouldReceive(final String host, final String url)
    {
        assertEquals(ErrorCode.HOST_WILDCARD, refusal(host, Map.of("session.playerWebSocketUrl", url)));
    }

    @ParameterizedTest
    @CsvSource({
        "play.example.com:443, ''",
        "https://play.example.com, ''",
        "'', ''",
        "play.example.com, https://play.example.com",
        "play.example.com, play.example.com/path",
        "play.example.com, wss:///path",
        "play.example.com, wss://play example.com" })
    void shouldRejectAddressesToWhichNoPlayerCanConnect(final String host, final String url)
    {
        assertEquals(ErrorCode.SETTINGS_CONTRADICT,
            refusal("10.0.0.4", Map.of("session.playerHost", host, "session.playerWebSocketUrl", url)));
    }

    private static ErrorCode refusal(final String boundHost, final Map<String, String> values)
    {
        return assertThrows(CodedException.class, () -> address(boundHost, values)).error();
    }

    private static AdvertisedAddress address(final String boundHost, final Map<String, String> values)
    {
        return new AdvertisedAddress(Settings.of(null, values), boundHost);
    }
}
