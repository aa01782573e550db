package io.muster.benchmarks.idle;

import com.fasterxml.jackson.databind.node.ObjectNode;

import java.io.PrintStream;
import java.util.Locale;
import java.util.Map;

import static io.muster.node.text.PlainJson.JSON;

/**
 * The result of {@code muster bench idle}, as a table and as JSON.
 *
 * @param seconds duration of the measurement.
 * @param used    processor time by the name of the node.
 * @param p50Us   median round trip of a query.
 * @param readySeconds from the launch until all nodes were ready.
 * @param residentMiB  of all processes, at the end of the measurement.
 */
record IdleReport(double seconds, Map<String, ProcessorTime> used, double p50Us, double readySeconds, long residentMiB)
{
    private static final double CORES_MAX = 0.15;
    private static final int THREADS_SHOWN = 5;

    private double cores(final long ticks)
    {
        return ticks / (double)ProcessorTime.TICKS_PER_SECOND / seconds;
    }

    private double idleCores()
    {
        return cores(used.values().stream().mapToLong(ProcessorTime::ticks).sum());
    }

    void print(final PrintStream out)
    {
        out.printf(Locale.ROOT, "%n%-12s %8s   busiest threads, in %% of one processor%n", "process", "%");
        used.forEach((node, time) ->
        {
            final StringBuilder threads = new StringBuilder();
            time.busiestThreads().stream().limit(THREADS_SHOWN).forEach((thread) -> threads.append(
                String.format(Locale.ROOT, "  %s %.1f", thread.getKey(), 100 * cores(thread.getValue()))));
            out.printf(Locale.ROOT, "%-12s %8.1f %s%n", node, 100 * cores(time.ticks()), threads);
        });
        out.printf(Locale.ROOT, "%-12s %8.1f   (target: at most %.0f)%n", "all", 100 * idleCores(), 100 * CORES_MAX);
        out.printf(Locale.ROOT, "%nMedian round trip of a player's query: %,.0f us%n", p50Us);
        out.printf(Locale.ROOT, "Ready after %.1f s. Resident memory: %,d MiB%n", readySeconds, residentMiB);
    }

    ObjectNode json()
    {
        final ObjectNode json = JSON.createObjectNode();
        json.put("idleCores", rounded(idleCores()));
        json.put("idleCoresMax", CORES_MAX);
        final ObjectNode processes = json.putObject("coresOfProcess");
        final ObjectNode threads = json.putObject("coresOfThread");
        used.forEach((node, time) ->
        {
            processes.put(node, rounded(cores(time.ticks())));
            final ObjectNode ofNode = threads.putObject(node);
            time.busiestThreads().stream()
                .filter((thread) -> thread.getValue() > 0)
                .forEach((thread) -> ofNode.put(thread.getKey(), rounded(cores(thread.getValue()))));
        });
        json.put("cores", rounded(idleCores()));
        json.put("readySeconds", rounded(readySeconds));
        json.put("residentMiB", residentMiB);
        json.put("p50Us", Math.round(p50Us));
        json.put("seconds", rounded(seconds));
        json.put("processors", Runtime.getRuntime().availableProcessors());
        return json;
    }

    private static double rounded(final double value)
    {
        return Math.round(value * 10_000) / 10_000.0;
    }
}
