package io.muster.node.metrics;

import org.junit.jupiter.api.Test;

import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertTrue;

class CommandLatencyTest
{
    private static final long S = TimeUnit.SECONDS.toNanos(1);

    private final DurationHistogram histogram = new DurationHistogram("h", "help");
    private final CommandLatency latency = new CommandLatency(histogram);

    @Test
    void shouldMeasureEachCommandOnceButNotTheRegistration()
    {
        latency.reset();
        latency.onSent(0, 1);
        latency.onSent(S, 3);
        latency.onSent(2 * S, 3);
        latency.onSent(3 * S, 4);
        latency.onApplied(4 * S, 2);
        latency.onApplied(5 * S, 2);
        latency.onApplied(8 * S, 4);

        expect(3 + 7 + 5, 3);
    }

    @Test
    void shouldCountCommandsBeyondItsLimitButNoneOfAnEarlierIncarnation()
    {
        latency.onSent(0, 9);
        latency.reset();
        final int commands = CommandLatency.CYCLES_MAX + 10;
        IntStream.rangeClosed(1, commands).forEach((i) -> latency.onSent(S, 1 + i));
        latency.onApplied(3 * S, 1 + commands);

        expect(2 * commands, commands);
    }

    private void expect(final int seconds, final int count)
    {
        final MetricsText text = new MetricsText();
        histogram.writeTo(text);
        assertTrue(text.toString().endsWith("h_sum " + seconds + "\nh_count " + count + "\n"), text::toString);
    }
}
