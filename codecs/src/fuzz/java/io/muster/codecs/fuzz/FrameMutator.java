package io.muster.codecs.fuzz;

import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.SplittableRandom;

/** A source of corrupt copies of valid frames, for the tests of several modules. The same seed gives the same ones. */
public final class FrameMutator
{
    private static final int FRAME_BYTES_MAX = 8_192;
    private static final int EXTRA_BYTES_MAX = 40;
    private static final int CHANGES_MAX = 3;

    private final long seed;
    private final SplittableRandom random;
    private final byte[] bytes = new byte[FRAME_BYTES_MAX + EXTRA_BYTES_MAX];
    private final UnsafeBuffer frame = new UnsafeBuffer(0, 0);

    /** Uses the seed of {@code -Dseed=…}, or a fixed one. */
    public FrameMutator()
    {
        this(Long.getLong("seed", 1));
    }

    public FrameMutator(final long seed)
    {
        this.seed = seed;
        random = new SplittableRandom(seed);
    }

    /** Returns the generator, so that the other choices of a test depend on the same seed. */
    public SplittableRandom random()
    {
        return random;
    }

    /**
     * Returns a copy of a frame with up to three changed bytes. Some copies are shorter, and some are longer. The
     * buffer ends with the frame, so a read outside of it throws. It is valid until the next call. Allocates nothing.
     */
    public DirectBuffer mutate(final DirectBuffer original, final int originalLength)
    {
        final int length = switch (random.nextInt(16))
        {
            case 0, 1, 2, 3 -> random.nextInt(originalLength + 1);
            case 4, 5 -> originalLength + random.nextInt(EXTRA_BYTES_MAX);
            default -> originalLength;
        };
        original.getBytes(0, bytes, 0, Math.min(length, originalLength));
        for (int changes = random.nextInt(CHANGES_MAX + 1); changes > 0 && length > 0; changes--)
        {
            // Zeros make earlier versions and empty blocks, so they are more frequent than other values.
            bytes[random.nextInt(length)] = random.nextInt(8) == 0 ? 0 : (byte)random.nextInt(-2, 1 << Byte.SIZE);
        }
        frame.wrap(bytes, 0, length);
        return frame;
    }

    /** Returns the seed and the last frame, for the message of a failure. */
    @Override
    public String toString()
    {
        return "-Dseed=" + seed + ", frame " + BitUtil.toHex(bytes, 0, frame.capacity());
    }
}
