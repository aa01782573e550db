package io.muster.admin;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.admin.access.Role;
import io.muster.admin.access.TokenFile;
import io.muster.codecs.OperationKind;
import io.muster.node.error.ErrorCode;
import io.muster.operations.operate.OperationClient;
import io.muster.operations.operate.OperationRequest;
import io.muster.operations.operate.OperationTarget;

import java.net.HttpURLConnection;
import java.util.concurrent.TimeUnit;

/** Lists, creates and revokes tokens. The log records who did it. */
final class TokenCalls
{
    private static final int DAYS = 90;

    private final TokenFile tokens;
    private final OperationClient operations;

    TokenCalls(final TokenFile tokens, final OperationClient operations)
    {
        this.tokens = tokens;
        this.operations = operations;
    }

    /** Returns all tokens, without their secrets. */
    ApiReply list()
    {
        final ObjectNode page = JsonNodeFactory.instance.objectNode();
        final ArrayNode items = page.putArray("items");
        final long nowMs = System.currentTimeMillis();
        tokens.all().forEach((token) -> items.addObject()
            .put("id", token.id())
            .put("name", token.name())
            .put("role", token.role().word())
            .put("state", token.isValid(nowMs) ? "valid" : token.revokedMs() == 0 ? "expired" : "revoked")
            .put("createdBy", token.createdBy())
            .put("createdMs", token.createdMs())
            .put("expiresMs", token.expiresMs()));
        return ApiReply.of(page);
    }

    /** Creates a token after the log has the request. The reply is the only place that contains the token. */
    ApiReply create(final ApiRequest request)
    {
        final JsonNode body = request.body();
        final String name = body.path("name").asText();
        final Role role = Role.of(body.path("role").asText());
        final long nowMs = System.currentTimeMillis();
        final long expiresMs = nowMs + TimeUnit.DAYS.toMillis(body.path("expiresDays").asInt(DAYS));
        final String[] created = new String[1];
        record(request, "create " + role.word() + " " + name, () ->
            created[0] = tokens.create(name, role, request.caller().name(), nowMs, expiresMs));
        final long id = TokenFile.idOf(created[0]);
        return ApiReply.created(HttpURLConnection.HTTP_CREATED, JsonNodeFactory.instance.objectNode()
            .put("id", id).put("name", name).put("role", role.word()).put("expiresMs", expiresMs)
            .put("token", created[0]), "/v1/tokens/" + id);
    }

    /** Revokes a token at once, also without a leader. Then the log gets a record. */
    ApiReply revoke(final ApiRequest request)
    {
        final long id = Long.parseLong(request.parameter("tokenId", "0"));
        if (!tokens.revoke(id, System.currentTimeMillis()))
        {
            throw ErrorCode.TARGET_UNKNOWN.exception("there is no valid token with the id " + id);
        }
        record(request, "revoke " + id, () ->
        {
        });
        return ApiReply.of(JsonNodeFactory.instance.objectNode().put("id", id).put("state", "revoked"));
    }

    private void record(final ApiRequest request, final String change, final Runnable step)
    {
        final OperationRequest recorded = OperationRequest
            .of(OperationKind.CHANGE_TOKEN, OperationTarget.CLUSTER, request.body().path("reason").asText())
            .withBy(request.caller().name()).withParameters(change);
        operations.run(recorded, (operation, progress) ->
        {
            step.run();
            return change;
        });
    }
}
