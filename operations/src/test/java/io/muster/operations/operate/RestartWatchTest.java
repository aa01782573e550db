package io.muster.operations.operate;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.muster.codecs.OperationKind;
import io.muster.operations.progress.WaitNotice;
import org.junit.jupiter.api.Test;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** The operation lasts from 100 to 200 ms. */
class RestartWatchTest
{
    private final Map<String, ProcessRun> runs = new TreeMap<>(Map.of(
        "master-0", new ProcessRun(1), "master-1", new ProcessRun(1), "master-2", new ProcessRun(1),
        "game-1", new ProcessRun(1), "game-2", new ProcessRun(1)));
    private final StringWriter err = new StringWriter();
    private final RestartWatch watch =
        new RestartWatch(() -> new TreeMap<>(runs), new WaitNotice(new PrintWriter(err)));

    private void begin(final OperationKind kind)
    {
        watch.watch(OperationRequest.of(kind, OperationTarget.CLUSTER, ""), () -> 7);
    }

    private String resultOf(final String kind)
    {
        return watch.complete(new Operation(JsonNodeFactory.instance.objectNode().put("id", 7).put("kind", kind)
            .put("target", "master-0").put("state", "done").put("beganMs", 100).put("endedMs", 200)))
            .row().retain("restarted", "down").toString().replace("\"", "");
    }

    @Test
    void shouldNameEachProcessThatRestartedOrStoppedOnce()
    {
        begin(OperationKind.DEMOTE);
        runs.putAll(Map.of("master-0", new ProcessRun(2), "master-2", new ProcessRun(1),
            "game-1", new ProcessRun(3), "game-2", new ProcessRun(1)));
        runs.remove("master-1");

        assertEquals("{restarted:[game-1,master-0],down:[master-1]}", resultOf("demote"));
        runs.clear();
        assertEquals("{restarted:[game-1,master-0],down:[master-1]}", resultOf("demote"), "later changes do not count");
        assertEquals(
            List.of("Restarted during demote op-7: game-1, master-0.", "No reply since demote op-7: master-1."),
            err.toString().lines().toList());
    }

    @Test
    void shouldNotPrintTheRestartThatWasRequested()
    {
        begin(OperationKind.RESTART);
        runs.put("master-0", new ProcessRun(150));

        assertEquals("{restarted:[master-0],down:[]}", resultOf("restart"));
        assertEquals("", err.toString());
    }

    @Test
    void shouldUseTheTimesOfAnOperationThatAnotherProcessBegan()
    {
        runs.putAll(Map.of("master-1", new ProcessRun(150), "master-2", new ProcessRun(201)));

        assertEquals("{restarted:[master-1],down:[]}", resultOf("promote"));
    }
}
