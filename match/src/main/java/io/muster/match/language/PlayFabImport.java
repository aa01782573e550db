package io.muster.match.language;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.match.json.JsonValue;
import io.muster.match.rule.Condition;
import io.muster.match.rule.MatchShape;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Translates one PlayFab matchmaking queue. Rules may be in one list with a {@code Type}, as in the documentation, or
 * in a list for each type, as in the API.
 */
final class PlayFabImport
{
    private static final String TYPES =
        "StringEqualityRule DifferenceRule SetIntersectionRule MatchTotalRule RegionSelectionRule" +
        " TeamDifferenceRule TeamSizeBalanceRule TeamTicketSizeSimilarityRule";
    private static final String COMMON =
        "Type Name Weight SecondsUntilOptional Expansion LinearExpansion CustomExpansion ";
    private static final String WITH_ATTRIBUTE = COMMON +
        "Attribute AttributeNotSpecifiedBehavior DefaultAttributeValue ";
    private static final String HOSTING =
        "ServerAllocationEnabled BuildId BuildAliasParams StatisticsVisibilityToPlayers";
    private static final List<String> EXPANSIONS = List.of("LinearExpansion", "CustomExpansion", "Expansion");
    private static final int SECONDS_MAX = 86_400;
    private static final int STEPS_MAX = 254;
    private static final int OVERRIDES_MAX = 256;

    private final List<JsonValue> differences = new ArrayList<>();
    private final JsonValue queue;
    private final RuleSetWriter out;

    PlayFabImport(final JsonValue queue)
    {
        this.queue = queue;
        out = new RuleSetWriter(queue);
    }

    static boolean reads(final JsonValue json)
    {
        return json.has("MinMatchSize") || json.has("MaxMatchSize");
    }

    JsonNode translate()
    {
        queue.allowFields("Name MinMatchSize MaxMatchSize MaxTicketSize Teams Rules " + HOSTING + " " + TYPES + " " +
            TYPES.replace("Rule", "Rules"));
        Stream.of(HOSTING.split(" ")).filter((name) -> queue.has(name) && queue.get(name).node().asBoolean(true))
            .forEach((name) -> queue.get(name).note("not used; matches run on the game nodes of the cluster"));
        final int min = queue.get("MinMatchSize").integer(1, MatchShape.PLAYERS_MAX);
        final int max = queue.get("MaxMatchSize").integer(1, MatchShape.PLAYERS_MAX);
        final ObjectNode size = out.json.put("name", queue.get("Name").text("")).putObject("matchSize")
            .put("minPlayers", min).put("maxPlayers", max).put("minTickets", 2);
        if (queue.has("MaxTicketSize"))
        {
            size.put("maxPartySize", queue.get("MaxTicketSize").integer(1, max));
        }
        for (final JsonValue team : queue.get("Teams").list())
        {
            out.team(team.allowFields("Name MinTeamSize MaxTeamSize").get("Name").text(),
                team.get("MinTeamSize").integer(0, max), team.get("MaxTeamSize").integer(1, max));
        }
        if (!out.json.has("teams"))
        {
            out.team("players", min, max);
        }
        queue.get("Rules").list().forEach((rule) -> add(rule, rule.get("Type").word(TYPES)));
        for (final String type : TYPES.split(" "))
        {
            Stream.of(type, type + "s").flatMap((name) -> queue.get(name).list().stream())
                .forEach((rule) -> add(rule, type));
        }
        addOrders();
        return out.json;
    }

    private void add(final JsonValue rule, final String type)
    {
        final String name = rule.get("Name").text();
        rule.get("Type").wordOrFirst(type);
        if (rule.get("Weight").number(1) != 1)
        {
            rule.get("Weight")
                .note("weights are not added up; partners are ordered by the difference rules, heaviest first");
        }
        switch (type)
        {
            case "StringEqualityRule" -> expand(rule.allowFields(WITH_ATTRIBUTE),
                out.comparison(name, allValues(rule, "string"), "="), "Enabled", "enabled");
            case "DifferenceRule" -> difference(rule.allowFields(WITH_ATTRIBUTE + "Difference MergeFunction"), name);
            case "SetIntersectionRule" -> expand(rule.allowFields(WITH_ATTRIBUTE + "MinIntersectionSize"),
                out.rule(name, "collection").put("operation", "intersection").put("measurements",
                allValues(rule, "string_list")).put("partyAggregation", "none"), "MinIntersectionSize", "minCount");
            case "MatchTotalRule" -> total(rule.allowFields(WITH_ATTRIBUTE + "Min Max"), name);
            case "RegionSelectionRule" -> region(rule.allowFields(COMMON + "Path MaxLatency"), name);
            case "TeamDifferenceRule" -> spread(rule.allowFields(WITH_ATTRIBUTE + "Difference"),
                "avg(" + RuleSetWriter.valuesOf("*", attribute(rule, "number")) + ")");
            case "TeamSizeBalanceRule" -> spread(rule.allowFields(COMMON + "Difference"), "count(teams[*].players)");
            default -> expand(rule.allowFields(COMMON), out.rule(name, "similarParties"), "Enabled", "enabled");
        }
    }

