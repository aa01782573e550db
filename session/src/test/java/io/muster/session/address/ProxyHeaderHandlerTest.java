package io.muster.session.address;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.haproxy.HAProxyMessageDecoder;
import io.netty.handler.codec.haproxy.HAProxyProtocolException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

/** Headers as the specification of the PROXY protocol defines them. Version 2 is in hexadecimal. */
class ProxyHeaderHandlerTest
{
    private static final String BINARY = "0d0a0d0a000d0a515549540a";

    private final List<String> players = new ArrayList<>();
    private final EmbeddedChannel channel = new EmbeddedChannel(new HAProxyMessageDecoder(2_048),
        new ProxyHeaderHandler((player) -> players.add(player == null ? "none" : player.getHostAddress())));

    @ParameterizedTest
    @CsvSource({
        "PROXY TCP4 192.0.2.7 10.0.0.1 56324 443, 192.0.2.7",
        "PROXY TCP6 2001:db8::7 fd00::1 56324 443, 2001:db8:0:0:0:0:0:7",
        "PROXY UNKNOWN, none",
        "PROXY UNKNOWN ffff::1 ffff::2 1 2, none" })
    void shouldReadVersion1(final String header, final String player)
    {
        expect((header + "\r\n").getBytes(StandardCharsets.US_ASCII), player);
    }

    /** The last header has an extension (TLV) after the addresses. */
    @ParameterizedTest
    @CsvSource({
        "2111000cc00002070a000001dc0401bb, 192.0.2.7",
        "2121002420010db8000000000000000000000007fd000000000000000000000000000001dc0401bb, 2001:db8:0:0:0:0:0:7",
        "20000000, none",
        "21000000, none",
        "21110010c00002070a000001dc0401bb04000100, 192.0.2.7" })
    void shouldReadVersion2(final String header, final String player)
    {
        expect(HexFormat.of().parseHex(BINARY + header), player);
    }

    /** In one piece with the data of the player, and byte by byte. */
    private void expect(final byte[] header, final String player)
    {
        for (final byte next : header)
        {
            assertEquals(List.of(), players);
            channel.writeInbound(Unpooled.wrappedBuffer(new byte[]{ next }));
        }
        assertEquals(List.of(player), players);
        assertNull(channel.readInbound());

        final EmbeddedChannel whole = new EmbeddedChannel(
            new HAProxyMessageDecoder(2_048), new ProxyHeaderHandler((ignored) -> {}));
        whole.writeInbound(Unpooled.wrappedBuffer(header, new byte[]{ 1, 2, 3 }));
        final ByteBuf rest = whole.readInbound();
        assertEquals(3, rest.readableBytes());
        assertEquals(1, rest.readByte());
        rest.release();
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "GET / HTTP/1.1\r\n",
        "PROXY TCP4 192.0.2.7 10.0.0.1 56324\r\n",
        "PROXY TCP4 2001:db8::7 fd00::1 56324 443\r\n",
        "PROXY TCP5 192.0.2.7 10.0.0.1 56324 443\r\n",
        "PROXY TCP4 play.example.com 10.0.0.1 56324 443\r\n" })
    void shouldRejectAMalformedHeader(final String header)
    {
        expectError(header.getBytes(StandardCharsets.US_ASCII));
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "3111000cc00002070a000001dc0401bb",
        "2211000cc00002070a000001dc0401bb",
        "21110004c0000207" })
    void shouldRejectAMalformedBinaryHeader(final String header)
    {
        expectError(HexFormat.of().parseHex(BINARY + header));
    }

    @Test
    void shouldRejectAnEndlessHeader()
    {
        expectError(("PROXY UNKNOWN " + "x".repeat(100)).getBytes(StandardCharsets.US_ASCII));
    }

    @Test
    void shouldRejectAnEndlessBinaryHeader()
    {
        expectError(HexFormat.of().parseHex(BINARY + "2111ffff" + "00".repeat(3_000)));
    }

    private void expectError(final byte[] header)
    {
        assertThrows(HAProxyProtocolException.class, () -> channel.writeInbound(Unpooled.wrappedBuffer(header)));
        assertEquals(List.of(), players);
    }
}
