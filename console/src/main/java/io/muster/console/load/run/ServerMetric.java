package io.muster.console.load.run;

import com.fasterxml.jackson.databind.JsonNode;
import io.muster.operations.local.NodeStatus;

import java.util.regex.Pattern;

/** The load of a node, from the keys of its status page. Of several matching keys the highest value counts. */
public enum ServerMetric
{
    PROCESSOR_MS("process_cpu_ms_total"),
    RESIDENT_BYTES("process_resident_bytes"),
    HEAP_BYTES("jvm_heap_used_bytes"),
    GC_MS("jvm_gc_ms_total"),
    TICK_LATE_US("worker_\\d+_tick_late_p99_us"),
    COMMAND_QUEUE_BYTES("link_window_bytes"),
    PLAYER_QUEUE_BYTES("buffer(ed)?_bytes"),
    POSITION(NodeStatus.POSITION),
    /** This and the next are not on a status page. A soak samples them. */
    DIRECT_BYTES(""),
    THREADS(""),
    OPEN_FILES(""),
    DISK_BYTES("");

    private final Pattern keys;

    ServerMetric(final String keys)
    {
        this.keys = Pattern.compile(keys);
    }

    /**
     * Returns the present value, or the increase per second of a total. It is NaN if the node does not have the metric,
     * or if a restart has reset the total.
     */
    double between(final JsonNode before, final JsonNode now, final double seconds)
    {
        final double value = keys.pattern().endsWith("_total") ? (read(now) - read(before)) / seconds : read(now);
        // A node reports 0 while it has no ticks, or has not restored its state yet.
        final int min = this == TICK_LATE_US || this == POSITION ? 1 : 0;
        return value >= min ? Math.rint(value) : Double.NaN;
    }

    private double read(final JsonNode page)
    {
        return page.properties().stream().filter((entry) -> keys.matcher(entry.getKey()).matches())
            .mapToDouble((entry) -> entry.getValue().asDouble()).max().orElse(Double.NaN);
    }
}
