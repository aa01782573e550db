package io.muster.match.language;

import io.muster.codecs.ValueKind;
import io.muster.match.expression.Limit;
import io.muster.match.json.JsonValue;
import io.muster.match.rule.Algorithm;
import io.muster.match.rule.CollectionCount;
import io.muster.match.rule.MatchShape;
import io.muster.match.rule.PartnerOrder;
import io.muster.match.rule.Rule;
import io.muster.match.rule.RuleSet;
import io.muster.match.ticket.Attribute;
import io.muster.match.ticket.PartyFold;

import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Compiles one rule set in the FlexMatch rule language 1.0. */
final class RuleSetReader
{
    static final int RULES_MAX = 64;
    private static final int SMALL_MATCH_MAX = 40;
    private static final double ELO_SCALE = 400;
    private static final double SMALL_KEY_MAX = 10;

    private final Declarations declared = new Declarations(this::hasNegativeNumbers);
    private final RuleReader rules = new RuleReader(declared);
    private RuleSet compiled;

    RuleSet read(final JsonValue json, final long timeoutMs)
    {
        json.allow("name description ruleLanguageVersion playerAttributes algorithm teams rules expansions matchSize");
        json.get("ruleLanguageVersion").word("1.0");
        json.get("playerAttributes").list().forEach(declared::addAttribute);
        json.get("teams").list().forEach(declared::addTeams);
        json.get("teams").require(!declared.teams.isEmpty(), "needs at least one team");
        final MatchShape shape = shape(json.get("matchSize"));
        json.get("rules").require(json.get("rules").list().size() <= RULES_MAX,
            "has more than " + RULES_MAX + " rules");
        // Expressions are compiled for the largest sizes of the teams, so the expansions of teams come first.
        final Map<Boolean, List<JsonValue>> expansions = json.get("expansions").list().stream()
            .collect(Collectors.partitioningBy((it) -> it.get("target").text("").startsWith("teams[")));
        expansions.get(true).forEach((it) -> declared.addExpansion(it, timeoutMs));
        json.get("rules").list().forEach(rules::add);
        expansions.get(false).forEach((it) -> declared.addExpansion(it, timeoutMs));
        json.get("teams").require(shape.capacity() <= MatchShape.PLAYERS_MAX,
            "a match has at most 200 players, not " + shape.capacity());
        final long[] stagesMs = declared.compile(json.get("expansions"));
        linkRoles();
        final Algorithm algorithm = algorithm(json.get("algorithm"), shape, stagesMs.length);
        compiled = new RuleSet(declared.attributes, declared.attributes.stream().filter(declared.expressions::isRead)
            .toList(), shape, rules.enforced(), algorithm, stagesMs);
        new Contradictions(compiled, declared).check(json, timeoutMs);
        final RuleNotes notes = new RuleNotes(stagesMs.length);
        json.get("rules").list().forEach((it) -> rules.compiled(it).ifPresent((rule) -> notes.check(rule, it)));
        return compiled;
    }

    private boolean hasNegativeNumbers()
    {
        return compiled == null || compiled.reader.hasNegativeNumbers();
    }

    private MatchShape shape(final JsonValue json)
    {
        json.allow("minPlayers maxPlayers multipleOf minTickets maxPartySize");
        final int max = MatchShape.PLAYERS_MAX;
        return new MatchShape(declared.teams, declared.limit("matchSize.minPlayers", json.get("minPlayers").integer(1,
            1, max)), declared.limit("matchSize.maxPlayers", json.get("maxPlayers").integer(max, 1, max)),
            json.get("multipleOf").integer(1, 1, max), json.get("minTickets").integer(1, 1, max),
            json.get("maxPartySize").integer(max, 1, max));
    }

    /** The first rule of each set of roles reserves the seats of the others. */
    private void linkRoles()
    {
        final List<CollectionCount> firsts = new ArrayList<>();
        for (final Rule rule : rules.enforced())
        {
            if (rule.enabled().agesMs().size() == 1 && rule.isEnabled(0) &&
                rule.condition() instanceof CollectionCount count &&
                firsts.stream().noneMatch((first) -> first.addRival(count)))
            {
                firsts.add(count);
            }
        }
    }

