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

    private final List<NamedRuleSet> found = new ArrayList<>();

    private record NamedRuleSet(String name, JsonValue json)
    {
    }

    private RuleSetEnvelope()
    {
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
        final RuleSetEnvelope envelope = new RuleSetEnvelope();
        envelope.collect(json, "");
        json.require(!envelope.found.isEmpty(), "contains no rule set");
        final List<NamedRuleSet> selected =
            envelope.found.stream().filter((it) -> name == null || it.name.equals(name)).toList();
        if (selected.size() != 1)
        {
            throw ErrorCode.RULE_SET_AMBIGUOUS.exception("the file has " + selected.size() + " rule sets" +
                (name == null ? "" : " named " + name) + "; add #NAME to its path to select one of: " +
                envelope.found.stream().map(NamedRuleSet::name).collect(Collectors.joining(", ")));
        }
        return selected.get(0).json;
    }

    private void collect(final JsonValue given, final String outerName)
    {
        final JsonValue json = given.unquoted();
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
            found.add(new NamedRuleSet(name, json));
        }
    }
}
