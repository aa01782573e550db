package io.muster.admin.monitor;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/** The samples of the last day. Any thread may use it. */
final class RateHistory
{
    static final int POINTS_MAX = 600;

    private static final long KEPT_MS = TimeUnit.DAYS.toMillis(1);

    private final Deque<RateSample> samples = new ArrayDeque<>();

    synchronized void add(final RateSample sample)
    {
        samples.add(sample);
        while (samples.getFirst().timeMs() < sample.timeMs() - KEPT_MS)
        {
            samples.removeFirst();
        }
    }

    /** Returns an array for each series. A point has the highest values of its interval, so that no peak is hidden. */
    synchronized ObjectNode series(final long nowMs, final long spanMs)
    {
        final Map<Long, RateSample> points = new TreeMap<>();
        samples.stream().filter((sample) -> sample.timeMs() > nowMs - spanMs)
            .forEach((sample) -> points.merge(sample.timeMs() * POINTS_MAX / spanMs, sample, RateSample::max));
        final ObjectNode json = JsonNodeFactory.instance.objectNode();
        final ArrayNode times = json.putArray("timeMs");
        points.values().forEach((point) -> times.add(point.timeMs()));
        for (final String name : RateSample.NAMES)
        {
            final ArrayNode values = json.putArray(name);
            points.values().forEach((point) -> values.add(point.rounded(name)));
        }
        return json;
    }
}
