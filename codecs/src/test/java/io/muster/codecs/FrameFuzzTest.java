package io.muster.codecs;

import com.sun.management.ThreadMXBean;
import io.muster.codecs.frame.Flow;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;

import static io.muster.codecs.frame.MusterFrames.FRAMES;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * Checks mutated frames of every message with the flow of every entry point. The buffer ends with the frame, so a read
 * outside of it throws. {@code -Dseed=…} repeats a failure, {@code -Dframes=…} sets the number of frames.
 */
class FrameFuzzTest
{
    private static final int SAMPLES = 8;
    private static final int CHANGES_MAX = 4;
    private static final int FRAME_BYTES_MAX = 4_096;
    private static final int WARM_UP = 200_000;
    private static final List<Flow> ENTRIES = List.of(
        Flow.of("player>session,master"),
        Flow.of("session,master>player"),
        Flow.of("node>master"),
        Flow.of("master>node"),
        Flow.of("client>replica"),
        Flow.of("replica>client"),
        Flow.of("replica>replica"),
        Flow.of("session>game"),
        Flow.of("game>session"),
        Flow.ANY);

    private final long seed = Long.getLong("seed", new Random().nextLong());
    private final SplittableRandom random = new SplittableRandom(seed);
    private final byte[][] originals = originals();
    private final byte[] bytes = new byte[FRAME_BYTES_MAX];
    private final UnsafeBuffer frame = new UnsafeBuffer(0, 0);
    private long admitted;

    @Test
    void shouldNeitherThrowNorReadOutsideTheFrameNorAllocate()
    {
        final int frames = Integer.getInteger("frames", 10_000_000);
        check(WARM_UP);
        final ThreadMXBean threads = (ThreadMXBean)ManagementFactory.getThreadMXBean();
        final long before = threads.getCurrentThreadAllocatedBytes();
        check(frames);
        final long allocated = threads.getCurrentThreadAllocatedBytes() - before;

        assertTrue(allocated < frames / 10, allocated + " bytes allocated, -Dseed=" + seed);
        assertTrue(admitted > frames / 100, "only " + admitted + " passed, -Dseed=" + seed);
    }

    private void check(final int frames)
    {
        for (int i = 0; i < frames; i++)
        {
            final byte[] original = originals[random.nextInt(originals.length)];
            final int length = random.nextInt(CHANGES_MAX) == 0 ? random.nextInt(original.length + 1) : original.length;
            System.arraycopy(original, 0, bytes, 0, length);
            for (int changes = random.nextInt(CHANGES_MAX); changes > 0 && length > 0; changes--)
            {
                bytes[random.nextInt(length)] = (byte)random.nextInt(-2, 1 << Byte.SIZE);
            }
            frame.wrap(bytes, 0, length);
            try
            {
                final Flow entry = ENTRIES.get(i % ENTRIES.size());
                admitted += FRAMES.check(entry, frame, 0, length) == RefusalCode.NONE ? 1 : 0;
            }
            catch (final RuntimeException ex)
            {
                throw new IllegalStateException("frame " + i + ", -Dseed=" + seed, ex);
            }
        }
    }

    private byte[][] originals()
    {
        final SchemaFile schemaFile = SchemaFile.of("muster");
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        return schemaFile.messages().stream().flatMap((message) -> new Random(seed).ints(SAMPLES).mapToObj((sample) ->
        {
            final int length = new GeneratedCodec(schemaFile, message).write(buffer, 0, new Random(sample)).length();
            final byte[] original = new byte[Math.min(length, FRAME_BYTES_MAX)];
            buffer.getBytes(0, original);
            return original;
        })).toArray(byte[][]::new);
    }
}
