package io.muster.operations.cluster.world;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.operations.find.Records;
import io.muster.operations.find.Replicas;
import io.muster.operations.local.LocalCluster;
import io.muster.operations.local.LocalNode;
import io.muster.operations.local.ProcessKind;
import io.muster.operations.operate.OperationClient;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;

import static io.muster.node.text.PlainJson.JSON;

/** Carries out the calls of operators on a cluster whose status pages this process can reach. */
public final class WorldCalls
{
    private static final long EPOCH_MS_MIN = 100_000_000_000L;
    private static final long EPOCH_MS_MAX = 1_000_000_000_000_000L;
    /** Callers write the largest number of Java or JavaScript, the last date of JavaScript, or nines for no end. */
    private static final Set<Long> NO_END = Set.of(Long.MAX_VALUE, (1L << 53) - 1, 8_640_000_000_000_000L,
        9_999_999_999_999_999L, 99_999_999_999_999_999L, 999_999_999_999_999_999L);

    private final Supplier<LocalCluster> cluster;
    private final WorldNodes worldNodes;
    private final Spools spools;
    private final OperationClient operations;
    private final AuditedChanges changes;

    /** @param cluster returns the processes that are known at present. */
    public WorldCalls(final Supplier<LocalCluster> cluster, final OperationClient operations)
    {
        this.cluster = cluster;
        this.operations = operations;
        worldNodes = new WorldNodes(cluster);
        spools = new Spools(cluster);
        changes = new AuditedChanges(operations);
    }

    /**
     * Returns the reply to a call, as the contract of the admin API describes it.
     *
     * @param arguments the {@code id} of the account as a number, and the query or the body of the endpoint.
     * @throws CodedException the reason for which the call has no result.
     */
    public ObjectNode call(final WorldCall call, final ObjectNode arguments, final Requester requester)
    {
        arguments.optional("untilMs").ifPresent((end) -> requireMilliseconds(end.asLong()));
        return call.auditOrNull() == null ? carryOut(call, arguments, requester) :
            changes.run(call, arguments, requester, () -> carryOut(call, arguments, requester));
    }

    private ObjectNode carryOut(final WorldCall call, final ObjectNode arguments, final Requester requester)
    {
        final long id = arguments.path("id").asLong();
        return switch (call)
        {
            case SHOW -> withUser(worldNodes.ask(call.page(), arguments), id);
            case SERVICES -> services();
            case STATUS -> status();
            case EVENTS -> eventStream();
            case PARKED -> spools.parked();
            case RETRY, SKIP -> spools.change(call, id);
            default -> worldNodes.ask(call.page(), arguments.deepCopy().put("keyHash", requester.keyHash()));
        };
    }

    /** A time in seconds would lie in 1970, and a time in microseconds beyond the year 50,000. */
    private static void requireMilliseconds(final long untilMs)
    {
        if ((untilMs < EPOCH_MS_MIN || untilMs > EPOCH_MS_MAX) && !NO_END.contains(untilMs))
        {
            throw ErrorCode.OPTION_INVALID.exception("untilMs counts milliseconds since 1970, so " + untilMs + " is " +
                Instant.ofEpochMilli(untilMs) + "; convert the time, or leave the field out for no end");
        }
    }

    /** Returns the addition of a shard, whose arguments are those of its endpoint. Nothing has changed yet. */
    public ShardAddition shardAddition(final JsonNode arguments, final Requester requester)
    {
        return new ShardAddition(worldNodes, operations, arguments, requester);
    }

    /** Returns the texts of the history of shapes, the oldest first. */
    public List<String> shapeHistory()
    {
        final List<String> texts = new ArrayList<>();
        JsonNode page = JSON.createObjectNode().put("next", 0);
        while (page.has("next"))
        {
            page = worldNodes.ask("/releases/history", JSON.createObjectNode().set("after", page.get("next")));
            page.path("items").forEach((it) -> texts.add(it.asText()));
        }
        return texts;
    }

