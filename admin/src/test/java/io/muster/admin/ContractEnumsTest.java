package io.muster.admin;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.yaml.snakeyaml.Yaml;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeSet;
import java.util.regex.Matcher;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** With {@code -Dcontract.rewrite=true} it writes the constants by which commands and the server know the calls. */
class ContractEnumsTest
{
    private static final Path CONTRACT = Path.of("src/main/resources/io/muster/admin/openapi.yaml");
    private static final Path SOURCES = Path.of("../operations/src/main/java/io/muster/operations/cluster");
    private static final int LINE_MAX = 120;

    @ParameterizedTest
    @CsvSource({ "x-world-call, world/WorldCall.java", "x-cluster-call, ClusterCall.java" })
    void shouldHaveAConstantForEachCallOfTheContract(final String key, final String file) throws IOException
    {
        final JsonNode contract = new ObjectMapper().valueToTree(new Yaml().load(Files.readString(CONTRACT)));
        final StringJoiner constants = new StringJoiner(",\n", "\n{\n", ";\n");
        contract.path("paths").forEachEntry((path, methods) -> methods.forEachEntry((method, operation) ->
            operation.optional(key).ifPresent((call) ->
            constants.add(constantOf(method.toUpperCase(Locale.ROOT) + " " + path, call, key.contains("world"))))));
        final Path source = SOURCES.resolve(file);
        final String expected = Files.readString(source)
            .replaceFirst("(?s)\n\\{\n.*?;\n", Matcher.quoteReplacement(constants.toString()));

        if (Boolean.getBoolean("contract.rewrite"))
        {
            Files.writeString(source, expected);
        }

        assertEquals(expected, Files.readString(source), "run this test with -Dcontract.rewrite=true");
    }

    /** The other routes that change something begin an operation themselves, or only store a file or a session. */
    @Test
    void shouldRecordEachCallThatChangesSomethingInTheAudit()
    {
        final Set<String> others = new TreeSet<>();
        ApiContract.json().path("paths").forEachEntry((path, methods) -> methods.optional("post")
            .filter((it) -> !it.path("x-changes-nothing").asBoolean() && !it.path("x-world-call").has("audit") &&
            !it.path("x-cluster-call").has("audit")).ifPresent((it) -> others.add(path)));

        assertEquals(new TreeSet<>(Set.of("/v1/operations", "/v1/operations/{operationId}/cancel", "/v1/tokens",
            "/v1/tokens/{tokenId}/revoke", "/v1/join-tokens", "/v1/store/shards", "/v1/versions", "/v1/versions/page",
            "/v1/session", "/v1/session/end")), others);
    }

    private static String constantOf(final String route, final JsonNode call, final boolean hasPage)
    {
        final String name = "    " + call.path("name").asText() + "(";
        final String arguments = "\"" + route + "\", " + (hasPage ? "\"" + call.path("page").asText() + "\", " : "") +
            call.optional("audit").map((kind) -> "OperationKind." + kind.asText()).orElse("null") + ")";
        return name + (name.length() + arguments.length() < LINE_MAX ? "" : "\n        ") + arguments;
    }
}
