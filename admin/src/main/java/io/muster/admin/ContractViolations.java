package io.muster.admin;

import io.vertx.json.schema.OutputUnit;
import io.vertx.openapi.validation.SchemaValidationException;
import io.vertx.openapi.validation.ValidatorException;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Describes why a request does not match the contract. Vert.x names a wrong parameter, but not a wrong field of a body.
 * It also calls each value an instance, which is a running game for our users.
 */
final class ContractViolations
{
    private static final String ROOT = "#/";
    private static final String ENTRIES = "the number of its entries must be at ";
    /** Findings that only lead to the next one. A field that the schema does not allow has no others. */
    private static final String WITHOUT_CAUSE =
        "(?s)A subschema had errors.*|False boolean schema.*|Property .* does not match .*schema\\.?";

    private ContractViolations()
    {
    }

    static String describe(final ValidatorException invalid)
    {
        final List<OutputUnit> findings = findingsOnFields(invalid);
        return reworded(findings.stream().filter((finding) -> !finding.getError().matches(WITHOUT_CAUSE)).findFirst()
            .map((finding) -> fieldOf(finding) + " is invalid: " + finding.getError())
            .or(() -> findings.stream().findFirst().map((finding) -> fieldOf(finding) + " is unknown"))
            .orElse(invalid.getMessage()));
    }

    private static List<OutputUnit> findingsOnFields(final ValidatorException invalid)
    {
        if (!(invalid instanceof SchemaValidationException schema) || schema.getOutputUnit() == null ||
            schema.getOutputUnit().getErrors() == null || !invalid.getMessage().contains("request body"))
        {
            return List.of();
        }
        return schema.getOutputUnit().getErrors().stream()
            .filter((finding) -> finding.getInstanceLocation().startsWith(ROOT)).toList();
    }

    private static String fieldOf(final OutputUnit finding)
    {
        return "the field " +
            URLDecoder.decode(finding.getInstanceLocation().substring(ROOT.length()), StandardCharsets.UTF_8);
    }

    private static String reworded(final String text)
    {
        return text.replaceFirst("^.*Instance does not have required property \"(\\w+)\"$", "the field $1 is missing")
            .replaceFirst("Instance does not have at least (\\d+) properties", ENTRIES + "least $1")
            .replaceFirst("Instance has more than (\\d+) properties", ENTRIES + "most $1")
            .replaceFirst("Instance type (\\w+) is invalid\\. Expected ", "its type is $1, and must be ")
            .replaceFirst("Instance does not match any of ", "it must be one of ");
    }
}
