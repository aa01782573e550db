package io.muster.console.load.run;

import io.muster.bots.load.LoadCount;
import io.muster.bots.load.LoadInterval;
import io.muster.bots.load.ResponseKind;
import org.HdrHistogram.Histogram;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.DataFormatException;

/**
 * The measurements of a span of time. Histograms are added, since percentiles cannot be.
 *
 * @param responsesUs compressed histograms.
 * @param peaks       the highest value of each metric, by the name of the node.
 */
public record Measurements(
    Map<LoadCount, Long> counts,
    Map<String, Long> refusals,
    Map<ResponseKind, byte[]> responsesUs,
    Map<ServerMetric, Map<String, Double>> peaks)
{
    static Measurements empty()
    {
        return new Measurements(new TreeMap<>(), new TreeMap<>(), new TreeMap<>(), new TreeMap<>());
    }

    /** Returns the measurements of players in one second. */
    public static Measurements of(final LoadInterval interval)
    {
        final Map<ResponseKind, byte[]> compressed = new TreeMap<>();
        interval.responsesUs().forEach((kind, histogram) -> compressed.put(kind, compress(histogram)));
        return new Measurements(interval.counts(), interval.refusals(), compressed, Map.of());
    }

    /** Returns one value of one node. */
    public static Measurements of(final String node, final ServerMetric metric, final double value)
    {
        return new Measurements(Map.of(), Map.of(), Map.of(), Map.of(metric, Map.of(node, value)));
    }

    void add(final Measurements other)
    {
        other.counts.forEach((key, count) -> counts.merge(key, count, Long::sum));
        other.refusals.forEach((code, count) -> refusals.merge(code, count, Long::sum));
        other.peaks.forEach((metric, nodes) -> nodes.forEach((node, value) ->
            peaks.computeIfAbsent(metric, (absent) -> new TreeMap<>()).merge(node, value, Math::max)));
        for (final ResponseKind kind : other.responsesUs.keySet())
        {
            final Histogram sum = histogramUs(kind);
            sum.add(other.histogramUs(kind));
            responsesUs.put(kind, compress(sum));
        }
    }

    public long count(final LoadCount count)
    {
        return counts.getOrDefault(count, 0L);
    }

    /** Returns the highest value of a node, or NaN if there is none. */
    public double peak(final ServerMetric metric, final String node)
    {
        return peaks.getOrDefault(metric, Map.of()).getOrDefault(node, Double.NaN);
    }

    /** Returns a copy of the response times. */
    public Histogram histogramUs(final ResponseKind kind)
    {
        final Histogram histogram = new Histogram(LoadInterval.DIGITS);
        try
        {
            if (responsesUs.containsKey(kind))
            {
                histogram.add(Histogram.decodeFromCompressedByteBuffer(ByteBuffer.wrap(responsesUs.get(kind)), 0));
            }
            return histogram;
        }
        catch (final DataFormatException ex)
        {
            throw new IllegalArgumentException("a histogram is damaged", ex);
        }
    }

    private static byte[] compress(final Histogram histogram)
    {
        final ByteBuffer buffer = ByteBuffer.allocate(histogram.getNeededByteBufferCapacity());
        return Arrays.copyOf(buffer.array(), histogram.encodeIntoCompressedByteBuffer(buffer));
    }
}
