package io.muster.admin.monitor;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.node.alert.AlertKind;
import io.muster.node.alert.NodeAlerts;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

import static io.muster.node.text.PlainJson.JSON;

/** The alerts and facts that processes report about themselves, through {@link NodeAlerts}. */
final class ReportedAlerts
{
    private ReportedAlerts()
    {
    }

    /** The nodes of a server share a process and mostly a disk, so each process counts once for each alert. */
    static List<ClusterAlert> of(final ClusterReading cluster)
    {
        final List<ClusterAlert> alerts = new ArrayList<>();
        final Set<String> seen = new HashSet<>();
        for (final ProcessReading process : cluster.processes())
        {
            final boolean isOnly =
                cluster.processes().stream().filter((other) -> other.kind().equals(process.kind())).count() == 1;
            final String processId = process.status().path("process_start_ms").asText(process.name());
            ofStatus(process.name(), isOnly && cluster.masters().size() == 1 ? "" : " on " + process.name(),
                process.status()).stream().filter((alert) -> seen.add(alert.name() + processId)).forEach(alerts::add);
        }
        return alerts;
    }

    /** Returns the alerts of the admin process, which has no status page. */
    static List<ClusterAlert> ofAdmin(final NodeAlerts own)
    {
        final Map<String, Object> status = new LinkedHashMap<>();
        own.addTo(status);
        return ofStatus("", "", JSON.valueToTree(status));
    }

    /** The cause has changing numbers, so it is a part of the advice. A later build may report unknown alerts. */
    private static List<ClusterAlert> ofStatus(final String target, final String place, final JsonNode status)
    {
        final List<ClusterAlert> alerts = new ArrayList<>();
        valuesOf(status, NodeAlerts.ALERT_KEY).forEach((rule, cause) -> alerts.add(AlertKind.ofRule(rule)
            .map((kind) -> new ClusterAlert(kind, target, kind.isCritical, kind.summary + place,
                kind.advice.isEmpty() ? cause : cause + (cause.endsWith(".") ? " " : ". ") + kind.advice))
            .orElse(new ClusterAlert(rule, target, false, rule + place, cause))));
        return alerts;
    }

    /** Returns a text for each topic. It names the nodes if these report different texts. */
    static ObjectNode factsOf(final ClusterReading cluster)
    {
        final Map<String, Map<String, String>> byTopic = new TreeMap<>();
        cluster.processes().forEach((process) -> valuesOf(process.status(), NodeAlerts.FACT_KEY).forEach(
            (topic, text) -> byTopic.computeIfAbsent(topic, (any) -> new LinkedHashMap<>()).put(process.name(), text)));
        final ObjectNode facts = JSON.createObjectNode();
        byTopic.forEach((topic, byNode) -> facts.put(topic, Set.copyOf(byNode.values()).size() == 1 ?
            byNode.values().iterator().next() :
            byNode.entrySet().stream().map((it) -> it.getKey() + ": " + it.getValue())
            .collect(Collectors.joining("; "))));
        TrafficFact.of(cluster).ifPresent((text) -> facts.put("traffic", text));
        return !cluster.isPartial() ? facts : facts.put("unknown", "regions, joined machines, and the alerts about " +
            "service, load, crashes and standbys. The masters reply to no query; that needs the cluster's key");
    }

    private static Map<String, String> valuesOf(final JsonNode status, final String prefix)
    {
        final Map<String, String> values = new LinkedHashMap<>();
        status.properties().stream().filter((value) -> value.getKey().startsWith(prefix))
            .forEach((value) -> values.put(value.getKey().substring(prefix.length()), value.getValue().asText()));
        return values;
    }
}