    private void difference(final JsonValue rule, final String name)
    {
        final String fold = rule.get("MergeFunction").wordOrFirst("Average Min Max").replace("Average", "avg")
            .toLowerCase(Locale.ROOT);
        expand(rule, out.rule(name, "batchDistance").put("batchAttribute", attribute(rule, "number"))
            .put("partyAggregation", fold).put("ageSelection", "pair"), "Difference", "maxDistance");
        differences.add(rule);
    }

    private void region(final JsonValue rule, final String name)
    {
        if (rule.has("Path"))
        {
            rule.get("Path").note("not used; players send their latencies as such, and not as an attribute");
        }
        expand(rule, out.rule(name, "latency").put("partyAggregation", "max"), "MaxLatency", "maxLatency");
    }

    private void addOrders()
    {
        differences.stream().filter((rule) -> rule.get("Weight").number(1) > 0)
            .sorted(Comparator.comparingDouble((rule) -> -rule.get("Weight").number(1))).forEach((rule) ->
            out.rule(rule.get("Name").text() + "-order", "distanceSort").put("sortDirection", "ascending")
            .put("sortAttribute", attribute(rule, "number")));
    }

    private void total(final JsonValue rule, final String name)
    {
        final String sum = "sum(" + allValues(rule, "number") + ")";
        expand(rule, out.comparison(name + "-min", sum, ">="), "Min", "referenceValue");
        expand(rule, out.comparison(name + "-max", sum, "<="), "Max", "referenceValue");
    }

    private void spread(final JsonValue rule, final String byTeam)
    {
        expand(rule, out.rule(rule.get("Name").text(), "distance").put("measurements", "max(" + byTeam + ")")
            .put("referenceValue", "min(" + byTeam + ")").put("partyAggregation", "none"), "Difference", "maxDistance");
    }

    private String allValues(final JsonValue rule, final String type)
    {
        return "flatten(" + RuleSetWriter.valuesOf("*", attribute(rule, type)) + ")";
    }

    private String attribute(final JsonValue rule, final String type)
    {
        final JsonValue source = rule.get("Attribute").allowFields("Path Source");
        final String name = source.get("Path").text();
        if (source.get("Source").wordOrFirst("User PlayerEntity").equals("PlayerEntity"))
        {
            source.note("there are no stored player entities; the value is read from the ticket");
        }
        final boolean isOptional = rule.get("AttributeNotSpecifiedBehavior").wordOrFirst("UseDefault MatchAny")
            .equals("MatchAny") || !rule.has("DefaultAttributeValue") && rule.has("Min");
        if (!isOptional && !rule.has("DefaultAttributeValue"))
        {
            return out.attribute(rule, name, type).get("name").asText();
        }
        return out.variant(rule, name, type, isOptional ? "optional" : "default",
            isOptional ? BooleanNode.TRUE : rule.get("DefaultAttributeValue").node());
    }

    /** Translates a limit with its expansion, and the time after which the rule is optional. */
    private void expand(final JsonValue source, final ObjectNode rule, final String limit, final String property)
    {
        final boolean hasValue = !property.equals("enabled");
        final TreeMap<Integer, Double> steps = stepsOf(source, limit, hasValue ? source.get(limit).number() : 1);
        if (source.has("SecondsUntilOptional"))
        {
            final int seconds = source.get("SecondsUntilOptional").integer(0, SECONDS_MAX);
            steps.tailMap(seconds).clear();
            steps.put(seconds, Double.NaN);
        }
        if (hasValue)
        {
            rule.put(property, steps.get(0).isNaN() ? source.get(limit).number() : steps.get(0));
        }
        boolean wasOff = false;
        for (final Map.Entry<Integer, Double> step : steps.entrySet())
        {
            final boolean isOff = step.getValue().isNaN();
            if (isOff != wasOff)
            {
                out.step(rule, "enabled", step.getKey(), isOff ? 0 : 1);
            }
            if (hasValue && !isOff && step.getKey() > 0)
            {
                out.step(rule, property, step.getKey(), step.getValue());
            }
            wasOff = isOff;
        }
    }

