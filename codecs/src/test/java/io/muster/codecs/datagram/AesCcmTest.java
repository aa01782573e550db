package io.muster.codecs.datagram;

import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.Arrays;
import java.util.HexFormat;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class AesCcmTest
{
    private static final HexFormat HEX = HexFormat.of();

    /** The packet vectors 1 to 3 of RFC 3610. Each packet counts from 0, and has a header and a tag of 8 bytes. */
    @ParameterizedTest
    @CsvSource({
        "00000003020100a0a1a2a3a4a5, 588c979a61c663d2f066d0c2c0f989806d5f6b61dac38417e8d12cfdf926e0",
        "00000004030201a0a1a2a3a4a5, 72c91a36e135f8cf291ca894085c87e3cc15c439c9e43a3ba091d56e10400916",
        "00000005040302a0a1a2a3a4a5, 51b1e5f44a197d1da46b0f8e2d282ae871e838bb64da8596574adaa76fbd9fb0c5" })
    void shouldHaveThePublishedResults(final String nonce, final String sealed)
    {
        final AesCcm cipher = new AesCcm(HEX.parseHex("c0c1c2c3c4c5c6c7c8c9cacbcccdcecf"), 8);
        final int textBytes = sealed.length() / 2 - 8;
        final byte[] plain = new byte[8 + textBytes];
        for (int i = 0; i < plain.length; i++)
        {
            plain[i] = (byte)i;
        }
        final byte[] packet = Arrays.copyOf(plain, plain.length + 8);

        cipher.seal(HEX.parseHex(nonce), packet, 8, textBytes);

        assertEquals("0001020304050607" + sealed, HEX.formatHex(packet));
        assertTrue(cipher.open(HEX.parseHex(nonce), packet, 8, textBytes));
        assertArrayEquals(plain, Arrays.copyOf(packet, plain.length));
    }

    @Test
    void shouldRefuseEachFlippedBitEachOtherLengthAndTheOtherDirection()
    {
        final UdpEnvelope envelope = new UdpEnvelope(new byte[UdpEnvelope.SECRET_BYTES]);
        final UnsafeBuffer sent = new UnsafeBuffer(new byte[UdpEnvelope.BYTES_MAX]);
        final int length = envelope.seal(UdpEnvelope.FROM_PLAYER, new UnsafeBuffer(new byte[40]), 40, 7, sent);

        for (int bit = 0; bit < length * Byte.SIZE; bit++)
        {
            final byte[] changed = sent.byteArray().clone();
            changed[bit / Byte.SIZE] ^= (byte)(1 << bit % Byte.SIZE);
            assertEquals(-1, envelope.open(UdpEnvelope.FROM_PLAYER, new UnsafeBuffer(changed), length));
        }
        for (int other = 0; other <= UdpEnvelope.BYTES_MAX + 1; other++)
        {
            assertEquals(other == length ? 40 : -1,
                envelope.open(UdpEnvelope.FROM_PLAYER, new UnsafeBuffer(sent.byteArray().clone()), other));
        }
        assertEquals(-1, envelope.open(UdpEnvelope.FROM_SESSION, sent, length));
    }
}
