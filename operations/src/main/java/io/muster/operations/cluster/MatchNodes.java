package io.muster.operations.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.codecs.Keyword;
import io.muster.codecs.QueueState;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.frame.RefusalSentences;
import io.muster.match.language.QueueDefinition;
import io.muster.match.queue.QueueRegistry;
import io.muster.node.Await;
import io.muster.node.disk.DurableFiles;
import io.muster.node.error.ErrorCode;
import io.muster.operations.local.LocalCluster;
import io.muster.operations.local.LocalNode;
import io.muster.operations.local.ProcessKind;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static io.muster.node.text.PlainJson.JSON;

/** The match nodes of a cluster. Each knows all queues, and its own tickets. */
public record MatchNodes(LocalCluster cluster)
{
    private static final long MOVE_MS = 30_000;
    private static final long POLL_MS = 200;

    /** Returns a row for each queue on each node that replies, by queue and newest table first. */
    public List<ObjectNode> queues()
    {
        final List<ObjectNode> rows = new ArrayList<>();
        askAll("/match/queues")
            .forEach((node, queues) -> queues.forEach((queue) -> rows.add(((ObjectNode)queue).put("node", node))));
        rows.forEach((row) -> Stream.of("ranges", "previous").flatMap((list) -> row.path(list).valueStream())
            .forEach((range) -> ((ObjectNode)range).put("node", nameOf(range.path("nodeId").asInt()))));
        rows.sort(Comparator.comparing((ObjectNode row) -> row.get("queue").asText())
            .thenComparing((row) -> -row.get("version").asLong()).thenComparing((row) -> -row.get("epoch").asLong()));
        return rows;
    }

    public ObjectNode queue(final String name)
    {
        return new QueueRows(queues()).named(name);
    }

    /** Returns the explanations of a user or a match, each with its heading first. */
    public List<List<String>> explain(final long id)
    {
        final List<List<String>> all = new ArrayList<>();
        askAll("/match/explain?id=" + id).forEach((node, explanations) ->
            explanations.forEach((lines) -> all.add(IntStream.range(0, lines.size())
            .mapToObj((i) -> (i == 0 ? node + ": " : "") + lines.get(i).asText()).toList())));
        return all;
    }

    /**
     * Returns the number of waiting players as {@code total}, and the oldest of them as {@code items}.
     *
     * @param queue empty for all queues.
     */
    public JsonNode tickets(final String queue, final int rowsMax)
    {
        final List<JsonNode> lists = new ArrayList<>();
        final String name = queue.isEmpty() ? "" : Keyword.text(QueueRegistry.nameOf(queue));
        askAll("/match/tickets?limit=" + rowsMax + "&queue=" + name).forEach((node, queues) -> queues.forEach((list) ->
        {
            Cluster.itemsOf(list).forEach((row) -> row.put("node", node));
            lists.add(list);
        }));
        final ObjectNode reply =
            Cluster.arguments().put("total", lists.stream().mapToLong((list) -> list.path("total").asLong()).sum());
        lists.stream().flatMap((list) -> Cluster.itemsOf(list).stream())
            .sorted(Comparator.comparingLong((row) -> -row.path("waitedMs").asLong())).limit(rowsMax)
            .forEach(reply.putArray("items")::add);
        return reply;
    }

    /**
     * Creates or changes a queue.
     *
     * @return its version.
     */
    public int put(final String name, final QueueDefinition definition)
    {
        return change("put", name, "", definition.bytes()).asInt();
    }

    public void setState(final String name, final QueueState state)
    {
        change("state", name, "&state=" + state);
    }

    /** Gives the keys from one on to another node, and waits until their tickets have moved. */
    public void split(final String name, final double key)
    {
        awaitSettled();
        change("split", name, "&at=" + key);
        awaitSettled();
    }

    /** Gives all ranges of a node to another, and waits until their tickets have moved. */
    public void replace(final LocalNode node, final LocalNode by)
    {
        awaitSettled();
        new QueueRows(queues()).distinct().forEach((row) -> change("replace", row.get("queue").asText(),
            "&node=" + node.spec().nodeId() + "&by=" + by.spec().nodeId()));
        awaitSettled();
    }

