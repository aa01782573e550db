package io.muster.benchmarks.frames;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.frame.FrameSchema;
import io.muster.codecs.fuzz.FrameMutator;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Test;

import java.util.List;

import static io.muster.codecs.frame.MusterFrames.FRAMES;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class FramesBenchmarkTest
{
    @Test
    void shouldReportTimeAndAllocationOfBothChecks()
    {
        final ObjectNode result = new FramesBenchmark(200_000).run();

        for (final String check : List.of("generated", "handwritten"))
        {
            assertTrue(result.path(check + "Ns").asDouble() > 0, result::toPrettyString);
            assertEquals(0, result.path(check + "Bytes").asDouble(-1), 0.1, result::toPrettyString);
        }
    }

    /** A reference that checks less would be faster for that reason alone. */
    @Test
    void shouldAcceptTheSameFramesWithBothChecks()
    {
        final FrameMutator mutator = new FrameMutator();
        final HandwrittenCheck handwritten = new HandwrittenCheck();
        final DirectBuffer[] originals = FramesBenchmark.frames();
        for (int i = 0; i < 500_000; i++)
        {
            final DirectBuffer original = originals[i % originals.length];
            final DirectBuffer frame = mutator.mutate(original, original.capacity());
            if (frame.capacity() < MessageHeaderDecoder.ENCODED_LENGTH ||
                FrameSchema.templateId(frame, 0) == FrameSchema.templateId(original, 0))
            {
                assertEquals(FRAMES.isWhole(frame, 0, frame.capacity()), handwritten.accepts(frame), mutator::toString);
            }
        }
    }
}
