package io.muster.admin;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.admin.access.ChangeLimit;
import io.muster.admin.access.Role;
import io.muster.admin.access.TokenFile;
import io.muster.console.local.LocalCluster;
import io.muster.console.operate.OperationClient;
import io.muster.console.report.ClusterReport;
import io.muster.console.settings.KnownSettings;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Function;

/** Finds the code that handles an operation of the contract. */
final class ApiHandlers
{
    private final ApiReply contract = readContract();
    private final LocalCluster cluster;
    private final ChangeLimit changes;
    private final ClusterReport report;
    private final RecordReads records;
    private final OperationCalls operations;
    private final TokenCalls tokens;

    ApiHandlers(final LocalCluster cluster, final TokenFile tokenFile, final AdminSettings settings)
    {
        this.cluster = cluster;
        changes = new ChangeLimit(settings.changesPerMinute());
        final OperationClient client = new OperationClient(cluster);
        report = new ClusterReport(cluster);
        records = new RecordReads(cluster);
        operations = new OperationCalls(cluster, client, settings);
        tokens = new TokenCalls(tokenFile, client);
    }

    private static ApiReply readContract()
    {
        try (InputStream document = ApiHandlers.class.getResourceAsStream("openapi.yaml"))
        {
            return new ApiReply(HttpURLConnection.HTTP_OK,
                new String(document.readAllBytes(), StandardCharsets.UTF_8), "application/yaml", null);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    /** Returns the handler of an endpoint that changes something. It counts the changes of each token. */
    Function<ApiRequest, ApiReply> changeHandlerOf(final JsonObject model)
    {
        final Function<ApiRequest, ApiReply> handler = handlerOf(model);
        return (request) ->
        {
            changes.onChange(request.caller(), System.nanoTime());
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
        final String id = model.getString("operationId");
        return switch (id)
        {
            case "getContract" -> (request) -> contract;
            case "getCluster" -> (request) -> ApiReply.of(report.summary());
            case "listMasters" -> (request) -> ApiReply.of(report.masters());
            case "beginOperation" -> (request) ->
            {
                OperationRules.of(model).check(request);
                return operations.begin(request);
            };
            case "listSettings" -> this::settings;
            case "getOperation" -> (request) -> operations.show(request, hiddenFrom(request, hidden));
            case "cancelOperation" -> operations::cancel;
            case "listTokens" -> (request) -> tokens.list();
            case "createToken" -> tokens::create;
            case "revokeToken" -> tokens::revoke;
            default -> throw new IllegalStateException("the operation " + id + " has no handler");
        };
    }

    private ApiReply settings(final ApiRequest request)
    {
        final ObjectNode page = JsonNodeFactory.instance.objectNode();
        page.putArray("items").addAll(
            KnownSettings.read(cluster).rows(Boolean.parseBoolean(request.parameter("all", "false"))));
        return ApiReply.of(page);
    }

    private static List<String> hiddenFrom(final ApiRequest request, final List<String> columns)
    {
        return request.caller().role() == Role.VIEWER ? columns : List.of();
    }
}
