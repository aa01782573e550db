package io.muster.node.metrics;

import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/** The reply to one scrape. It groups the samples by metric, in whichever order they are added. */
public final class MetricsText
{
    private final Map<String, Metric> metrics = new TreeMap<>();

    /**
     * Returns a counter if the name ends in {@code _total}, or else a gauge.
     *
     * @param help one line; the first one for a name counts.
     */
    public Metric metric(final String name, final String help)
    {
        return metric(name, name.endsWith("_total") ? "counter" : "gauge", help);
    }

    Metric metric(final String name, final String type, final String help)
    {
        return metrics.computeIfAbsent(name, (ignored) -> new Metric(name, type, help));
    }

    /**
     * Adds the samples of another reply, each with further labels.
     *
     * @param isWanted selects metrics by their names.
     * @param labels   names and values in turn, without characters to escape. A sample keeps a label that it has.
     */
    public void include(final String reply, final Predicate<String> isWanted, final String... labels)
    {
        String help = "";
        Metric metric = null;
        for (final String line : reply.lines().toList())
        {
            final String[] words = line.split(" ", 4);
            if (line.startsWith("# HELP "))
            {
                help = words[3];
            }
            else if (line.startsWith("# TYPE "))
            {
                metric = isWanted.test(words[2]) ? metric(words[2], words[3], help) : null;
            }
            else if (metric != null)
            {
                metric.lines.append(labelled(line, labels)).append('\n');
            }
        }
    }

    private static String labelled(final String sample, final String... labels)
    {
        String line = sample;
        for (int i = labels.length - 2; i >= 0; i -= 2)
        {
            final String name = labels[i] + "=\"";
            final String label = "{" + name + labels[i + 1] + '"';
            if (!line.contains("{" + name) && !line.contains("," + name))
            {
                line = line.contains("{") ? line.replaceFirst("\\{", label + ",") :
                    line.replaceFirst(" ", label + "} ");
            }
        }
        return line;
    }

    @Override
    public String toString()
    {
        final StringBuilder text = new StringBuilder();
        metrics.values().forEach((metric) -> text.append(metric.lines));
        return text.toString();
    }

    /** The samples that have one name. */
    public static final class Metric
    {
        private final String name;
        private final StringBuilder lines = new StringBuilder();

        private Metric(final String name, final String type, final String help)
        {
            this.name = name;
            lines.append("# HELP ").append(name).append(' ').append(escape(help))
                .append("\n# TYPE ").append(name).append(' ').append(type).append('\n');
        }

        /** @param labels names and values in turn. A value must come from a small set, unlike the id of a user. */
        public Metric add(final double value, final String... labels)
        {
            return add("", value, labels);
        }

        Metric add(final String suffix, final double value, final String... labels)
        {
            lines.append(name).append(suffix);
            for (int i = 0; i < labels.length; i += 2)
            {
                lines.append(i == 0 ? '{' : ',').append(labels[i]).append("=\"")
                    .append(escape(labels[i + 1]).replace("\"", "\\\"")).append('"');
            }
            lines.append(labels.length == 0 ? " " : "} ")
                .append(value == (long)value ? Long.toString((long)value) : Double.toString(value)).append('\n');
            return this;
        }

        private static String escape(final String text)
        {
            return text.replace("\\", "\\\\").replace("\n", "\\n");
        }
    }
}
