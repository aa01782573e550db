package io.muster.operations.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.node.error.CodedException;
import io.muster.node.version.PagePart;
import io.muster.node.version.VersionFile;
import io.muster.operations.cluster.world.WorldCall;
import io.muster.operations.operate.Operation;
import io.muster.operations.operate.Operations;

import java.nio.file.Path;
import java.util.List;

/**
 * A running cluster, which this process reaches {@link DirectCluster directly} or through its admin API. Each method
 * throws a {@link CodedException} with the same code on both ways.
 */
public interface Cluster extends Operations
{
    /** Returns the first records of a table that match, or the plan of the query. */
    RecordPage search(RecordSearch search);

    /** Returns the reply to a call. @param arguments the parameters and the body of its endpoint. */
    JsonNode call(ClusterCall call, ObjectNode arguments);

    /** Returns the reply to a call about accounts or the store. @param key makes a repetition harmless. */
    JsonNode call(WorldCall call, ObjectNode arguments, String key);

    /** Begins an operation. @param change from {@link #change}, with the options of its kind. */
    BegunOperation begin(ObjectNode change);

    /** Returns the {@link io.muster.operations.operate.GameForecast} of a change of nodes, and changes nothing. */
    JsonNode forecast(ObjectNode change);

    /** Begins the addition of a shard. @param arguments the body of {@code POST /v1/store/shards}. */
    BegunOperation addShard(ObjectNode arguments);

    /** Stores a {@link Bundle} on the masters, and returns the name of its version. Nothing runs it yet. */
    String upload(Path bundle);

    /** Stores parts of a large page on the masters. Returns the reply to each {@link PagePart}. */
    int[] store(List<PagePart> parts);

    /** Writes a file of a version. */
    void download(VersionFile file, Path target);

    /** Returns empty arguments of a call. */
    static ObjectNode arguments()
    {
        return JsonNodeFactory.instance.objectNode();
    }

    /** Returns a body of {@code POST /v1/operations}. @param target empty if the kind has none. */
    static ObjectNode change(final String kind, final String target, final String reason)
    {
        return arguments().put("kind", kind).put("target", target).put("reason", reason);
    }

    /** Returns the {@code items} of a reply. */
    static List<ObjectNode> itemsOf(final JsonNode reply)
    {
        return reply.path("items").valueStream().map(ObjectNode.class::cast).toList();
    }

    /** Returns the {@code items} of a call without arguments. */
    default List<ObjectNode> items(final ClusterCall call)
    {
        return itemsOf(call(call, arguments()));
    }

    /** Returns the first records of a table that match. @param order the field to sort by, or null. */
    default List<ObjectNode> rows(final String table, final String where, final String order, final int limit)
    {
        return search(new RecordSearch(table, where, order, limit)).rows();
    }

    /** Begins an operation, and waits until it is done. */
    default Operation run(final ObjectNode change)
    {
        return begin(change).finish((progress) -> {}).requireDone();
    }
}
