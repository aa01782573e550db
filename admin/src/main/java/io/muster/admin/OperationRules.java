package io.muster.admin;

import com.fasterxml.jackson.databind.JsonNode;
import io.muster.node.error.ErrorCode;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;

import java.util.List;
import java.util.Set;

/**
 * The rules of the contract for each kind of operation.
 *
 * @param kindRoles   the required role by the kind.
 * @param kindNeeds   the required fields by the kind.
 * @param kindOptions the options by the kind. Others are refused.
 * @param optionRoles the required role by the option, if it needs more than the kind; {@code kind.option} counts first.
 */
record OperationRules(JsonObject kindRoles, JsonObject kindNeeds, JsonObject kindOptions, JsonObject optionRoles)
{
    private static final Set<String> COMMON = Set.of("kind", "target", "reason");

    /** @param model of the endpoint in the contract. */
    static OperationRules of(final JsonObject model)
    {
        return new OperationRules(model.getJsonObject("x-kind-roles"), model.getJsonObject("x-kind-needs"),
            model.getJsonObject("x-kind-options"), model.getJsonObject("x-option-roles"));
    }

    /** @throws io.muster.node.error.CodedException ROLE_MISSING or API_REQUEST_INVALID. */
    void check(final ApiRequest request)
    {
        final String kind = request.body().path("kind").asText();
        request.caller().require(kindRoles.getString(kind));
        final JsonArray options = kindOptions.getJsonArray(kind, new JsonArray());
        request.body().fieldNames().forEachRemaining((name) ->
        {
            if (!COMMON.contains(name) && !options.contains(name))
            {
                throw ErrorCode.API_REQUEST_INVALID.exception(kind + " has no option " + name);
            }
            final String role = optionRoles.getString(kind + "." + name, optionRoles.getString(name));
            if (role != null && request.body().path(name).asBoolean())
            {
                request.caller().require(role);
            }
        });
        requireFields(kindNeeds, request.body());
    }

    /**
     * Requires the fields of a kind. A need such as {@code a|b} is met by exactly one of its fields.
     *
     * @throws io.muster.node.error.CodedException API_REQUEST_INVALID.
     */
    static void requireFields(final JsonObject kindNeeds, final JsonNode body)
    {
        final String kind = body.path("kind").asText();
        for (final Object need : kindNeeds.getJsonArray(kind, new JsonArray()))
        {
            final List<String> names = List.of(need.toString().split("\\|"));
            if (names.stream().filter((name) -> isGiven(body.path(name))).count() != 1)
            {
                throw ErrorCode.API_REQUEST_INVALID.exception(kind + " needs " +
                    (names.size() == 1 ? "the field " : "exactly one of the fields ") + String.join(", ", names));
            }
        }
    }

    private static boolean isGiven(final JsonNode value)
    {
        return value.isObject() || !value.asText().isBlank();
    }
}
