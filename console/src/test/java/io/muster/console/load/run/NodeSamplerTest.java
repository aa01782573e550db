package io.muster.console.load.run;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.muster.operations.local.NodeStatus;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Optional;

import static org.junit.jupiter.api.Assertions.assertEquals;

class NodeSamplerTest
{
    private final ConcurrentRecorder recorder = new ConcurrentRecorder();
    private final NodeSampler sampler = new NodeSampler("master-1", recorder);

    @Test
    void shouldTurnTotalsIntoRatesAndLeaveGapsAtRestarts()
    {
        read(1_000, 5_000, "follower");
        read(2_000, 5_300, "follower");
        read(3_000, 100, "follower");
        sampler.onPage(Optional.empty(), 4_000, 4_000);
        read(5_000, 900, "follower");
        read(7_000, 1_300, "leader");
        read(8_000, 1_400, "leader");

        final LoadRun run = recorder.finish("", new LoadSource("", "", "ok", 0, 0, 0, 0, 0));

        assertEquals("[300.0, NaN, NaN, NaN, NaN, 200.0, 100.0]", run.timeline().steps().stream()
            .map((step) -> step.values().peak(ServerMetric.PROCESSOR_MS, "master-1")).toList().toString());
        assertEquals(
            List.of(new RunMark(4_000, "master-1 does not reply"), new RunMark(5_000, "master-1 replies again"),
                new RunMark(6_600, "master-1 leads in term 2")),
            run.marks());
    }

    @Test
    void shouldShowNoPeakAfterASlowReply()
    {
        sampler.onPage(Optional.of(JsonNodeFactory.instance.objectNode().put("process_cpu_ms_total", 0)), 1_000, 1_900);
        read(2_000, 275, "follower");

        final LoadRun run = recorder.finish("", new LoadSource("", "", "ok", 0, 0, 0, 0, 0));

        assertEquals(500, run.timeline().steps().get(0).values().peak(ServerMetric.PROCESSOR_MS, "master-1"));
    }

    private void read(final long nowMs, final long processorMs, final String role)
    {
        sampler.onPage(Optional.of(JsonNodeFactory.instance.objectNode().put("process_cpu_ms_total", processorMs)
            .put(NodeStatus.ROLE, role).put(NodeStatus.TERM, 2).put(NodeStatus.TERM_AGE_MS, 400)), nowMs, nowMs);
    }
}
