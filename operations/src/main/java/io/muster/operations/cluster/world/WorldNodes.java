package io.muster.operations.cluster.world;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.operations.local.LocalCluster;
import io.muster.operations.local.LocalNode;
import io.muster.operations.local.ProcessKind;

import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

import static io.muster.node.text.PlainJson.JSON;

/** Sends commands to the world nodes of a cluster. Any node serves any account, and each command may be repeated. */
final class WorldNodes
{
    /** A reply replaces the probe of its node for so long. */
    private static final long LIVE_NS = 50_000_000;

    private final Map<String, Long> repliedNs = new ConcurrentHashMap<>();
    private final Supplier<LocalCluster> cluster;
    /** The node that has replied last is asked first, so that a hanging node delays only one command. */
    private final AtomicInteger first = new AtomicInteger();

    WorldNodes(final Supplier<LocalCluster> cluster)
    {
        this.cluster = cluster;
    }

    /**
     * Returns the result of the first node that has one. A node that cannot reach a database has none.
     *
     * @throws CodedException the refusal of the command, WORLD_DATABASE_AWAY or WORLD_NODES_SILENT.
     */
    ObjectNode ask(final String path, final ObjectNode arguments)
    {
        final List<LocalNode> nodes = all();
        final int start = first.get();
        CodedException failure = ErrorCode.WORLD_NODES_SILENT.exception(nodes.isEmpty() ?
            "the cluster has no world node, or its hosts file lists none" : "no world node has replied");
        for (int i = 0; i < nodes.size(); i++)
        {
            final int index = (start + i) % nodes.size();
            try
            {
                final Optional<JsonNode> reply = ask(nodes.get(index), path, arguments);
                if (reply.isPresent())
                {
                    first.set(index);
                    return (ObjectNode)reply.get();
                }
            }
            catch (final CodedException ex)
            {
                if (!isAway(ex))
                {
                    throw ex;
                }
                failure = ex;
            }
        }
        throw failure;
    }

    /** True if a node has failed because it cannot reach a database. */
    static boolean isAway(final CodedException failure)
    {
        return failure.error() == ErrorCode.WORLD_DATABASE_AWAY || failure.error() == ErrorCode.STORE_AWAY;
    }

    List<LocalNode> all()
    {
        return cluster.get().nodes(ProcessKind.WORLD);
    }

    /** Returns the result of one node, or empty if the node does not reply. @throws CodedException its refusal. */
    Optional<JsonNode> ask(final LocalNode node, final String path, final ObjectNode arguments)
    {
        // A probe finds a hanging process sooner than the long timeout of a command does.
        final Long lastNs = repliedNs.get(node.name());
        if ((lastNs == null || System.nanoTime() - lastNs > LIVE_NS) && !cluster.get().probe(node, "/livez"))
        {
            return Optional.empty();
        }

        final Optional<String> reply =
            cluster.get().command(node, path, arguments.toString().getBytes(StandardCharsets.UTF_8));
        reply.ifPresent((text) -> repliedNs.put(node.name(), System.nanoTime()));
        return reply.map(WorldNodes::parse);
    }

    /** Returns the reply of a node. @throws CodedException if the reply is an error. */
    static JsonNode parse(final String text)
    {
        try
        {
            final JsonNode reply = JSON.readTree(text);
            if (reply.has("error"))
            {
                throw ErrorCode.valueOf(reply.get("error").asText()).exception(reply.path("sentence").asText());
            }
            return reply;
        }
        catch (final JsonProcessingException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }
}
