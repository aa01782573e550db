package io.muster.match.language;

import io.muster.match.json.JsonValue;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Finds the rule sets in the requests and replies of GameLift and PlayFab, and in CloudFormation templates. */
final class RuleSetEnvelope
{
    private static final List<String> WRAPPERS =
        List.of("RuleSetBody", "RuleSets", "RuleSet", "data", "MatchmakingQueues", "MatchmakingQueue");
    private static final List<String> NAMES = List.of("RuleSetName", "Name");
    private static final String METADATA =
        " RuleSetName Name RuleSetArn CreationTime Tags NextToken ResponseMetadata $metadata code status CustomTags";
    private static final int NAMES_SHOWN_MAX = 40;

    private final List<String> names = new ArrayList<>();
    private final String wanted;
    private int selectedCount;
    /** Only one rule set is kept, since each embedded text may have as many values as a whole document. */
    private JsonValue selected;

    private RuleSetEnvelope(final String wanted)
    {
        this.wanted = wanted;
    }

    /** True if a value is the definition of a queue. The reply of CreateMatchmakingRuleSet differs in one capital. */
    static boolean isQueue(final JsonValue json)
    {
        return json.node().hasNonNull("ruleSet");
    }

    /**
     * Returns the rule set in a value, which may be the value itself.
     *
     * @param name selects one of several rule sets; null if there must be only one.
     * @throws CodedException if there is no such rule set, or more than one.
     */
    static JsonValue open(final JsonValue json, final String name)
    {
        final RuleSetEnvelope envelope = new RuleSetEnvelope(name);
        envelope.collect(json, "");
        json.require(!envelope.names.isEmpty(), "contains no rule set");
        json.require(envelope.names.size() == 1 || !envelope.names.stream().allMatch(String::isEmpty),
            "has " + envelope.names.size() + " objects without names; it must have one rule set, or named ones");
        if (envelope.selectedCount != 1)
        {
            throw ErrorCode.RULE_SET_AMBIGUOUS.exception("the file has " + envelope.selectedCount + " rule sets" +
                (name == null ? "" : " named " + name) + "; add #NAME to its path to select one of: " +
                envelope.names.stream().limit(NAMES_SHOWN_MAX).collect(Collectors.joining(", ")) +
                (envelope.names.size() > NAMES_SHOWN_MAX ? ", ..." : ""));
        }
        return envelope.selected;
    }

    /** Returns a value that may be embedded in a string, without the optional parts that are empty objects. */
    static JsonValue contentsOf(final JsonValue given)
    {
        return given.unquoted().withoutEmptyObjects(RuleSetEnvelope::isEmptyOnPurpose);
    }

    /** True for the empty default of a map, for a pool without filters, and for the rule set itself. */
    private static boolean isEmptyOnPurpose(final JsonValue parent, final String name)
    {
        return name.equals("default") && parent.node().path("type").asText().equals("string_number_map") ||
            parent.isNamed("pools", "playerPools") && !parent.node().path("name").isTextual() ||
            parent.get(name).isNamed("playerPool") && !parent.get("roster").node().isEmpty() || name.equals("ruleSet");
    }

    private void collect(final JsonValue given, final String outerName)
    {
        final JsonValue json = contentsOf(given);
        if (json.node().isArray())
        {
            json.list().forEach((element) -> collect(element, outerName));
            return;
        }
        json.require(json.node().isObject(), "a rule set is a JSON object");
        final String name = outerName.isEmpty() ? json.firstOf(NAMES).node().asText("") : outerName;
        final String wrapper = WRAPPERS.stream().filter(json::has).findFirst().orElse(null);
        if (json.has("Resources"))
        {
            final JsonValue resources = json.get("Resources");
            resources.names().stream().map((id) -> resources.get(id).get("Properties"))
                .filter((properties) -> properties.has("RuleSetBody")).forEach((properties) -> collect(properties, ""));
        }
        else if (wrapper != null && !isQueue(json))
        {
            collect(json.noteOthers(wrapper + METADATA).get(wrapper), name);
        }
        else
        {
            names.add(name);
            if (wanted == null || wanted.equals(name))
            {
                selectedCount++;
                selected = json;
            }
        }
    }
}
