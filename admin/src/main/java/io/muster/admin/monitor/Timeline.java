package io.muster.admin.monitor;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.console.local.NodeStatus;
import io.muster.console.operate.Operation;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Finds events by comparing each reading with the previous ones. Any thread may use it. */
final class Timeline
{
    /** Older events are dropped. */
    private static final int EVENTS_MAX = 500;
    /** An operation or a slow command within this time belongs to an election. */
    private static final long ELECTION_MS = 3_000;
    private static final String CPU_MS = "process_cpu_ms_total";
    private static final Set<String> MOVE_THE_LEADER = Set.of("promote", "demote");

    private final Deque<ObjectNode> events = new ArrayDeque<>();
    private final Map<String, String> builds = new HashMap<>();
    private Map<String, ClusterAlert> alerts = Map.of();
    private JsonNode election = MissingNode.getInstance();
    /** A lower value shows that the process has restarted between two readings. */
    private long leaderCpuMs;
    private long snapshotPosition = -1;

    synchronized void onReading(final ClusterReading now, final RateSample sample)
    {
        final Map<String, ClusterAlert> raised = new LinkedHashMap<>();
        ClusterAlert.of(now).forEach((alert) -> raised.put(alert.text(), alert));
        raised.values().stream().filter((alert) -> !alerts.containsKey(alert.text())).forEach((alert) -> add(now,
            now.process(alert.target()).filter(ProcessReading::isDown).isPresent() ? "fault" : "alert",
            alert.target(), alert.text()));
        alerts.values().stream().filter((alert) -> !raised.containsKey(alert.text()))
            .forEach((alert) -> add(now, "cleared", alert.target(), "Resolved: " + alert.text()));
        alerts = raised;
        now.leader().ifPresent((leader) -> onLeader(now, leader, sample.rounded("maxMs")));
        for (final ProcessReading process : now.processes())
        {
            final String before = process.build().isEmpty() ? null : builds.put(process.name(), process.build());
            if (before != null && !before.equals(process.build()))
            {
                add(now, "deploy", process.name(), process.name() + " runs " + process.build())
                    .put("detail", "before: " + before);
            }
        }
    }

    private void onLeader(final ClusterReading now, final ProcessReading leader, final Double longestWaitMs)
    {
        final long term = leader.number(NodeStatus.TERM);
        final long ageMs = leader.number(NodeStatus.TERM_AGE_MS);
        final boolean isNew = term != election.path("term").asLong(-1);
        if (isNew)
        {
            election = add(now, "election", leader.name(), leader.name() + " leads in term " + term)
                .put("term", term).put("timeMs", now.timeMs() - ageMs).put("detail", cause(now, now.timeMs() - ageMs));
        }
        if ((isNew || ageMs < ELECTION_MS) && longestWaitMs != null)
        {
            ((ObjectNode)election).put("waitMs", Math.max(longestWaitMs, election.path("waitMs").asDouble()));
        }
        leaderCpuMs = leader.number(CPU_MS);
        final long position = leader.number("snapshot_position");
        if (snapshotPosition >= 0 && position > snapshotPosition)
        {
            add(now, "snapshot", "", "Snapshot written").put("position", position);
        }
        snapshotPosition = Math.max(snapshotPosition, position);
    }

    private String cause(final ClusterReading now, final long electedMs)
    {
        final String previous = election.path("target").asText();
        if (previous.isEmpty())
        {
            return "elected before the admin process started";
        }
        return now.operations().stream().map(Operation::new)
            .filter((it) -> MOVE_THE_LEADER.contains(it.kind()) || it.text("target").equals(previous))
            .filter((it) -> !it.state().equals("refused") && it.number("beganMs") > election.path("timeMs").asLong())
            .filter((it) -> it.isActive() || Math.abs(it.number("endedMs") - electedMs) < ELECTION_MS)
            .findFirst().map(Operation::toString)
            .orElse(now.process(previous).filter((it) -> it.isDown() || it.number(CPU_MS) < leaderCpuMs).isPresent() ?
            previous + " went down" : "the followers lost contact with " + previous);
    }

    private ObjectNode add(final ClusterReading now, final String kind, final String target, final String text)
    {
        if (events.size() == EVENTS_MAX)
        {
            events.removeLast();
        }
        events.addFirst(JsonNodeFactory.instance.objectNode().put("kind", kind).put("target", target).put("text", text)
            .put("timeMs", now.timeMs()).put("position", now.position()));
        return events.getFirst();
    }

    /** Returns copies of the events, newest first. */
    synchronized List<ObjectNode> events()
    {
        return events.stream().map(ObjectNode::deepCopy).toList();
    }
}
