package io.muster.operations.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.node.error.ErrorCode;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The reply of {@link ClusterCall#QUEUES}. @param all a row for each queue on each node, the newest table first. */
public record QueueRows(List<ObjectNode> all)
{
    public static QueueRows of(final Cluster cluster)
    {
        return new QueueRows(cluster.items(ClusterCall.QUEUES));
    }

    /** Returns one row for each queue. */
    public List<ObjectNode> distinct()
    {
        final Set<JsonNode> seen = new HashSet<>();
        return all.stream().filter((row) -> seen.add(row.get("queue"))).toList();
    }

    public Optional<ObjectNode> find(final String name)
    {
        return all.stream().filter((row) -> row.get("queue").asText().equals(name)).findFirst();
    }

    /** @throws CodedException MATCH_TARGET_UNKNOWN. */
    public ObjectNode named(final String name)
    {
        return find(name).orElseThrow(() -> ErrorCode.MATCH_TARGET_UNKNOWN.exception("there is no queue " + name));
    }
}
