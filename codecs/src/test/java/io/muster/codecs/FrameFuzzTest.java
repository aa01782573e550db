package io.muster.codecs;

import io.muster.codecs.fuzz.FrameMutator;
import org.junit.jupiter.api.Test;

/** Fuzzes the same frames in every run. */
class FrameFuzzTest
{
    private static final int FRAMES = 500_000;

    private final FrameFuzzer fuzzer = new FrameFuzzer(new FrameMutator());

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