    private void awaitSettled()
    {
        if (!Await.within(MOVE_MS, this::isSettled))
        {
            throw ErrorCode.RESULT_UNKNOWN.exception(
                "tickets are still moving between ranges; see ./muster match ranges");
        }
    }

    private boolean isSettled()
    {
        Await.delay(POLL_MS);
        return queues().stream().allMatch((row) -> row.get("previousPercent").asInt() == 0);
    }

    LocalNode node(final String name)
    {
        return cluster.nodes(ProcessKind.MATCH).stream().filter((node) -> node.name().equals(name)).findFirst()
            .orElseThrow(() -> ErrorCode.MATCH_TARGET_UNKNOWN.exception("there is no match node " + name));
    }

    /** Copies the ratings of visitors from the first healthy node that hands out its whole file. False if none does. */
    public boolean copyRatings(final Path copy) throws IOException
    {
        for (final LocalNode node : cluster.nodes(ProcessKind.MATCH).stream().filter(cluster::isHealthy).toList())
        {
            final AtomicBoolean isWhole = new AtomicBoolean();
            DurableFiles.write(copy, (out) -> isWhole.set(copyRatings(node, out)));
            if (isWhole.get())
            {
                return true;
            }
            Files.delete(copy);
        }
        return false;
    }

    private boolean copyRatings(final LocalNode node, final OutputStream out) throws IOException
    {
        final Set<JsonNode> files = new HashSet<>();
        for (long from = 0; true;)
        {
            final Optional<JsonNode> part = cluster.command(node, "/match/ratings?from=" + from).map(MatchNodes::parse);
            part.ifPresent((it) -> files.add(it.get("file")));
            final String text = part.map((it) -> it.get("text").asText()).orElse("");
            if (text.isEmpty())
            {
                return part.isPresent() && files.size() == 1;
            }
            out.write(text.getBytes(StandardCharsets.ISO_8859_1));
            from += text.length();
        }
    }

    private String nameOf(final int nodeId)
    {
        return cluster.nodes(ProcessKind.MATCH).stream().filter((node) -> node.spec().nodeId() == nodeId)
            .map(LocalNode::name).findFirst().orElse(nodeId == 0 ? "none" : "node-" + nodeId);
    }

    private JsonNode change(final String page, final String name, final String parameters, final byte... body)
    {
        final String path = "/match/" + page + "?queue=" + Keyword.text(QueueRegistry.nameOf(name)) + parameters;
        final JsonNode reply = cluster.nodes(ProcessKind.MATCH).stream().flatMap((node) -> cluster.command(node, path,
            body).stream()).findFirst().map(MatchNodes::parse).orElseThrow(() -> ErrorCode.MATCH_NODES_SILENT.exception(
            "no match node has confirmed the change; repeat it, which is harmless"));
        final RefusalCode code = reply.isTextual() ? RefusalCode.valueOf(reply.asText()) : RefusalCode.NONE;
        if (code != RefusalCode.NONE)
        {
            throw (code == RefusalCode.MASTER_UNAVAILABLE ? ErrorCode.RESULT_UNKNOWN :
                code == RefusalCode.QUEUE_UNKNOWN ? ErrorCode.MATCH_TARGET_UNKNOWN : ErrorCode.MATCH_CHANGE_REFUSED)
                .exception(name + ": " + RefusalSentences.of(code));
        }
        return reply;
    }

    private Map<String, JsonNode> askAll(final String path)
    {
        final Map<String, JsonNode> replies = new LinkedHashMap<>();
        cluster.nodes(ProcessKind.MATCH)
            .forEach((node) -> cluster.command(node, path).ifPresent((text) -> replies.put(node.name(), parse(text))));
        if (replies.isEmpty())
        {
            throw ErrorCode.MATCH_NODES_SILENT.exception(cluster.nodes(ProcessKind.MATCH).isEmpty() ?
                "the cluster has no match node, or no hosts file lists one" : "no match node replies");
        }
        return replies;
    }

    private static JsonNode parse(final String text)
    {
        try
        {
            final JsonNode reply = JSON.readTree(text);
            if (reply.has("error"))
            {
                throw ErrorCode.valueOf(reply.get("error").asText()).exception(reply.get("sentence").asText());
            }
            return reply;
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }
}