    /** Returns the values of a limit by the second; NaN while the rule is off. */
    private static TreeMap<Integer, Double> stepsOf(final JsonValue rule, final String limit, final double initial)
    {
        final TreeMap<Integer, Double> steps = new TreeMap<>(Map.of(0, initial));
        final JsonValue expansion = expansionOf(rule, limit);
        final int interval = expansion.isPresent() ? expansion.get("SecondsBetweenExpansions").integer(1, SECONDS_MAX) :
            0;
        final List<JsonValue> overrides = expansion.get(limit + "Overrides").list();
        expansion.require(overrides.size() <= OVERRIDES_MAX, "has more than " + OVERRIDES_MAX + " overrides");
        for (int i = 0; i < overrides.size(); i++)
        {
            final JsonValue value = overrides.get(i).node().isObject() ?
                overrides.get(i).allowFields("Value").get("Value") : overrides.get(i);
            steps.put(i * interval, value.node().isBoolean() ? value.flag() ? 1 : Double.NaN :
                value.number(Double.NaN));
        }
        if (expansion.has("Delta") && !limit.equals("Enabled"))
        {
            addLinearSteps(steps, rule, expansion, limit.startsWith("Min"));
        }
        return steps;
    }

    private static JsonValue expansionOf(final JsonValue rule, final String limit)
    {
        final JsonValue expansion = rule.firstOf(EXPANSIONS);
        EXPANSIONS.stream().filter(rule::has).skip(1)
            .forEach((name) -> rule.get(name).note("not used; a rule has one expansion"));
        final String overrides = rule.has("Min") ? "MinOverrides MaxOverrides" : limit + "Overrides";
        expansion.allowFields("Type SecondsBetweenExpansions Delta Limit " + overrides);
        final boolean isLinear = expansion.has("Delta");
        final boolean isCustom =
            Stream.of(overrides.split(" ")).anyMatch((name) -> !expansion.get(name).list().isEmpty());
        if (expansion.isPresent() && isLinear == isCustom)
        {
            expansion.note(isLinear ? "has Delta and overrides; where both have a step, Delta counts" :
                "not used; it has neither Delta nor overrides");
        }
        else if (isCustom && expansion.has("Limit"))
        {
            expansion.get("Limit").note("not used without Delta");
        }
        else if (isLinear && limit.equals("Enabled"))
        {
            expansion.note("not used; this type of rule has no limit to expand");
        }
        return expansion;
    }

    /** A queue has room for a limited number of steps. Several small ones are joined, so that the end is reached. */
    private static void addLinearSteps(final TreeMap<Integer, Double> steps, final JsonValue rule,
        final JsonValue expansion, final boolean falls)
    {
        final double initial = steps.get(0);
        final int interval = expansion.get("SecondsBetweenExpansions").integer(1, SECONDS_MAX);
        final double end = expansion.get("Limit").number(falls ? 0 : Double.MAX_VALUE);
        final double delta = Math.abs(expansion.get("Delta").number());
        final int seconds = rule.get("SecondsUntilOptional").integer(SECONDS_MAX, 0, SECONDS_MAX);
        final boolean isEndless = end == Double.MAX_VALUE && !rule.has("SecondsUntilOptional");
        final int needed = delta == 0 ? 0 : (int)Math.min(seconds / interval,
            Math.ceil(Math.abs(end - initial) / delta - Condition.TOLERANCE));
        final int count = isEndless ? Math.min(needed, STEPS_MAX) : needed;
        final int joined = (count + STEPS_MAX - 1) / STEPS_MAX;
        if (needed > STEPS_MAX)
        {
            expansion.note("has more than " + STEPS_MAX + " steps, so it " + (isEndless ? "ends after " +
                count * interval + " s; give it a Limit" : "is applied every " + joined * interval + " s"));
        }
        for (int done = 0; done < count; done += joined)
        {
            final int step = Math.min(count, done + joined);
            final double value = BigDecimal.valueOf(delta).multiply(BigDecimal.valueOf(falls ? -step : step))
                .add(BigDecimal.valueOf(initial)).doubleValue();
            steps.put(step * interval, falls ? Math.max(end, value) : Math.min(end, value));
        }
    }
}
