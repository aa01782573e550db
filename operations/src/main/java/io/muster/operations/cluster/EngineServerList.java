package io.muster.operations.cluster;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.node.error.ErrorCode;
import io.muster.operations.local.LocalCluster;
import io.muster.operations.local.LocalNode;
import io.muster.operations.local.ProcessKind;

import java.net.URLEncoder;

import static io.muster.node.text.PlainJson.JSON;
import static java.nio.charset.StandardCharsets.UTF_8;

/** Reads the engine servers of all game nodes. */
record EngineServerList(LocalCluster cluster)
{
    /** Returns the servers as {@code items}, and the names of the nodes that do not reply. */
    ObjectNode all()
    {
        return read("");
    }

    /** Returns a server with its last output. @throws CodedException TARGET_UNKNOWN. */
    JsonNode named(final String name)
    {
        return read("?server=" + URLEncoder.encode(name, UTF_8)).path("items").valueStream().findFirst()
            .orElseThrow(() -> ErrorCode.TARGET_UNKNOWN.exception("no game node has the engine server " + name));
    }

    private ObjectNode read(final String query)
    {
        final ObjectNode page = JSON.createObjectNode();
        final ArrayNode items = page.putArray("items");
        final ArrayNode silent = page.putArray("silentNodes");
        for (final LocalNode node : cluster.nodes(ProcessKind.GAME))
        {
            try
            {
                JSON.readValue(cluster.command(node, "/engine-servers" + query).orElse(""), ArrayNode.class)
                    .forEach((row) -> items.add(((ObjectNode)row).put("node", node.spec().nodeId())));
            }
            catch (final JsonProcessingException noReply)
            {
                silent.add(node.name());
            }
        }
        return page;
    }
}
