package io.muster.admin;

import io.muster.admin.access.Role;
import io.vertx.core.json.JsonObject;
import org.yaml.snakeyaml.Yaml;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;
import java.util.stream.Stream;

/** A valid request to one endpoint, made from the contract. @param body JSON, a jar, or an empty text. */
record ContractCall(String method, String path, String body, String roles)
{
    private static final String EMPTY_JAR = "PK\5\6" + "\0".repeat(18);
    private static final Map<String, String> BODIES = Map.of(
        "createToken", "{\"name\": \"new\", \"role\": \"viewer\"}",
        "uploadPageParts", "\0".repeat(44),
        "uploadVersion", EMPTY_JAR);

    /** Returns a request for each endpoint, and for each kind of operation. */
    static List<ContractCall> all() throws IOException
    {
        final List<ContractCall> calls = new ArrayList<>();
        try (InputStream document = ContractCall.class.getResourceAsStream("openapi.yaml"))
        {
            final Map<String, Object> contract = new Yaml().load(document);
            map(contract, "paths").forEach((path, methods) ->
                asMap(methods).forEach((method, operation) -> add(calls, path, method, asMap(operation))));
        }
        return calls;
    }

    private static void add(
        final List<ContractCall> calls, final String path, final String method, final Map<String, Object> operation)
    {
        final String concrete = path.replace("{kind}", "demote").replaceAll("\\{\\w+}", "999") +
            requiredQuery(operation);
        final String role = operation.get("x-role").toString();
        final String body = BODIES.getOrDefault(operation.get("operationId").toString(), "");
        if (operation.containsKey("x-kind-roles"))
        {
            final Map<String, Object> content =
                map(map(map(operation, "requestBody"), "content"), "application/json");
            map(content, "examples").forEach((name, example) ->
            {
                final Map<String, Object> request = map(asMap(example), "value");
                calls.add(new ContractCall(
                    method, concrete, new JsonObject(request).encode(), roleOf(operation, request)));
            });
        }
        else if (body.isEmpty() && operation.containsKey("requestBody"))
        {
            map(map(map(map(operation, "requestBody"), "content"), "application/json"), "examples").values()
                .forEach((example) -> calls.add(
                    new ContractCall(method, concrete, new JsonObject(map(asMap(example), "value")).encode(), role)));
        }
        else
        {
            calls.add(new ContractCall(method, concrete, body, role));
        }
    }

    private static String requiredQuery(final Map<String, Object> operation)
    {
        final StringJoiner query = new StringJoiner("&", "?", "").setEmptyValue("");
        ((List<?>)operation.getOrDefault("parameters", List.of())).stream().map(ContractCall::asMap)
            .filter((it) -> "query".equals(it.get("in")) && Boolean.TRUE.equals(it.get("required")))
            .forEach((it) -> query.add(it.get("name") + "=" + it.get("example")));
        return query.toString();
    }

    /** An option needs a higher role than its kind. */
    private static String roleOf(final Map<String, Object> operation, final Map<String, Object> request)
    {
        final Map<String, Object> ofOptions = map(operation, "x-option-roles");
        return request.keySet().stream().filter(ofOptions::containsKey).map(ofOptions::get).findFirst()
            .orElse(map(operation, "x-kind-roles").get(request.get("kind").toString())).toString();
    }

    boolean allows(final Role role)
    {
        return Stream.of(roles.split("\\|")).map(Role::of).anyMatch(role::includes);
    }

    private static Map<String, Object> map(final Map<String, Object> parent, final String name)
    {
        return asMap(parent.get(name));
    }

    @SuppressWarnings("unchecked")
    private static Map<String, Object> asMap(final Object value)
    {
        return (Map<String, Object>)value;
    }

    HttpRequest request(final int port, final String token)
    {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
            .header("Authorization", "Bearer " + token)
            .header("Idempotency-Key", "key-" + hashCode() + "-" + token.hashCode())
            .header("Content-Type", "application/json")
            .method(method.toUpperCase(Locale.ROOT), HttpRequest.BodyPublishers.ofString(body)).build();
    }
}
