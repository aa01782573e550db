package io.muster.admin;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.text.JsonFile;
import io.muster.node.text.TextFile;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.ext.web.RoutingContext;
import io.vertx.openapi.contract.Location;
import io.vertx.openapi.contract.Operation;
import io.vertx.openapi.contract.Parameter;
import io.vertx.openapi.validation.RequestUtils;
import io.vertx.openapi.validation.ValidatableRequest;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Reads the parameters and the body of a request once, for the validator and for the handler. With a parser each, the
 * handler could act on another value than the validator has checked.
 *
 * @param parameters of the path, and those of the query that the contract lists.
 * @param body       a missing node if there is none.
 */
record RequestContents(Map<String, String> parameters, JsonNode body)
{
    private static final String KEY = "contents";

    /** Returns the contents that {@link #extract} has read. */
    static RequestContents of(final RoutingContext context)
    {
        return context.get(KEY);
    }

    /** Returns the request for the validator. @throws CodedException API_REQUEST_INVALID. */
    static Future<ValidatableRequest> extract(final RoutingContext context, final Operation operation)
    {
        final JsonNode body = bodyOf(context.body().buffer());
        body.forEachEntry((name, value) ->
        {
            require(operation.getRequestBody() != null || name.equals("reason"), "the field " + name + " is unknown");
            require(!value.isNumber() || value.canConvertToLong(), "the field " + name + " is too large");
        });
        context.put(KEY, new RequestContents(parametersOf(context, operation), body));

        return RequestUtils.extract(context.request(), operation,
            () -> Future.succeededFuture(body.isMissingNode() ? null : Buffer.buffer(body.toString())));
    }

    /** A body is often a file that somebody has written, so it is read as such. */
    private static JsonNode bodyOf(final Buffer bytes)
    {
        try
        {
            final String text =
                bytes == null ? "" : TextFile.decode("body", bytes.getBytes(), ErrorCode.CONFIG_MALFORMED);

            return text.isBlank() ? MissingNode.getInstance() : new JsonFile("body", text).asTree(JsonNode.class);
        }
        catch (final CodedException ex)
        {
            throw ErrorCode.API_REQUEST_INVALID.exception(
                ex.getMessage().replaceFirst("^\\w+ ", "").replaceFirst("^body:(\\d+)", "line $1 of the body"), ex);
        }
    }

    /** An unknown parameter stops a change. A read goes on, since clients add parameters to get past caches. */
    private static Map<String, String> parametersOf(final RoutingContext context, final Operation operation)
    {
        final Map<String, String> parameters = new LinkedHashMap<>(context.pathParams());
        context.queryParams().forEach((name, value) ->
        {
            final Optional<Parameter> listed = operation.getParameters().stream()
                .filter((it) -> it.getIn() == Location.QUERY && it.getName().equals(name)).findFirst();
            if (listed.isEmpty())
            {
                require(operation.getHttpMethod() == HttpMethod.GET,
                    "the parameter " + name + " is unknown; a change has its arguments in the body");
                context.response().headers().add("X-Muster-Ignored", URLEncoder.encode(name, StandardCharsets.UTF_8));
                return;
            }
            require(value.equals(parameters.getOrDefault(name, value)), "the parameter " + name + " is given twice");
            require(!"integer".equals(listed.get().getSchema().get("type")) || value.matches("-?\\d{1,18}"),
                "the parameter " + name + " must be a whole number");
            parameters.put(name, value);
        });

        return parameters;
    }

    private static void require(final boolean holds, final String sentence)
    {
        if (!holds)
        {
            throw ErrorCode.API_REQUEST_INVALID.exception(sentence);
        }
    }
}
