package io.muster.game;

import org.agrona.DirectBuffer;

import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * The key stream of ChaCha20 (RFC 8439) for a nonce of zero, as little-endian numbers. The block counter has 64 bits,
 * so its upper half takes the place of the first word of the RFC's nonce.
 * <p>
 * The JDK's cipher allocates whenever its position is set, and cannot cross a multiple of 2^32 blocks.
 */
final class ChaCha20
{
    private static final int WORDS = 16;
    private static final int KEY_WORD = 4;
    private static final int COUNTER_WORD = 12;
    private static final int DOUBLE_ROUNDS = 10;

    private final int[] input = Arrays.copyOf(new int[]{ 0x61707865, 0x3320646e, 0x79622d32, 0x6b206574 }, WORDS);
    private final int[] block = new int[WORDS];
    private long blockNumber = -1;

    /** @param key of {@link GameRandom#KEY_BYTES}. */
    ChaCha20(final DirectBuffer key)
    {
        for (int i = KEY_WORD; i < COUNTER_WORD; i++)
        {
            input[i] = key.getInt((i - KEY_WORD) * Integer.BYTES, ByteOrder.LITTLE_ENDIAN);
        }
    }

    /** Returns the number with an unsigned index. A block has eight numbers. */
    long at(final long index)
    {
        if (blockNumber != index >>> 3)
        {
            blockNumber = index >>> 3;
            computeBlock();
        }
        final int word = 2 * (int)(index & 7);
        return Integer.toUnsignedLong(block[word]) | (long)block[word + 1] << Integer.SIZE;
    }

    private void computeBlock()
    {
        input[COUNTER_WORD] = (int)blockNumber;
        input[COUNTER_WORD + 1] = (int)(blockNumber >>> Integer.SIZE);
        System.arraycopy(input, 0, block, 0, WORDS);
        for (int i = 0; i < DOUBLE_ROUNDS; i++)
        {
            quarterRound(0, 4, 8, 12);
            quarterRound(1, 5, 9, 13);
            quarterRound(2, 6, 10, 14);
            quarterRound(3, 7, 11, 15);
            quarterRound(0, 5, 10, 15);
            quarterRound(1, 6, 11, 12);
            quarterRound(2, 7, 8, 13);
            quarterRound(3, 4, 9, 14);
        }
        for (int i = 0; i < WORDS; i++)
        {
            block[i] += input[i];
        }
    }

    private void quarterRound(final int a, final int b, final int c, final int d)
    {
        mix(a, b, d, 16);
        mix(c, d, b, 12);
        mix(a, b, d, 8);
        mix(c, d, b, 7);
    }

    private void mix(final int sum, final int added, final int rotated, final int bits)
    {
        block[sum] += block[added];
        block[rotated] = Integer.rotateLeft(block[rotated] ^ block[sum], bits);
    }
}
