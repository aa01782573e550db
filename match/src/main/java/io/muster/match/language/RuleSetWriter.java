package io.muster.match.language;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.match.json.JsonValue;
import io.muster.match.rule.MatchShape;

import java.util.HashMap;
import java.util.Map;

/** Writes a rule set in the FlexMatch language, for translations from other languages. */
final class RuleSetWriter
{
    final ObjectNode json = JsonNodeFactory.instance.objectNode().put("name", "").put("ruleLanguageVersion", "1.0");
    private final Map<String, ObjectNode> attributes = new HashMap<>();
    private final Map<String, ArrayNode> steps = new HashMap<>();
    private final JsonValue original;

    /** @param original the place of errors about the size of the result. */
    RuleSetWriter(final JsonValue original)
    {
        this.original = original;
    }

    /** Declares an attribute at its first use. */
    ObjectNode attribute(final JsonValue source, final String name, final String type)
    {
        final ObjectNode attribute = attributes.computeIfAbsent(name,
            (key) -> json.withArray("playerAttributes").addObject().put("name", name).put("type", type));
        source.require(attribute.get("type").asText().equals(type), name + " is used with two types");
        return attribute;
    }

    /**
     * Declares an attribute with a property for players that lack it. If an earlier rule treats them differently, this
     * one gets a copy.
     *
     * @return the name of the attribute or its copy.
     */
    String variant(final JsonValue source, final String name, final String type, final String property,
        final JsonNode value)
    {
        ObjectNode variant = attribute(source, name, type);
        for (int copy = 2; (variant.has("optional") || variant.has("default")) && !value.equals(variant.get(property));
            copy++)
        {
            variant = attribute(source, name + "#" + copy, type).put("from", name);
        }
        variant.set(property, value);
        return variant.get("name").asText();
    }

    ObjectNode team(final String name, final int playersMin, final int playersMax)
    {
        original.require(json.path("teams").size() < MatchShape.PLAYERS_MAX, "a match has at most 200 players");
        return json.withArray("teams").addObject().put("name", name).put("minPlayers", playersMin).put("maxPlayers",
            playersMax);
    }

    ObjectNode rule(final String name, final String type)
    {
        original.require(json.path("rules").size() < RuleSetReader.RULES_MAX,
            "its translation has more than " + RuleSetReader.RULES_MAX + " rules");
        return json.withArray("rules").addObject().put("name", name).put("type", type);
    }

    /** Adds a comparison in which each player of a party counts with its own value. */
    ObjectNode comparison(final String name, final String measurement, final String operation)
    {
        return rule(name, "comparison").put("measurements", measurement).put("operation", operation)
            .put("partyAggregation", "none");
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
