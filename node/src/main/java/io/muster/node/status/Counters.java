package io.muster.node.status;

import io.muster.node.metrics.CounterNames;
import io.muster.node.metrics.DurationHistogram;
import io.muster.node.metrics.MetricsText;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;
import org.agrona.concurrent.status.CountersManager;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;

import static org.agrona.concurrent.status.CountersReader.COUNTER_LENGTH;
import static org.agrona.concurrent.status.CountersReader.METADATA_LENGTH;

/**
 * The counters of one process. Any thread may create a counter at the start. One thread increments it, or several
 * threads with {@link AtomicCounter#increment}. Names of counters that only rise end in {@code _total}; the others are
 * gauges.
 */
public final class Counters
{
    /** Maximum number of counters in a process. */
    public static final int COUNTERS_MAX = 768;

    private final CountersManager manager = new CountersManager(
        new UnsafeBuffer(ByteBuffer.allocateDirect(COUNTERS_MAX * METADATA_LENGTH)),
        new UnsafeBuffer(ByteBuffer.allocateDirect(COUNTERS_MAX * COUNTER_LENGTH)),
        StandardCharsets.US_ASCII);
    private final Map<String, NamedCounter> byName = new TreeMap<>();
    private final Map<String, Sample> samples = new TreeMap<>();
    private final Map<String, DurationHistogram> histograms = new TreeMap<>();

    /** A counter with its name and description. */
    record NamedCounter(String name, String sentence, AtomicCounter counter)
    {
    }

    private record Sample(String metric, String sentence, String[] labels, AtomicLong value)
    {
    }

    /**
     * Creates a counter.
     *
     * @param name     lower case letters, digits and underscores; must be unique.
     * @param sentence describes what it counts, without a full stop.
     */
    public synchronized AtomicCounter counter(final String name, final String sentence)
    {
        if (!name.matches("[a-z][a-z0-9_]{0,63}") || byName.containsKey(name))
        {
            throw new IllegalArgumentException("the counter name " + name + " is invalid or in use");
        }
        final AtomicCounter counter = manager.newCounter(name);
        byName.put(name, new NamedCounter(name, sentence, counter));
        return counter;
    }

    /** Returns the histogram of a metric, which only {@code /metrics} shows. The first call creates it. */
    public synchronized DurationHistogram histogram(final String metric, final String sentence)
    {
        return histograms.computeIfAbsent(metric, (name) -> new DurationHistogram(name, sentence));
    }

    /**
     * Returns a value that only {@code /metrics} shows. The first call with a name and labels creates it.
     *
     * @param metric the whole name, with a base unit.
     * @param labels names and values in turn.
     */
    public synchronized AtomicLong sample(final String metric, final String sentence, final String... labels)
    {
        return samples.computeIfAbsent(metric + Arrays.toString(labels),
            (key) -> new Sample(metric, sentence, labels, new AtomicLong())).value;
    }

    /** Adds the counters, samples and histograms. */
    synchronized void writeTo(final MetricsText text, final CounterNames names)
    {
        byName.values().forEach((it) -> names.write(text, it.name, it.sentence, it.counter.get()));
        samples.values().forEach((it) -> text.metric(it.metric, it.sentence).add(it.value.get(), it.labels));
        histograms.values().forEach((histogram) -> histogram.writeTo(text));
    }

    /** Returns the present value of a counter, which must exist. */
    public synchronized long value(final String name)
    {
        final NamedCounter entry = byName.get(name);
        if (entry == null)
        {
            throw new IllegalArgumentException("there is no counter " + name);
        }
        return entry.counter.get();
    }

    /** Returns the feature level that a master or a link to it has counted, or 0 while that is unknown. */
    public long featureLevel()
    {
        return entries().stream().filter((it) -> it.name().endsWith("feature_level"))
            .mapToLong((it) -> it.counter().get()).max().orElse(0);
    }

    /** Returns all counters in the order of their names. */
    synchronized Collection<NamedCounter> entries()
    {
        return byName.values().stream().toList();
    }
}
