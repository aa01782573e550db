package io.muster.admin;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.admin.access.ChangeLimit;
import io.muster.admin.access.Role;
import io.muster.admin.access.TokenFile;
import io.muster.admin.monitor.ClusterMonitor;
import io.muster.admin.recorded.Recordings;
import io.muster.node.error.ErrorCode;
import io.muster.operations.cluster.ClusterCall;
import io.muster.operations.cluster.DirectCluster;
import io.muster.operations.cluster.world.WorldCall;
import io.muster.operations.local.LocalCluster;
import io.muster.operations.local.LocalNode;
import io.muster.operations.progress.WaitNotice;
import io.muster.replay.backup.BackupText;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import org.agrona.concurrent.NanoClock;

import java.net.HttpURLConnection;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.function.LongUnaryOperator;

import static io.muster.node.text.PlainJson.JSON;

/** Finds the code that handles an operation of the contract. */
final class ApiHandlers
{
    private final AdminSettings settings;
    private final ClusterMonitor monitor;
    private final Recordings recordings;
    private final ChangeLimit changes;
    private final NanoClock clock;
    private final DirectCluster cluster;
    private final RecordReads records;
    private final OperationCalls operations;
    private final TokenCalls tokens;
    private final JoinPort joins;
    private final WorldEndpoints world;
    private final VersionCalls versions;

    ApiHandlers(final LocalCluster masters, final TokenFile tokenFile, final JoinPort joins,
        final AdminSettings settings, final ClusterMonitor monitor, final NanoClock clock,
        final LongUnaryOperator scratchRoom)
    {
        this.joins = joins;
        this.settings = settings;
        this.monitor = monitor;
        this.clock = clock;
        recordings = new Recordings(settings.dataDir(), settings.gameJars());
        changes = new ChangeLimit(settings.changesPerMinute());
        cluster = new DirectCluster(masters, monitor::cluster, WaitNotice.NONE);
        records = new RecordReads(monitor);
        operations = new OperationCalls(masters, cluster, settings);
        tokens = new TokenCalls(tokenFile, cluster.operations());
        world = new WorldEndpoints(cluster.world());
        versions = new VersionCalls(cluster, recordings, scratchRoom);
    }

    VersionCalls versions()
    {
        return versions;
    }

    /** Returns the handler of an endpoint that changes something. It counts the changes of each token. */
    Function<ApiRequest, ApiReply> changeHandlerOf(final JsonObject model)
    {
        final Function<ApiRequest, ApiReply> handler = handlerOf(model);
        return (request) ->
        {
            changes.onChange(request.caller(), clock.nanoTime());
            return handler.apply(request);
        };
    }

    /** Returns the handler, which blocks. @param model of the operation in the contract. */
    Function<ApiRequest, ApiReply> handlerOf(final JsonObject model)
    {
        final List<String> hidden = model.getJsonArray("x-hidden-from-viewer", new JsonArray()).stream()
            .map(String::valueOf).toList();
        final String table = model.getString("x-table");
        if (table != null)
        {
            return (request) -> records.page(request, table, hiddenFrom(request, hidden));
        }
        if (model.containsKey("x-world-call"))
        {
            return world.handlerOf(WorldCall.valueOf(model.getJsonObject("x-world-call").getString("name")));
        }
        if (model.containsKey("x-cluster-call"))
        {
            final ClusterCall call = ClusterCall.valueOf(model.getJsonObject("x-cluster-call").getString("name"));
            return (request) -> ApiReply.of(cluster.call(call, request.arguments(), request.requester()));
        }
        final String id = model.getString("operationId");
        return switch (id)
        {
            case "getContract" -> (request) ->
                new ApiReply(HttpURLConnection.HTTP_OK, ApiContract.yaml(), "application/yaml", null);
            case "listRecords" -> (request) -> records.page(request, request.parameter("table", ""), List.of());
            case "beginOperation" -> (request) ->
            {
                OperationRules.of(model).check(request);
                return operations.begin(request);
            };
            case "getOperation" -> (request) -> operations.show(request, hiddenFrom(request, hidden));
            case "cancelOperation" -> operations::cancel;
            case "listTokens" -> (request) -> tokens.list();
            case "createToken" -> tokens::create;
            case "revokeToken" -> tokens::revoke;
            case "createJoinToken" -> joins::createToken;
            case "getCaller" -> this::caller;
            case "checkOperation" -> (request) -> operations.check(request, model.getJsonObject("x-kind-needs"));
            case "addShard" -> world::addShard;
            default -> readerOf(id).andThen(ApiReply::of);
        };
    }

    private Function<ApiRequest, JsonNode> readerOf(final String id)
    {
        return switch (id)
        {
            case "getContractAsJson" -> (request) -> ApiContract.json();
            case "getMonitor" -> (request) -> monitor.state();
            case "getRates" -> (request) -> monitor.rates(Long.parseLong(request.parameter("spanMs", "600000")));
            case "listTimeline" -> (request) -> items(monitor.events());
            case "getProcess" -> (request) -> statusOf(request.parameter("name", ""));
            case "listBackups" -> (request) -> items(BackupText.list(Path.of(settings.backupDir())));
            case "replayLog" -> (request) -> recordings.replay(request.parameters());
            case "getUserMessages" -> (request) -> recordings.messagesOfUser(request.id());
            case "getInstanceMessages" -> (request) -> recordings.messagesOfInstance(request.id());
            case "getInstanceState" -> (request) -> recordings.stateOfInstance(request.parameters());
            case "beginCheck" -> versions::beginCheck;
            case "getCheck" -> versions::check;
            case "listInstanceMoves" -> (request) -> recordings.movesOfInstance(request.parameters());
            default -> throw new IllegalStateException("the operation " + id + " has no handler");
        };
    }

    ApiReply caller(final ApiRequest request)
    {
        return ApiReply.of(JSON.createObjectNode().put("name", request.caller().name())
            .put("role", request.caller().role().word()).put("drillsAllowed", settings.areDrillsAllowed()));
    }

    private JsonNode statusOf(final String name)
    {
        final LocalCluster all = monitor.cluster();
        final LocalNode node = all.nodes().stream().filter((listed) -> listed.name().equals(name)).findFirst()
            .orElseThrow(() -> ErrorCode.NODE_UNKNOWN.exception("admin.hostsFile does not list " + name));
        return all.page(node, "/status").orElseThrow(() -> ErrorCode.NOT_UP.exception(name + " does not reply"));
    }

    private static JsonNode items(final List<ObjectNode> rows)
    {
        return JSON.createObjectNode().set("items", JSON.createArrayNode().addAll(rows));
    }

    private static List<String> hiddenFrom(final ApiRequest request, final List<String> columns)
    {
        return request.caller().role().includes(Role.OPERATOR) ? List.of() : columns;
    }
}
