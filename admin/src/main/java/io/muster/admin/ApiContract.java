package io.muster.admin;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.vertx.core.json.JsonObject;
import org.yaml.snakeyaml.Yaml;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

import static io.muster.node.text.PlainJson.JSON;

/** The OpenAPI document, which declares each call of the API with its route, role, audit kind and records. */
final class ApiContract
{
    private ApiContract()
    {
    }

    static String yaml()
    {
        try (InputStream document = ApiContract.class.getResourceAsStream("openapi.yaml"))
        {
            return new String(document.readAllBytes(), StandardCharsets.UTF_8);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    static ObjectNode json()
    {
        return JSON.valueToTree(new Yaml().load(yaml()));
    }

    /** Returns the part by which the server checks requests. Loading the schemas of replies would delay its start. */
    static JsonObject ofRequests()
    {
        final ObjectNode contract = json().without("security");
        contract.path("paths").forEach((methods) -> methods.forEach((operation) ->
            ((ObjectNode)operation).putObject("responses").putObject("default").put("description", "")));
        contract.withObject("/components").retain("parameters", "schemas").withObject("/schemas")
            .retain("Reason", "ReasonRequest", "WorkRequest");
        return new JsonObject(contract.toString());
    }
}
