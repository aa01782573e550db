package io.muster.benchmarks.frames;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.management.ThreadMXBean;
import io.muster.codecs.InputEncoder;
import io.muster.codecs.JoinEncoder;
import io.muster.codecs.LoginEncoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.OutputAckEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.frame.Flow;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.IntSupplier;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

import static io.muster.codecs.frame.MusterFrames.FRAMES;

/** Measures both checks on the same frames in alternating rounds, by the processor time of its thread. */
final class FramesBenchmark
{
    private static final Flow RECEIVED = Flow.of("player>session,master");
    /** A power of two. */
    private static final int FRAME_COUNT = 1_024;
    private static final int WARM_UP_ROUNDS = 3;
    private static final int ROUNDS = 15;
    private static final int PAYLOAD_BYTES_MAX = 64;

    private final ThreadMXBean threads = (ThreadMXBean)ManagementFactory.getThreadMXBean();
    private final HandwrittenCheck handwritten = new HandwrittenCheck();
    private final DirectBuffer[] frames = frames();
    private final int checks;

    /** @param checks of each kind in one round. */
    FramesBenchmark(final int checks)
    {
        this.checks = checks;
    }

    /** Returns the medians of the rounds. */
    ObjectNode run()
    {
        final List<CheckCost> ofGenerated = new ArrayList<>();
        final List<CheckCost> ofHandwritten = new ArrayList<>();
        for (int round = 0; round < WARM_UP_ROUNDS + ROUNDS; round++)
        {
            ofGenerated.add(measure(this::checkGenerated));
            ofHandwritten.add(measure(this::checkHandwritten));
        }
        final double generatedNs = median(ofGenerated, CheckCost::ns);
        final double handwrittenNs = median(ofHandwritten, CheckCost::ns);
        return JsonNodeFactory.instance.objectNode()
            .put("checks", checks).put("rounds", ROUNDS)
            .put("generatedNs", generatedNs).put("generatedBytes", median(ofGenerated, CheckCost::bytes))
            .put("handwrittenNs", handwrittenNs).put("handwrittenBytes", median(ofHandwritten, CheckCost::bytes))
            .put("ratio", generatedNs / handwrittenNs);
    }

    private CheckCost measure(final IntSupplier round)
    {
        final long startBytes = threads.getCurrentThreadAllocatedBytes();
        final long startNs = threads.getCurrentThreadCpuTime();
        final int accepted = round.getAsInt();
        final double ns = threads.getCurrentThreadCpuTime() - startNs;
        final double bytes = threads.getCurrentThreadAllocatedBytes() - startBytes;
        if (accepted != checks)
        {
            throw new IllegalStateException("a check has refused " + (checks - accepted) + " valid frames");
        }
        return new CheckCost(ns / checks, bytes / checks);
    }

    /** Each check has its own loop, so that the compiler can inline it. */
    private int checkGenerated()
    {
        int accepted = 0;
        for (int i = 0; i < checks; i++)
        {
            final DirectBuffer frame = frames[i & FRAME_COUNT - 1];
            accepted += FRAMES.check(RECEIVED, frame, 0, frame.capacity()) == RefusalCode.NONE ? 1 : 0;
        }
        return accepted;
    }

    private int checkHandwritten()
    {
        int accepted = 0;
        for (int i = 0; i < checks; i++)
        {
            accepted += handwritten.accepts(frames[i & FRAME_COUNT - 1]) ? 1 : 0;
        }
        return accepted;
    }

    private static double median(final List<CheckCost> rounds, final ToDoubleFunction<CheckCost> value)
    {
        return rounds.stream().skip(WARM_UP_ROUNDS).mapToDouble(value).sorted().toArray()[ROUNDS / 2];
    }

    /** Returns valid frames in random order. Of ten, seven are an Input, and one is each of the other messages. */
    static DirectBuffer[] frames()
    {
        final Random random = new Random(1);
        return Stream.generate(() -> frame(random)).limit(FRAME_COUNT).toArray(DirectBuffer[]::new);
    }

    private static DirectBuffer frame(final Random random)
    {
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        final MessageHeaderEncoder header = new MessageHeaderEncoder();
        final byte[] bytes = new byte[random.nextInt(PAYLOAD_BYTES_MAX)];
        final int length = switch (random.nextInt(10))
        {
            case 0 -> new LoginEncoder().wrapAndApplyHeader(buffer, 0, header).name("ada").limit();
            case 1 -> new JoinEncoder().wrapAndApplyHeader(buffer, 0, header)
                .putJoinData(bytes, 0, bytes.length).limit();
            case 2 -> new OutputAckEncoder().wrapAndApplyHeader(buffer, 0, header).limit();
            default -> new InputEncoder().wrapAndApplyHeader(buffer, 0, header)
                .putPayload(bytes, 0, bytes.length).limit();
        };
        return new UnsafeBuffer(buffer.byteArray(), 0, length);
    }

    /** The processor time and the allocated bytes of one check. */
    private record CheckCost(double ns, double bytes)
    {
    }
}
