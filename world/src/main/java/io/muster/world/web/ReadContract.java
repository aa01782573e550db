package io.muster.world.web;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.node.error.ErrorCode;
import io.netty.handler.codec.http.QueryStringDecoder;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import static io.muster.node.text.PlainJson.JSON;

/** The OpenAPI document. It decides which paths exist and which parameters they accept. */
final class ReadContract
{
    private final JsonNode document;

    ReadContract()
    {
        try (InputStream input = ReadContract.class.getResourceAsStream("openapi.json"))
        {
            document = JSON.readTree(input);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    Map<String, ReadHandler> operations()
    {
        final ObjectNode index = JsonNodeFactory.instance.objectNode();
        document.get("paths").fieldNames().forEachRemaining(index.putArray("paths")::add);
        return Map.of(
            "listPaths", (call) -> CompletableFuture.completedFuture(index),
            "readContract", (call) -> CompletableFuture.completedFuture(document));
    }

    /** Finds the operation of a path with its query. @throws CodedException READ_PATH_UNKNOWN or READ_INVALID. */
    ReadCall callOf(final String target)
    {
        final QueryStringDecoder uri = QueryStringDecoder.builder().semicolonIsNormalChar(true).build(target);
        try
        {
            final List<String> parts = Stream.of(uri.rawPath().split("/"))
                .map((part) -> URLDecoder.decode(part.replace("+", "%2B"), StandardCharsets.UTF_8)).toList();
            for (final Map.Entry<String, JsonNode> path : document.get("paths").properties())
            {
                final Map<String, String> inPath = match(path.getKey().split("/"), parts);
                if (inPath != null)
                {
                    return callOf(path.getValue().get("get"), inPath, new HashMap<>(uri.parameters()));
                }
            }
        }
        catch (final IllegalArgumentException ex)
        {
            throw ErrorCode.READ_INVALID.exception("the address has a malformed percent-encoding", ex);
        }
        throw ErrorCode.READ_PATH_UNKNOWN.exception("there is no such path; GET / lists the paths");
    }

    /** Returns the parameters of a path, or null if it does not fit the template. */
    private static Map<String, String> match(final String[] template, final List<String> parts)
    {
        final Map<String, String> values = new HashMap<>();
        boolean fits = template.length == parts.size();
        for (int i = 0; fits && i < template.length; i++)
        {
            if (template[i].startsWith("{"))
            {
                values.put(template[i].substring(1, template[i].length() - 1), parts.get(i));
            }
            else
            {
                fits = template[i].equals(parts.get(i));
            }
        }
        return fits ? values : null;
    }

    private ReadCall callOf(
        final JsonNode operation, final Map<String, String> inPath, final Map<String, List<String>> query)
    {
        final Map<String, String> values = new HashMap<>();
        for (final JsonNode listed : operation.path("parameters"))
        {
            final JsonNode parameter =
                listed.has("$ref") ? document.at(listed.get("$ref").asText().substring(1)) : listed;
            final String name = parameter.get("name").asText();
            final List<String> given = inPath.containsKey(name) ? List.of(inPath.get(name)) : query.remove(name);
            if (given != null)
            {
                require(given.size() == 1, name, "is given twice");
                values.put(name, checked(name, given.get(0), parameter.get("schema")));
            }
            else if (parameter.get("schema").has("default"))
            {
                values.put(name, parameter.get("schema").get("default").asText());
            }
            require(given != null || !parameter.path("required").asBoolean(), name, "is missing");
        }
        query.keySet().forEach((name) -> require(false, name, "is unknown"));
        return new ReadCall(operation.get("operationId").asText(), values);
    }

    /** The schema of a parameter has a pattern, or the range of an integer. */
    private static String checked(final String name, final String value, final JsonNode schema)
    {
        if (schema.has("pattern"))
        {
            final String pattern = schema.get("pattern").asText();
            require(value.matches(pattern), name, "must match " + pattern);
            return value;
        }
        final long min = schema.get("minimum").asLong();
        final long max = schema.get("maximum").asLong();
        require(value.matches("[0-9]{1,18}") && Long.parseLong(value) >= min && Long.parseLong(value) <= max,
            name, "must be a number from " + min + " to " + max);
        return value;
    }

    private static void require(final boolean holds, final String name, final String otherwise)
    {
        if (!holds)
        {
            throw ErrorCode.READ_INVALID.exception("the parameter " + name + " " + otherwise);
        }
    }
}
