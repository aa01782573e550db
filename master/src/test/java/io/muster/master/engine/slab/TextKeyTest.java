package io.muster.master.engine.slab;

import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.SplittableRandom;

import static org.junit.jupiter.api.Assertions.assertEquals;

class TextKeyTest
{
    private static final int BYTES_MAX = 32;

    /** Each buffer ends with the text, so that a read behind it throws. */
    @Test
    void shouldPadTextsOfEveryLengthAtEveryOffset()
    {
        final SplittableRandom random = new SplittableRandom(1);
        for (int offset = 0; offset <= 2 * Long.BYTES; offset++)
        {
            for (int length = 0; length <= BYTES_MAX; length++)
            {
                final byte[] bytes = new byte[offset + length];
                random.nextBytes(bytes);
                final ByteBuffer padded =
                    ByteBuffer.allocate(BYTES_MAX).order(ByteOrder.LITTLE_ENDIAN).put(bytes, offset, length);
                for (int at = 0; at < BYTES_MAX; at += Long.BYTES)
                {
                    assertEquals(padded.getLong(at), TextKey.word(new UnsafeBuffer(bytes), offset, length, at),
                        length + " bytes at " + offset);
                }
            }
        }
    }
}
