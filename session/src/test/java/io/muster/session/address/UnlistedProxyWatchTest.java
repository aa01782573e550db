package io.muster.session.address;

import io.muster.node.settings.Settings;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.util.NetUtil;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

class UnlistedProxyWatchTest
{
    private long nowNs;
    private final UnlistedProxyWatch watch = new UnlistedProxyWatch(
        new TrustedProxies(Settings.of(null, Map.of("session.trustedProxies", "10.0.0.0/24"))), true, () -> nowNs);

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "127.0.0.1 | X-Forwarded-For | 192.0.2.7             | 127.0.0.1 forwards players",
        "fd00::1   | Forwarded       | for=192.0.2.7;by=a    | fd00::1 forwards players",
        "10.1.0.1  | X-Real-IP       | 192.0.2.7             | 10.1.0.1 forwards players",
        "10.0.0.1  | X-Forwarded-For | 192.0.2.7, 10.9.0.1   | 10.9.0.1 forwards players",
        "10.0.0.1  | Forwarded       | for=192.0.2.7         | 10.0.0.1 names players in another header",
        "10.0.0.1  | X-Forwarded-For | 192.0.2.7, 10.0.0.2   |",
        "10.0.0.1  | X-Forwarded-For | 192.0.2.8, 192.0.2.7  |",
        "127.0.0.1 | X-Forwarded-For | 127.0.0.1             |",
        "127.0.0.1 | X-Forwarded-For | <b>unknown            |",
        "192.0.2.9 | X-Forwarded-For | 192.0.2.7             |" })
    void shouldNameAPrivateAddressThatHidesAPlayerForAnHour(
        final String peer, final String header, final String value, final String beginning)
    {
        request(peer, header, value);

        assertEquals(beginning != null, watch.finding() != null);
        assertTrue(beginning == null || watch.finding().startsWith(beginning), watch::finding);
        nowNs += UnlistedProxyWatch.WINDOW_NS;
        assertNull(watch.finding());
    }

    @Test
    void shouldNameAPublicAddressOnlyIfMostConnectionsHideAPlayer()
    {
        IntStream.range(0, 30).forEach((i) -> request("198.51.100." + i, "Origin", "https://game.example"));
        IntStream.range(0, 30).forEach((i) -> request("203.0.113.1", "X-Forwarded-For", "192.0.2." + i));
        assertNull(watch.finding());

        request("203.0.113.1", "X-Forwarded-For", "192.0.2.99");
        assertTrue(watch.finding().startsWith("203.0.113.1 forwards players"), watch::finding);
    }

    @Test
    void shouldNoticeAProxyThatNamesNoPlayer()
    {
        IntStream.range(0, 60).forEach((i) -> request("192.168.0." + i, "Origin", "https://game.example"));
        IntStream.range(0, 60).forEach((i) -> request("127.0.0.1", "User-Agent", "a health check"));
        assertNull(watch.finding());

        IntStream.range(0, 50).forEach((i) -> request("127.0.0.1", "Origin", "https://game.example"));
        assertTrue(watch.finding().startsWith("All browsers come from 127.0.0.1."), watch::finding);
    }

    @Test
    void shouldNoticeTheProxyProtocolOfAnUnlistedPrivateAddress()
    {
        final byte[] first = "PROXY TCP4 192.0.2.7 10.0.0.9 4711 7000\r\n".getBytes(StandardCharsets.US_ASCII);
        watch.onBytes(Unpooled.wrappedBuffer(first), address("10.0.0.1"));
        watch.onBytes(Unpooled.wrappedBuffer(first), address("192.0.2.9"));
        watch.onBytes(Unpooled.wrappedBuffer(new byte[20]), address("10.1.0.1"));
        assertNull(watch.finding());

        watch.onBytes(Unpooled.wrappedBuffer(first), address("10.1.0.1"));
        assertNotNull(watch.finding());
    }

    private void request(final String peer, final String header, final String value)
    {
        watch.onRequest(new DefaultHttpHeaders().add(header, value), address(peer));
    }

    private static InetAddress address(final String text)
    {
        return NetUtil.createInetAddressFromIpAddressString(text);
    }
}
