package io.muster.game;

import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.HexFormat;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import javax.crypto.Cipher;
import javax.crypto.spec.ChaCha20ParameterSpec;
import javax.crypto.spec.SecretKeySpec;

import static java.nio.ByteOrder.LITTLE_ENDIAN;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

class GameRandomTest
{
    /** The test vectors 1 to 4 of RFC 8439, appendix A.1. Vector 5 has a nonce. */
    @Test
    void shouldGiveThePublishedKeyStreamsOfChaCha20()
    {
        assertEquals("76b8e0ada0f13d90405d6ae55386bd28bdd219b8a08ded1aa836efcc8b770dc7" +
            "da41597c5157488d7724e03fb8d84a376a43b8f41518a11cc387b669b2ee6586", block(key(0, 0), 0));
        assertEquals("9f07e7be5551387a98ba977c732d080dcb0f29a048e3656912c6533e32ee7aed" +
            "29b721769ce64e43d57133b074d839d531ed1f28510afb45ace10a1f4b794d6f", block(key(0, 0), 1));
        assertEquals("3aeb5224ecf849929b9d828db1ced4dd832025e8018b8160b82284f3c949aa5a" +
            "8eca00bbb4a73bdad192b5c42f73f2fd4e273644c8b36125a64addeb006c13a0", block(key(31, 1), 1));
        assertEquals("72d54dfbf12ec44b362692df94137f328fea8da73990265ec1bbbea1ae9af0ca" +
            "13b25aa26cb4a648cb9b9d1be65b2c0924a66c54d545ec1b7374f4872e99f096", block(key(1, 0xFF), 2));
    }

    @Test
    void shouldAgreeWithTheJdkForAnyKeyAndCounter() throws GeneralSecurityException
    {
        final Random random = new Random(1);
        final byte[] key = new byte[GameRandom.KEY_BYTES];
        for (int i = 0; i < 100; i++)
        {
            random.nextBytes(key);
            final long number = random.nextLong() >>> 3;
            final byte[] nonce = ByteBuffer.allocate(12).order(LITTLE_ENDIAN).putInt((int)(number >>> 32)).array();
            final Cipher cipher = Cipher.getInstance("ChaCha20");
            cipher.init(Cipher.ENCRYPT_MODE, new SecretKeySpec(key, "ChaCha20"),
                new ChaCha20ParameterSpec(nonce, (int)number));

            assertEquals(HexFormat.of().formatHex(cipher.doFinal(new byte[64])), block(key, number));
        }
    }

    @Test
    void shouldContinueFromEachStateUnderTheSameKey()
    {
        final GameRandom random = keyed(key(3, 3), -10);
        final long[] numbers = LongStream.generate(random::nextLong).limit(20).toArray();
        assertEquals(10, random.state());

        for (int i = numbers.length - 1; i >= 0; i--)
        {
            random.restore(i - 10);
            assertEquals(numbers[i], random.nextLong());
            assertEquals(numbers[i], keyed(key(3, 3), i - 10).nextLong());
        }
    }

    @Test
    void shouldStaySplitMix64WithoutAKey()
    {
        assertArrayEquals(LongStream.generate(new SplittableRandom(7)::nextLong).limit(20).toArray(),
            LongStream.generate(new GameRandom(7)::nextLong).limit(20).toArray());
        assertEquals(new GameRandom(7).nextLong(), keyed(new byte[0], 7).nextLong());
        assertThrows(IllegalArgumentException.class, () -> keyed(new byte[16], 7));
    }

    private static byte[] key(final int index, final int value)
    {
        final byte[] key = new byte[GameRandom.KEY_BYTES];
        key[index] = (byte)value;
        return key;
    }

    private static GameRandom keyed(final byte[] key, final long state)
    {
        final GameRandom random = new GameRandom(state);
        random.useKey(new UnsafeBuffer(key));
        return random;
    }

    private static String block(final byte[] key, final long number)
    {
        final ByteBuffer bytes = ByteBuffer.allocate(64).order(LITTLE_ENDIAN);
        LongStream.generate(keyed(key, 8 * number)::nextLong).limit(8).forEach(bytes::putLong);
        return HexFormat.of().formatHex(bytes.array());
    }
}
