package io.muster.session.address;

import io.muster.node.error.CodedException;
import io.muster.node.settings.Settings;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.util.NetUtil;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.net.InetAddress;
import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The proxies are 10.0.0.0/8 and fd00::/8, and the request comes from 10.0.0.1. */
class ForwardedHeaderTest
{
    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "192.0.2.7 | 192.0.2.7",
        "192.0.2.7:4711 | 192.0.2.7",
        "2001:db8::7 | 2001:db8::7",
        "[2001:db8::7]:4711 | 2001:db8::7",
        "192.0.2.7, 10.0.0.2 | 192.0.2.7",
        "192.0.2.7,fd00::1,10.0.0.2 | 192.0.2.7",
        "203.0.113.9, 192.0.2.7 | 192.0.2.7",
        "10.9.9.9, 192.0.2.7 | 192.0.2.7",
        "unknown, 10.0.0.2 | 10.0.0.2",
        "'' | 10.0.0.1",
        "no address | 10.0.0.1" })
    void shouldFindTheLastAddressThatIsNoProxy(final String header, final String player)
    {
        assertEquals(address(player), player("x-forwarded-for", "X-Forwarded-For", header));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "for=192.0.2.7;proto=https;by=10.0.0.1 | 192.0.2.7",
        "proto=https; For=\"[2001:db8::7]:4711\" | 2001:db8::7",
        "for=203.0.113.9, for=192.0.2.7, for=10.0.0.2 | 192.0.2.7",
        "for=_hidden, for=10.0.0.2 | 10.0.0.2",
        "proto=https;host=\"a;for=198.51.100.7;b\";for=203.0.113.9 | 203.0.113.9",
        "for=203.0.113.9;host=\"a, for=198.51.100.7;b\" | 203.0.113.9",
        "for=203.0.113.9;host=\"a\\\", for=198.51.100.7;b=\\\"\" | 203.0.113.9",
        "host=\"a\\\\\";for=\"203.0.113.\\9\" | 203.0.113.9",
        "for=198.51.100.7;open=\", for=203.0.113.9 | 203.0.113.9",
        "for=198.51.100.7;open=\", for=\"[2001:db8::7]\" | 2001:db8::7",
        "for=192.0.2.7, , for=10.0.0.2, | 192.0.2.7",
        "for=198.51.100.7;for=203.0.113.9 | 10.0.0.1",
        "for=\"198.51.100.7 | 10.0.0.1",
        "proto=https | 10.0.0.1" })
    void shouldReadTheStandardHeader(final String header, final String player)
    {
        assertEquals(address(player), player("forwarded", "Forwarded", header));
    }

    /** A proxy that sets one header forwards the other as the player has sent it. */
    @Test
    void shouldIgnoreTheHeaderThatTheProxyDoesNotSet()
    {
        assertEquals(address("10.0.0.1"), player("x-forwarded-for", "Forwarded", "for=192.0.2.7"));
        assertEquals(address("10.0.0.1"), player("forwarded", "X-Forwarded-For", "192.0.2.7"));
    }

    @Test
    void shouldContinueInRepeatedHeaders()
    {
        final TrustedProxies proxies = proxies("x-forwarded-for", "10.0.0.0/8");
        final HttpHeaders headers = new DefaultHttpHeaders()
            .add("X-Forwarded-For", "192.0.2.7").add("X-Forwarded-For", "10.0.0.2");
        assertEquals(address("192.0.2.7"), new ForwardedHeader(proxies).playerOf(headers, address("10.0.0.1")));
    }

    @Test
    void shouldTrustSingleAddressesAndRanges()
    {
        final TrustedProxies proxies = proxies("forwarded", "192.0.2.1, 10.1.0.0/16,2001:db8::/32");
        assertTrue(proxies.contains(address("192.0.2.1")));
        assertFalse(proxies.contains(address("192.0.2.2")));
        assertTrue(proxies.contains(address("10.1.2.3")));
        assertFalse(proxies.contains(address("10.2.2.3")));
        assertTrue(proxies.contains(address("2001:db8::5")));
        assertFalse(proxies("forwarded", "").contains(address("127.0.0.1")));
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "0.0.0.0/0", "::/0", "10.0.0.0/33", "proxy.example.com", "10.0.0/8", "10.0.0.0/8,", "1/2/3" })
    void shouldRejectRangesThatAreMalformedOrTrustEveryone(final String ranges)
    {
        assertThrows(CodedException.class, () -> proxies("forwarded", ranges));
        assertThrows(CodedException.class, () -> proxies("x-real-ip", "10.0.0.0/8"));
    }

    private static InetAddress player(final String form, final String name, final String header)
    {
        return new ForwardedHeader(proxies(form, "10.0.0.0/8,fd00::/8"))
            .playerOf(new DefaultHttpHeaders().add(name, header), address("10.0.0.1"));
    }

    private static TrustedProxies proxies(final String form, final String ranges)
    {
        return new TrustedProxies(Settings.of(
            null, Map.of("session.trustedProxies", ranges, "session.webSocketProxyHeader", form)));
    }

    private static InetAddress address(final String text)
    {
        return NetUtil.createInetAddressFromIpAddressString(text);
    }
}