    private Algorithm algorithm(final JsonValue json, final MatchShape shape, final int stages)
    {
        json.allow(
            "strategy batchingPreference sortByAttributes balancedAttribute expansionAgeSelection backfillPriority" +
            " keyScale");
        final boolean isBalanced = json.get("strategy").wordOrFirst("exhaustiveSearch balanced").equals("balanced");
        if (isBalanced && shape.capacity() <= SMALL_MATCH_MAX)
        {
            json.get("strategy").note("FlexMatch documents balanced for 41 to 200 players only; all rules apply here");
        }
        final List<Attribute> keys = new ArrayList<>();
        if (isBalanced || json.has("balancedAttribute"))
        {
            keys.add(rules.attribute(json.get("balancedAttribute")));
            json.get("balancedAttribute").require(keys.get(0).kind() == ValueKind.NUMBER, "must be a number attribute");
        }
        keys.addAll(batching(json));
        keys.addAll(rules.measured);
        final Attribute key = keys.stream().filter((it) -> it != null && it.kind() == ValueKind.NUMBER).findFirst()
            .orElse(null);
        final double scale = json.get("keyScale").number(defaultScaleOf(key));
        json.get("keyScale").require(scale > 0, "must be above 0");
        return new Algorithm(key, scale, rules.orders, json.get("expansionAgeSelection").wordOrFirst("newest oldest")
            .equals("oldest"), List.of("high", "normal", "low")
            .indexOf(json.get("backfillPriority").wordOrFirst("normal high low")) - 1, areTeamsAlike(shape, stages));
    }

    /** Skills from 0 to 1 would all seem equal on the scale of Elo. Small limits and a small default reveal them. */
    private double defaultScaleOf(final Attribute key)
    {
        final Limit distance = rules.distances.get(key);
        if (key == null || distance == null || key.source() == Attribute.AttributeSource.RATING ||
            key.absent() != null && Math.abs(key.absent()[0]) >= SMALL_KEY_MAX)
        {
            return ELO_SCALE;
        }
        final DoubleSummaryStatistics limits =
            distance.agesMs().stream().mapToDouble(distance::atAge).filter((it) -> it > 0).summaryStatistics();
        return limits.getCount() > 0 && limits.getMax() < SMALL_KEY_MAX ? 2 * limits.getMin() : ELO_SCALE;
    }

    /**
     * Adds the order of the batching preference.
     *
     * @return the attributes by which it sorts.
     */
    private List<Attribute> batching(final JsonValue json)
    {
        final String preference = json.get("batchingPreference")
            .wordOrFirst("random sorted largestPopulation fastestRegion");
        final JsonValue names = json.get("sortByAttributes");
        final List<Attribute> sorted = names.list().stream().map(rules::attribute).toList();
        names.require(preference.equals("sorted") != sorted.isEmpty(),
            "is needed for the batchingPreference sorted, and for no other");
        names.require(sorted.stream().allMatch(Attribute::isScalar), "must name numbers or strings");
        sorted.forEach((it) -> rules.orders.add(new PartnerOrder(it, PartyFold.AVG, true, false, false)));
        if (preference.equals("fastestRegion"))
        {
            rules.orders.add(new PartnerOrder(declared.builtIn(ValueKind.LATENCIES, Attribute.AttributeSource.PLAYER,
                new double[]{ Double.NaN }), PartyFold.AVG, false, false, false));
        }
        return sorted;
    }

    private boolean areTeamsAlike(final MatchShape shape, final int stages)
    {
        return !declared.expressions.namesSomeTeams() && IntStream.range(0, stages).allMatch((stage) ->
            IntStream.range(1, shape.teams().size()).allMatch((team) -> shape.sizeMin(team, stage) == shape.sizeMin(0,
            stage) && shape.sizeMax(team, stage) == shape.sizeMax(0, stage)));
    }
}
