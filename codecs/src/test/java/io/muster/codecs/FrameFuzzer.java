package io.muster.codecs;

import com.sun.management.ThreadMXBean;
import io.muster.codecs.frame.Flow;
import io.muster.codecs.frame.FrameSchema;
import io.muster.codecs.frame.MessageVisitor;
import io.muster.codecs.fuzz.FrameMutator;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.lang.management.ManagementFactory;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

import static io.muster.codecs.frame.MusterFrames.FRAMES;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * Checks mutated frames of every message with every flow of the schema. The buffer ends with the frame, so a read
 * outside of it throws. {@code -Dseed=…} repeats a failure.
 */
final class FrameFuzzer
{
    private static final int SAMPLES = 8;
    private static final int FRAME_BYTES_MAX = 4_096;
    private static final int WARM_UP = 200_000;

    private final SchemaFile schemaFile = SchemaFile.of("muster");
    private final List<Flow> entries = entries();
    private final FrameMutator mutator;
    private final DirectBuffer[] originals;
    private long admitted;
    private long dataRead;

    FrameFuzzer(final FrameMutator mutator)
    {
        this.mutator = mutator;
        originals = originals();
    }

    /** Asserts that the check of a frame neither throws nor allocates. */
    void checkFrames(final int frames)
    {
        assertDoesNotThrow(() -> check(WARM_UP, null), mutator::toString);
        final ThreadMXBean threads = (ThreadMXBean)ManagementFactory.getThreadMXBean();
        // The count begins inside the lambda, because linking a lambda allocates.
        final long allocated = assertDoesNotThrow(() ->
        {
            final long before = threads.getCurrentThreadAllocatedBytes();
            check(frames, null);
            return threads.getCurrentThreadAllocatedBytes() - before;
        }, mutator::toString);

        assertTrue(allocated < frames / 10, allocated + " bytes allocated, " + mutator);
        assertTrue(admitted > frames / 10, "only " + admitted + " passed, " + mutator);
    }

    /** Asserts that every field of an admitted frame lies within the frame. */
    void readFrames(final int frames)
    {
        assertDoesNotThrow(() -> check(frames, boundsChecker()), mutator::toString);

        assertTrue(dataRead > frames / 20, "only " + dataRead + " texts and bytes were read, " + mutator);
    }

    /**
     * Checks every other frame with the flow of its original, since most flows refuse it after the header.
     *
     * @param visitor reads the admitted frames, or null.
     */
    private void check(final int count, final MessageVisitor visitor)
    {
        for (int i = 0; i < count; i++)
        {
            final DirectBuffer original = originals[mutator.random().nextInt(originals.length)];
            final DirectBuffer frame = mutator.mutate(original, original.capacity());
            final Flow entry = i % 2 == 0 ?
                FRAMES.flowOf(FrameSchema.templateId(original, 0)) : entries.get(i / 2 % entries.size());
            if (FRAMES.check(entry, frame, 0, frame.capacity()) == RefusalCode.NONE)
            {
                admitted++;
                assertTrue(visitor == null || FRAMES.visit(frame, 0, frame.capacity(), visitor));
            }
        }
    }

    /** The schema reads the numbers itself, but passes only the index and the length of texts and bytes. */
    private MessageVisitor boundsChecker()
    {
        return (MessageVisitor)Proxy.newProxyInstance(
            MessageVisitor.class.getClassLoader(), new Class<?>[]{ MessageVisitor.class }, (proxy, method, values) ->
            {
                if (values != null && values.length > 1 && values[1] instanceof DirectBuffer buffer)
                {
                    buffer.boundsCheck((int)values[2], (int)values[3]);
                    dataRead++;
                }
                return null;
            });
    }

    /** Returns the flows of the schema, and those of the entry points that accept several of them. */
    private List<Flow> entries()
    {
        final Stream<String> ofMessages = schemaFile.messages().stream().map((message) -> message.semanticType());
        final Stream<String> combined = Stream.of("player>session,master", "match,master>match");
        return Stream.concat(Stream.concat(ofMessages, combined).map(Flow::of), Stream.of(Flow.ANY))
            .distinct().toList();
    }

    private DirectBuffer[] originals()
    {
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        final Random random = new Random(mutator.random().nextLong());
        return schemaFile.messages().stream().flatMap((message) -> Stream.generate(() ->
        {
            final int length = new GeneratedCodec(schemaFile, message).write(buffer, 0, random).length();
            return new UnsafeBuffer(Arrays.copyOf(buffer.byteArray(), Math.min(length, FRAME_BYTES_MAX)));
        }).limit(SAMPLES)).toArray(DirectBuffer[]::new);
    }
}
