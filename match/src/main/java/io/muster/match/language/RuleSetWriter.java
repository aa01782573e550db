package io.muster.match.language;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.match.json.JsonValue;

import java.util.HashMap;
import java.util.Map;

/** Writes a rule set in the FlexMatch language, for translations from other languages. */
final class RuleSetWriter
{
    final ObjectNode json = JsonNodeFactory.instance.objectNode().put("name", "").put("ruleLanguageVersion", "1.0");
    private final Map<String, ObjectNode> attributes = new HashMap<>();
    private final Map<String, ArrayNode> steps = new HashMap<>();

    /** Declares an attribute at its first use. */
    ObjectNode attribute(final JsonValue source, final String name, final String type)
    {
        final ObjectNode attribute = attributes.computeIfAbsent(name,
            (key) -> json.withArray("playerAttributes").addObject().put("name", name).put("type", type));
        source.require(attribute.get("type").asText().equals(type), name + " is used with two types");
        return attribute;
    }

    ObjectNode team(final String name, final int playersMin, final int playersMax)
    {
        return json.withArray("teams").addObject().put("name", name).put("minPlayers", playersMin).put("maxPlayers",
            playersMax);
    }

    ObjectNode rule(final String name, final String type)
    {
        return json.withArray("rules").addObject().put("name", name).put("type", type);
    }

    ObjectNode comparison(final String name, final String measurement, final String operation)
    {
        return rule(name, "comparison").put("measurements", measurement).put("operation", operation);
    }

    void step(final ObjectNode rule, final String property, final int seconds, final double value)
    {
        steps.computeIfAbsent("rules[" + rule.get("name").asText() + "]." + property, (target) ->
            json.withArray("expansions").addObject().put("target", target).putArray("steps")).addObject()
            .put("waitTimeSeconds", seconds).put("value", value);
    }

    static String valuesOf(final String teams, final String attribute)
    {
        return "teams[" + teams + "].players.attributes[" + attribute + "]";
    }
}
