package io.muster.server.alert;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** The latest scrapes of a server's own metrics, one for each minute. A series is a name with its labels. */
final class MetricHistory
{
    static final int MINUTES_MAX = 15;

    /** The newest is the first. */
    private final List<Map<String, Double>> scrapes = new ArrayList<>();

    /** Adds a scrape. The series of a node that has not replied keep their values, so no counter seems to jump. */
    void add(final String text, final Predicate<String> isWanted)
    {
        final Map<String, Double> scrape = new HashMap<>(scrapes.isEmpty() ? Map.of() : scrapes.get(0));
        text.lines().filter(isWanted).forEach((line) -> scrape.put(
            line.substring(0, line.lastIndexOf(' ')), Double.valueOf(line.substring(line.lastIndexOf(' ') + 1))));
        scrapes.add(0, scrape);
        if (scrapes.size() > MINUTES_MAX + 1)
        {
            scrapes.remove(scrapes.size() - 1);
        }
    }

    /** Returns the sum of the series of a name. @param label is a part of their labels, or empty. */
    double sum(final String name, final String label)
    {
        return sum(scrapes.get(0), name, label);
    }

    double max(final String name, final String label)
    {
        return scrapes.get(0).entrySet().stream().filter((it) -> matches(it.getKey(), name, label))
            .mapToDouble(Map.Entry::getValue).max().orElse(0);
    }

    /** Returns the rise of a sum within some minutes, or since the first scrape. */
    double increase(final String name, final String label, final int minutes)
    {
        return sum(name, label) - sum(scrapes.get(Math.min(minutes, scrapes.size() - 1)), name, label);
    }

    /** Returns the part of a histogram's recent values that exceed a bound of its buckets; NaN without values. */
    double partAbove(final String histogram, final String bound, final int minutes)
    {
        return 1 - increase(histogram + "_bucket", "le=\"" + bound + '"', minutes) /
            increase(histogram + "_count", "", minutes);
    }

    private static double sum(final Map<String, Double> scrape, final String name, final String label)
    {
        return scrape.entrySet().stream().filter((it) -> matches(it.getKey(), name, label))
            .mapToDouble(Map.Entry::getValue).sum();
    }

    private static boolean matches(final String series, final String name, final String label)
    {
        return (series.equals(name) || series.startsWith(name + "{")) && series.contains(label);
    }
}
