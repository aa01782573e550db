package io.muster.node.metrics;

import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Converts the counters of {@code /status} to metrics. A metric has a base unit, and begins with the kind of its node
 * unless it means the same on all kinds. So the sum over a name has a meaning.
 */
public final class CounterNames
{
    /** The type of the media driver's counter of sent NAKs. Aeron's own counter includes the withheld ones. */
    public static final int NAKS_TYPE_ID = 1_091;

    /** A sample has 53 bits, so two digests could look equal. A histogram replaces the percentiles of workers. */
    private static final Pattern OMITTED =
        Pattern.compile("digest.*|history_id|log_time_ms|store_id|cluster_lock|registered|worker_\\d.*");
    private static final Pattern SHARED = Pattern.compile("(link|play|capture|peers?|http|feature)_.*|draining");
    private static final Pattern REFUSAL = Pattern.compile("refused_(.*)_total");
    private static final Pattern DURATION = Pattern.compile("(.*)_(ms|us|ns)(_total|)");
    private static final Map<String, Double> PER_SECOND = Map.of("ms", 1e3, "us", 1e6, "ns", 1e9);
    private static final Map<String, String> RENAMED = Map.of(
        "commit_position", "log_commit_bytes",
        "recorded_position", "log_recorded_bytes",
        "applied_position", "log_applied_bytes",
        "witnessed_position", "log_witnessed_bytes",
        "log_start_position", "log_first_kept_bytes",
        "snapshot_bytes", "snapshot_last_bytes",
        "snapshot_ms", "snapshot_last_ms",
        "service_bytes_allocated_total", "service_allocated_bytes_total",
        "frame_bytes_sent_total", "frames_sent_bytes_total");

    private final String kind;

    /** @param kind of the node, such as {@code master}. */
    public CounterNames(final String kind)
    {
        this.kind = kind;
    }

    /** Adds the sample of a counter, if it has one. */
    public void write(final MetricsText text, final String counter, final String help, final long value)
    {
        final Matcher refusal = REFUSAL.matcher(counter);
        if (refusal.matches())
        {
            text.metric("muster_" + kind + "_refusals_total", "refusals by their code")
                .add(value, "code", refusal.group(1).toUpperCase(Locale.ROOT));
        }
        else if (!OMITTED.matcher(counter).matches())
        {
            final String name = "muster_" + (SHARED.matcher(counter).matches() ? "" : kind + "_") +
                RENAMED.getOrDefault(counter, counter.endsWith("_position") ? counter + "_bytes" : counter);
            final Matcher duration = DURATION.matcher(name);
            if (duration.matches())
            {
                text.metric(duration.group(1) + "_seconds" + duration.group(3), help)
                    .add(value / PER_SECOND.get(duration.group(2)));
            }
            else
            {
                text.metric(name, help).add(value);
            }
        }
    }
}
