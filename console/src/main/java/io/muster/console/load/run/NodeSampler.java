package io.muster.console.load.run;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.muster.operations.local.NodeStatus;

import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Turns successive status pages of one node into measurements and marks. */
final class NodeSampler
{
    private static final double MS_PER_SECOND = 1_000;

    private final String node;
    private final ConcurrentRecorder recorder;
    private JsonNode before = MissingNode.getInstance();
    private long beforeMs;
    private long readBeforeMs;
    private long ledTerm = -1;
    private boolean isSilent;

    NodeSampler(final String node, final ConcurrentRecorder recorder)
    {
        this.node = node;
        this.recorder = recorder;
    }

    /** @param page empty if the node did not reply to the request at {@code requestMs}. */
    void onPage(final Optional<JsonNode> page, final long requestMs, final long nowMs)
    {
        if (isSilent != page.isEmpty())
        {
            isSilent = page.isEmpty();
            recorder.mark(isSilent ? requestMs : nowMs, node + (isSilent ? " does not reply" : " replies again"));
        }
        final JsonNode now = page.orElse(MissingNode.getInstance());
        // The node has read its totals at some time between the request and the reply.
        final long readMs = (requestMs + nowMs) / 2;
        for (final ServerMetric metric : ServerMetric.values())
        {
            final double value = metric.between(before, now, (readMs - readBeforeMs) / MS_PER_SECOND);
            if (Double.isFinite(value))
            {
                recorder.add(TimeUnit.MILLISECONDS.toSeconds(requestMs), Measurements.of(node, metric, value));
            }
        }
        final long term = now.path(NodeStatus.TERM).asLong();
        if (now.path(NodeStatus.ROLE).asText().equals("leader") && term > ledTerm)
        {
            ledTerm = term;
            if (beforeMs != 0)
            {
                final long sinceMs = Math.max(beforeMs, nowMs - now.path(NodeStatus.TERM_AGE_MS).asLong());
                recorder.mark(sinceMs, node + " leads in term " + term);
            }
        }
        before = now;
        beforeMs = nowMs;
        readBeforeMs = readMs;
    }
}
