package io.muster.admin.monitor;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.operations.join.JoinedNodes;

import java.util.regex.Pattern;

/**
 * One process at one moment.
 *
 * @param status its status page; missing if it does not reply, or if its address is unknown.
 * @param row its record in the master; missing for a master, and for a node that has never registered.
 * @param isListed true if the address of its status page is known.
 */
record ProcessReading(String name, String kind, JsonNode status, JsonNode row, boolean isListed)
{
    /** The values that all pages of the console receive every second. */
    private static final Pattern SHOWN = Pattern.compile(
        "\\w+_position|snapshot_\\w+|leadership_term\\w*|digestHex|problem|game_types|jvm_heap_used_bytes|" +
        "process_resident_bytes|thread_cycle_max_us|disagreements_total|seats_taken|tickets|slots");

    boolean isMaster()
    {
        return kind.equals("master");
    }

    long number(final String key)
    {
        return status.path(key).asLong();
    }

    /** Returns {@code node.region}, or an empty text. The masters still have it while the node does not reply. */
    String region()
    {
        return status.path("region").asText(row.path("region").asText());
    }

    String build()
    {
        return (isMaster() ? status : row).path("build").asText();
    }

    /** Returns down, unreachable, unhealthy, starting, leader, follower, draining or up. */
    String state()
    {
        if (status.has("problem"))
        {
            return "unhealthy";
        }
        if (isMaster())
        {
            return status.isMissingNode() ? "down" :
                status.path("healthy").asBoolean() ? status.path("role").asText() : "starting";
        }
        if (!row.path("up").asBoolean())
        {
            return status.isMissingNode() ? "down" : "starting";
        }
        if (isListed && status.isMissingNode())
        {
            return "unreachable";
        }
        return row.path("draining").asBoolean() ? "draining" : "up";
    }

    boolean isDown()
    {
        return state().equals("down") || state().equals("unreachable");
    }

    /** @param isDrained true if its last drain is done. */
    ObjectNode toJson(final boolean isDrained)
    {
        final ObjectNode json = JsonNodeFactory.instance.objectNode();
        row.properties().forEach((column) -> json.set(column.getKey(), column.getValue()));
        if (!region().isEmpty())
        {
            json.put("region", region());
        }
        JoinedNodes.of(row).ifPresent((node) -> json.put("joined", true));
        final ObjectNode shown = json.put("name", name).put("kind", kind).put("build", build())
            .put("state", isDrained && state().equals("draining") ? "drained" : state()).putObject("status");
        status.properties().stream().filter((value) -> SHOWN.matcher(value.getKey()).matches())
            .forEach((value) -> shown.set(value.getKey(), value.getValue()));
        return json;
    }
}
