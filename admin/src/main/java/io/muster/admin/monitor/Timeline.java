package io.muster.admin.monitor;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.node.alert.AlertKind;
import io.muster.operations.local.NodeStatus;
import io.muster.operations.operate.Operation;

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
    private static final String UNSEEN = "elected before the admin process started";
    private static final Set<String> MOVE_THE_LEADER = Set.of("promote", "demote");
    private static final Set<String> ABSENCES =
        Set.of(AlertKind.UP.rule, AlertKind.NO_LEADER.rule, AlertKind.NO_NODE.rule, AlertKind.NO_WORLD_NODE.rule);

    private final Deque<ObjectNode> events = new ArrayDeque<>();
    private final Map<String, String> builds = new HashMap<>();
    private final TimelineFile file;
    /** The target of each raised alert, by its text. */
    private final Map<String, String> alerts = new LinkedHashMap<>();
    private JsonNode election;
    /** The election before the latest one, while no operation is known as the cause of the latest. */
    private JsonNode beforeUnexplained = MissingNode.getInstance();
    /** The age of the term at the previous reading. */
    private long termAgeMs = ELECTION_MS;
    /** A lower value shows that the process has restarted between two readings. Unknown until a leader is seen. */
    private long leaderCpuMs = -1;
    private long snapshotPosition;
    /** True until all nodes of a lone server have been up. They start after its admin node, which is no fault. */
    private boolean isStarting;

    /** Continues the timeline in a file. @param isInServer true if the nodes start with this process. */
    Timeline(final TimelineFile file, final boolean isInServer)
    {
        this.file = file;
        isStarting = isInServer;
        final JsonNode stored = file.read();
        stored.path("events").valueStream().filter(JsonNode::isObject).limit(EVENTS_MAX)
            .forEach((event) -> events.add((ObjectNode)event));
        stored.path("builds").forEachEntry((name, build) -> builds.put(name, build.asText()));
        stored.path("alerts").forEachEntry((text, target) -> alerts.put(text, target.asText()));
        snapshotPosition = stored.path("snapshotPosition").asLong(-1);
        election = events.stream().filter((event) -> event.has("term")).map(JsonNode.class::cast).findFirst()
            .orElse(MissingNode.getInstance());
    }

    void onReading(final ClusterReading now, final RateSample sample)
    {
        findEvents(now, sample);
        // Readers do not wait for the disk.
        file.write(toJson());
    }

    private synchronized void findEvents(final ClusterReading now, final RateSample sample)
    {
        final Map<String, String> raised = new LinkedHashMap<>();
        final List<ClusterAlert> present = ClusterAlert.of(now);
        isStarting &= now.masters().size() == 1 && present.stream().anyMatch(Timeline::isAboutAbsence);
        present.stream().filter((alert) -> !isStarting || !isAboutAbsence(alert))
            .forEach((alert) -> raised.put(alert.text(), alert.target()));
        raised.keySet().stream().filter((text) -> !alerts.containsKey(text)).forEach((text) -> add(now,
            now.process(raised.get(text)).filter(ProcessReading::isDown).isPresent() ? "fault" : "alert",
            raised.get(text), text));
        alerts.keySet().stream().filter((text) -> !raised.containsKey(text))
            .forEach((text) -> add(now, "cleared", alerts.get(text), "Resolved: " + text));
        alerts.clear();
        alerts.putAll(raised);
        if (isRestored(now))
        {
            election = MissingNode.getInstance();
            beforeUnexplained = election;
            snapshotPosition = -1;
        }
        // An isolated master claims to lead an earlier term, and shows whenever the real leader misses a reading.
        now.leader().filter((leader) -> leader.number(NodeStatus.TERM) >= term())
            .ifPresent((leader) -> onLeader(now, leader, sample.rounded("maxMs")));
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

    private static boolean isAboutAbsence(final ClusterAlert alert)
    {
        return ABSENCES.contains(alert.name());
    }

    private long term()
    {
        return election.path("term").asLong(-1);
    }

    /** True if the terms have begun again, as after a restore from a backup. */
    private boolean isRestored(final ClusterReading now)
    {
        return now.masters().stream().allMatch(
            (master) -> master.status().path("healthy").asBoolean() && master.number(NodeStatus.TERM) < term());
    }

    private void onLeader(final ClusterReading now, final ProcessReading leader, final Double longestWaitMs)
    {
        final long term = leader.number(NodeStatus.TERM);
        final long ageMs = leader.number(NodeStatus.TERM_AGE_MS);
        final boolean isNew = term > term();
        if (isNew)
        {
            beforeUnexplained = election;
            election = add(now, "election", leader.name(), leader.name() + " leads in term " + term)
                .put("term", term).put("timeMs", now.timeMs() - ageMs)
                .put("detail", failureOf(now, beforeUnexplained.path("target").asText()));
        }
        // During an election the masters may not reply to queries, so its operation can appear in a later reading.
        now.operations().stream().map(Operation::new).filter(this::hasCausedElection).findFirst().ifPresent((cause) ->
        {
            ((ObjectNode)election).put("detail", cause.toString());
            beforeUnexplained = MissingNode.getInstance();
        });
        // A command is measured when its wait ends, which may be just after a reading.
        if ((isNew || termAgeMs < ELECTION_MS) && longestWaitMs != null)
        {
            ((ObjectNode)election).put("waitMs", Math.max(longestWaitMs, election.path("waitMs").asDouble()));
        }
        termAgeMs = ageMs;
        leaderCpuMs = leader.number(CPU_MS);
        final long position = leader.number("snapshot_position");
        if (snapshotPosition >= 0 && position > snapshotPosition)
        {
            add(now, "snapshot", "", "Snapshot written").put("position", position);
        }
        snapshotPosition = Math.max(snapshotPosition, position);
    }

    /** The times of elections are estimates, which are off by seconds if a busy machine delays a reading. */
    private boolean hasCausedElection(final Operation operation)
    {
        // A change of the leader causes a further election if the wrong master has won.
        final String winner = operation.text("leader");
        final boolean hasNewWinner = !winner.isEmpty() &&
            (operation.isActive() || !winner.equals(beforeUnexplained.path("target").asText()));
        if (beforeUnexplained.isMissingNode() || operation.state().equals("refused") ||
            operation.toString().equals(beforeUnexplained.path("detail").asText()) && !hasNewWinner ||
            operation.number("position") > election.path("position").asLong())
        {
            return false;
        }
        final long previousMs = beforeUnexplained.path("timeMs").asLong();
        final long electedMs = election.path("timeMs").asLong();
        final long endedMs = operation.number("endedMs");
        if (!winner.isEmpty())
        {
            // The log has the winner of the operation's last election.
            return winner.equals(election.path("target").asText()) && (operation.isActive() ||
                Math.abs(endedMs - electedMs) < Math.max(ELECTION_MS, Math.abs(endedMs - previousMs)));
        }
        return (MOVE_THE_LEADER.contains(operation.kind()) ||
            operation.text("target").equals(beforeUnexplained.path("target").asText())) &&
            operation.number("beganMs") > previousMs &&
            (operation.isActive() || Math.abs(endedMs - electedMs) < ELECTION_MS);
    }

    private String failureOf(final ClusterReading now, final String leader)
    {
        if (leader.isEmpty() || leaderCpuMs < 0)
        {
            return UNSEEN;
        }
        return now.process(leader).filter((it) -> it.isDown() || it.number(CPU_MS) < leaderCpuMs).isPresent() ?
            leader + " went down" : "the followers lost contact with " + leader;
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

    private synchronized JsonNode toJson()
    {
        final ObjectNode json = JsonNodeFactory.instance.objectNode().put("snapshotPosition", snapshotPosition);
        builds.forEach(json.putObject("builds")::put);
        alerts.forEach(json.putObject("alerts")::put);
        json.putArray("events").addAll(events());
        return json;
    }

    /** Returns the longest wait of a command in the latest election, or NaN if none was measured. */
    synchronized double electionGapMs()
    {
        return election.path("waitMs").asDouble(Double.NaN);
    }

    /** Returns copies of the events, newest first. */
    synchronized List<ObjectNode> events()
    {
        return events.stream().map(ObjectNode::deepCopy).toList();
    }
}
