package io.muster.codecs;

import io.muster.codecs.fuzz.FrameMutator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.Random;

/** Fuzzes other frames in every run. {@code -Dframes=…} sets their number. */
@Tag("simulation")
class FrameFuzzIT
{
    private static final int FRAMES = Integer.getInteger("frames", 10_000_000);

    private final FrameFuzzer fuzzer = new FrameFuzzer(new FrameMutator(Long.getLong("seed", new Random().nextLong())));

    @Test
    void shouldNeitherThrowNorReadOutsideTheFrameNorAllocate()
    {
        fuzzer.checkFrames(FRAMES);
    }

    @Test
    void shouldReadEveryFieldOfAnAdmittedFrameWithinTheFrame()
    {
        fuzzer.readFrames(FRAMES / 5);
    }
}