    /** Adds a text to the history of shapes. A repeat is harmless. */
    public void rememberShape(final String text)
    {
        worldNodes.ask("/releases/remember", JSON.createObjectNode().put("text", text));
    }

    /** Returns the documents that some accounts have in some collections, as {@code items}. */
    public ObjectNode sample(final Set<String> collections)
    {
        return worldNodes.ask(
            "/releases/sample", JSON.createObjectNode().set("collections", JSON.valueToTree(collections)));
    }

    /** Only the masters know who is online. Without them {@code isOnline} is null, and the rest is still shown. */
    private ObjectNode withUser(final ObjectNode account, final long id)
    {
        try
        {
            final List<ObjectNode> users = new Records(new Replicas(cluster.get(),
                cluster.get().nodes(ProcessKind.MASTER))).find("users", "account=" + id, null, 1);
            users.forEach((user) -> account.set("user", user));
            return account.put("isOnline", !users.isEmpty());
        }
        catch (final CodedException ex)
        {
            if (ex.error() != ErrorCode.REPLICAS_UNREACHABLE)
            {
                throw ex;
            }
            return account.putNull("isOnline");
        }
    }

    /** All nodes see the same queues, and only the node that ships knows why a sink fails. */
    private ObjectNode eventStream()
    {
        final ObjectNode report = JsonNodeFactory.instance.objectNode().putNull("shipper").put("lost", 0L);
        for (final LocalNode node : worldNodes.all())
        {
            worldNodes.ask(node, WorldCall.EVENTS.page(), report.objectNode()).ifPresent((status) ->
            {
                final boolean isShipping = status.path("isShipping").asBoolean();
                report.put("lost", report.path("lost").asLong() + status.path("lost").asLong());
                if (isShipping || !report.has("sinks"))
                {
                    report.put("shipper", isShipping ? node.name() : null).set("sinks", status.path("sinks"));
                }
            });
        }

        if (!report.has("sinks"))
        {
            throw ErrorCode.WORLD_NODES_SILENT.exception("the cluster has no world node that replies");
        }

        return report;
    }

    /** Adds up the counts of all world nodes, which each has since its start. */
    private ObjectNode services()
    {
        final List<JsonNode> lists = worldNodes.all().stream()
            .flatMap((node) -> worldNodes.ask(node, WorldCall.SERVICES.page(), JSON.createObjectNode()).stream())
            .toList();
        if (lists.isEmpty())
        {
            throw ErrorCode.WORLD_NODES_SILENT.exception("the cluster has no world node that replies");
        }
        final Map<String, ObjectNode> methods = new TreeMap<>();
        lists.forEach((list) -> list.path("items").forEach((it) ->
            methods.merge(it.path("method").asText(), (ObjectNode)it, WorldCalls::sumOf)));
        final ObjectNode page = JsonNodeFactory.instance.objectNode();
        page.putArray("items").addAll(methods.values().stream().map((it) ->
        {
            final long calls = it.path("results").valueStream().mapToLong(JsonNode::asLong).sum();
            return it.put("calls", calls)
                .put("meanMs", Math.round(10 * it.path("totalMs").asDouble() / Math.max(1, calls)) / 10.0);
        }).toList());
        return page;
    }

    private static ObjectNode sumOf(final ObjectNode sum, final ObjectNode more)
    {
        more.path("results").forEachEntry((result, count) ->
            sum.withObjectProperty("results").put(result, sum.path("results").path(result).asLong() + count.asLong()));
        return sum.put("totalMs", sum.path("totalMs").asDouble() + more.path("totalMs").asDouble());
    }

    private ObjectNode status()
    {
        final StoreReport report = new StoreReport();
        worldNodes.all().forEach((node) -> worldNodes.ask(node, WorldCall.STATUS.page(), JSON.createObjectNode())
            .ifPresentOrElse((status) -> report.add(node.name(), status), () -> report.addSilent(node.name())));
        return report.toJson().set("spools", spools.status());
    }
}
