package io.muster.operations.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.node.version.PagePart;
import io.muster.node.version.VersionFile;
import io.muster.operations.cluster.world.WorldCall;
import io.muster.operations.operate.Operation;
import io.muster.operations.operate.OperationText;
import io.muster.operations.progress.WaitNotice;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A cluster behind its admin API. The name of the token is recorded as the operator. */
public record RemoteCluster(AdminClient api, WaitNotice notice) implements Cluster
{
    private static final int PAGE_MAX = 1_000;
    private static final Pattern PATH_PARAMETER = Pattern.compile("\\{(\\w+)}");
    /** The tables with an endpoint of their own, most of which a viewer may read. */
    private static final Set<String> ENDPOINTS =
        Set.of("nodes", "users", "instances", "crashes", "mailboxes", "operations", "areas", RecordSearch.AUDIT);

    @Override
    public RecordPage search(final RecordSearch search)
    {
        final String route = "GET /v1/" + (ENDPOINTS.contains(search.table()) ? "" : "tables/") + search.table();
        final ObjectNode query = Cluster.arguments().put("where", search.where()).put("order", search.order())
            .put("explain", search.isExplained());
        final List<ObjectNode> rows = new ArrayList<>();
        JsonNode page;
        do
        {
            page = send(route, query.put("limit", Math.min(PAGE_MAX, search.limit() - rows.size())));
            rows.addAll(Cluster.itemsOf(page));
            query.set("after", page.get("next"));
        }
        while (page.has("next") && rows.size() < search.limit());
        return new RecordPage(rows, page.has("next"), page.path("position").asLong(), api.toString(),
            page.path("explanation").textValue());
    }

    @Override
    public JsonNode call(final ClusterCall call, final ObjectNode arguments)
    {
        return send(call.route(), arguments);
    }

    @Override
    public JsonNode call(final WorldCall call, final ObjectNode arguments, final String key)
    {
        return send(call.route(), arguments, key);
    }

    @Override
    public String upload(final Path bundle)
    {
        return api.upload("/v1/versions", bundle).path("version").asText();
    }

    @Override
    public int[] store(final List<PagePart> parts)
    {
        return api.upload("/v1/versions/page", PagePart.encode(parts)).path("offsets").valueStream()
            .mapToInt(JsonNode::asInt).toArray();
    }

    @Override
    public void download(final VersionFile file, final Path target)
    {
        api.download("/v1/versions/files/" + file.name(), target);
    }

    @Override
    public BegunOperation begin(final ObjectNode change)
    {
        final Operation begun = operation("POST /v1/operations", change);
        return new BegunOperation(begun, (listener) -> throwFailure(await(begun, listener)));
    }

    @Override
    public Operation run(final ObjectNode change)
    {
        return notice.during(() -> "waiting for the result from " + api, () -> Cluster.super.run(change));
    }

    /** The last phase of a failed operation is the error that its steps would have thrown in this process. */
    private static Operation throwFailure(final Operation ended)
    {
        final String[] error = ended.text("phase").split(" ", 2);
        if (ended.state().equals("failed") && error.length == 2)
        {
            throw AdminClient.errorOf(error[0], error[1]).orElseGet(ended::otherResult);
        }
        return ended;
    }

    @Override
    public BegunOperation addShard(final ObjectNode arguments)
    {
        final Operation begun = operation("POST /v1/store/shards", arguments);
        return new BegunOperation(begun, (listener) -> await(begun, listener));
    }

    private Operation await(final Operation begun, final Consumer<String> listener)
    {
        return awaitEnd(begun, (running) -> listener.accept(OperationText.progress(running)));
    }

    @Override
    public Operation find(final long id)
    {
        return operation("GET /v1/operations/" + id, Cluster.arguments());
    }

    @Override
    public List<Operation> find(final String where, final int rowsMax)
    {
        return rows("operations", where, "newest", rowsMax).stream().map(Operation::new).toList();
    }

    @Override
    public JsonNode forecast(final ObjectNode change)
    {
        return send("GET /v1/checks/{kind}", change.deepCopy()
            .retain("kind", "target", "by", "now", "graceMs", "move", "atDeadline").put("games", true)).path("games");
    }

    @Override
    public long position()
    {
        return search(new RecordSearch("operations", "", "newest", 1)).position();
    }

    @Override
    public Operation cancel(final long id, final String by)
    {
        return operation("POST /v1/operations/" + id + "/cancel", Cluster.arguments());
    }

    private Operation operation(final String route, final ObjectNode arguments)
    {
        final Operation operation = new Operation((ObjectNode)send(route, arguments));
        OperationText.restarts(operation).forEach(notice::print);
        return operation;
    }

    private JsonNode send(final String route, final ObjectNode arguments)
    {
        return send(route, arguments, route.startsWith("POST") ? UUID.randomUUID().toString() : null);
    }

    /** The arguments that the path does not name are the body of a POST, or the query of a GET. */
    private JsonNode send(final String route, final ObjectNode arguments, final String key)
    {
        final ObjectNode others = arguments.deepCopy();
        final String path = PATH_PARAMETER.matcher(route.substring(route.indexOf('/')))
            .replaceAll((name) -> encoded(others.remove(name.group(1))));
        return route.startsWith("POST") ? api.post(path, others, key) :
            api.get(path + others.propertyStream().filter((it) -> !it.getValue().isNull())
                .map((it) -> it.getKey() + "=" + encoded(it.getValue()))
                .collect(Collectors.joining("&", others.isEmpty() ? "" : "?", "")));
    }

    private static String encoded(final JsonNode value)
    {
        return URLEncoder.encode(value.asText(), StandardCharsets.UTF_8).replace("+", "%20");
    }
}
