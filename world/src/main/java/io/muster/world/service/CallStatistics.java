package io.muster.world.service;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.codecs.RefusalCode;
import io.muster.node.metrics.DurationHistogram;
import io.muster.node.metrics.MetricsText;

import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;

/** The results and durations of the calls that this node has served, by method. Any thread may read them. */
public final class CallStatistics
{
    /** The label of calls whose method does not exist. */
    static final String UNKNOWN = "unknown";

    /** An author may put anything into a code. Beyond this number for one method, codes count as CALL_DECLINED. */
    private static final int CODES_MAX = 32;

    private final Map<String, MethodCounts> rows = new ConcurrentSkipListMap<>();

    private static final class MethodCounts
    {
        final Map<String, Long> results = new ConcurrentSkipListMap<>();
        final DurationHistogram metric =
            new DurationHistogram("muster_service_call_seconds", "time from the start of a call to its commit");
        volatile long totalNs;
    }

    /** One series begins at 0, so that both metrics exist before the first call. */
    CallStatistics()
    {
        rows.computeIfAbsent(UNKNOWN, (same) -> new MethodCounts()).results.put(RefusalCode.METHOD_UNKNOWN.name(), 0L);
    }

    void count(final String method, final Reply reply, final long durationNs)
    {
        final MethodCounts row = rows.computeIfAbsent(method, (same) -> new MethodCounts());
        final boolean isOwnCode = reply.code() == RefusalCode.CALL_DECLINED &&
            (row.results.size() < CODES_MAX || row.results.containsKey(reply.text()));
        row.results.merge(reply.isRepeat() ? "repeated" : reply.code() == RefusalCode.NONE ? "applied" :
            isOwnCode ? reply.text() : reply.code().name(), 1L, Long::sum);
        row.metric.record(durationNs, 1);
        row.totalNs += durationNs;
    }

    /** Adds the counts of a method by result, and the sum of its durations. */
    void describe(final String method, final ObjectNode json)
    {
        final MethodCounts row = rows.getOrDefault(method, new MethodCounts());
        row.results.forEach(json.put("totalMs", row.totalNs / 1e6).putObject("results")::put);
    }

    public void writeTo(final MetricsText text)
    {
        rows.forEach((method, row) ->
        {
            row.results.forEach((result, count) -> text.metric("muster_service_calls_total", "calls of services")
                .add(count, "method", method, "result", result));
            row.metric.writeTo(text, "method", method);
        });
    }
}
