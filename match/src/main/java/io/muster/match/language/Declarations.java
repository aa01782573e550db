package io.muster.match.language;

import io.muster.codecs.ValueKind;
import io.muster.codecs.match.TextHash;
import io.muster.match.expression.ExpressionParser;
import io.muster.match.expression.Limit;
import io.muster.match.expression.Team;
import io.muster.match.expression.Values;
import io.muster.match.json.JsonValue;
import io.muster.match.rule.MatchShape;
import io.muster.match.ticket.Attribute;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/** The attributes, teams and limits that a rule set has declared so far. */
final class Declarations
{
    private static final int ATTRIBUTES_MAX = 30;
    private static final int STAGES_MAX = 256;
    private static final Pattern TARGET = Pattern.compile("(rules|teams)\\[(.*)]\\.(\\w+)");

    final List<Attribute> attributes = new ArrayList<>();
    final List<Team> teams = new ArrayList<>();
    final ExpressionParser expressions;
    /** The limits by the target with which an expansion names them. */
    final Map<String, Limit> limits = new LinkedHashMap<>();
    /** The limits that an expansion may name, although changing them changes nothing. */
    final Set<Limit> withoutEffect = new HashSet<>();
    private final List<String> sides = new ArrayList<>();

    Declarations(final BooleanSupplier hasNegativeNumbers)
    {
        expressions = new ExpressionParser(teams, attributes, hasNegativeNumbers);
        builtIn(ValueKind.STRING, Attribute.AttributeSource.PLAYER_ID, null);
    }

    /** Returns an attribute without a name, and declares it at its first use. */
    Attribute builtIn(final ValueKind kind, final Attribute.AttributeSource source, final double[] absent)
    {
        final Attribute attribute = attributes.stream().filter((it) -> it.kind() == kind && it.source() == source)
            .findFirst().orElse(new Attribute("", "", kind, attributes.size(), source, absent));
        if (attribute.slot() == attributes.size())
        {
            attributes.add(attribute);
        }
        return attribute;
    }

    void addAttribute(final JsonValue json)
    {
        final String name = json.allow("name type default optional source from").get("name").text();
        json.require(attributes.size() <= ATTRIBUTES_MAX, "a rule set has at most " + ATTRIBUTES_MAX + " attributes");
        json.require(attributes.stream().noneMatch((it) -> it.name().equals(name)),
            "the name '" + name + "' is empty or used twice");
        final ValueKind kind = ValueKind.valueOf(json.get("type").word("string number string_list string_number_map")
            .toUpperCase(Locale.ROOT));
        final boolean isRating = json.get("source").wordOrFirst("player rating").equals("rating");
        json.require(!isRating || kind == ValueKind.NUMBER && !json.has("default"),
            "a rating is a number without a default");
        json.require(!json.has("default") || !json.get("optional").flag(), "is optional or has a default, not both");
        final String from = json.get("from").text(name);
        json.get("from").require(!from.isEmpty() && !(isRating && json.has("from")), "must name a player's attribute");
        json.require(attributes.stream().noneMatch((it) -> it.from().equals(from) && it.kind() != kind),
            from + " is used with two types");
        final double[] absent = json.has("default") ? defaultOf(kind, json.get("default")) :
            json.get("optional").flag() ? new double[]{ Double.NaN } : null;
        attributes.add(new Attribute(name, from, kind, attributes.size(),
            isRating ? Attribute.AttributeSource.RATING : Attribute.AttributeSource.PLAYER, absent));
    }

    private static double[] defaultOf(final ValueKind kind, final JsonValue json)
    {
        return switch (kind)
        {
            case NUMBER -> new double[]{ json.number() };
            case STRING -> new double[]{ TextHash.of(json.text()) };
            case STRING_LIST -> json.list().stream().mapToDouble((it) -> TextHash.of(it.text())).toArray();
            default -> json.names().stream()
                .flatMapToDouble((key) -> DoubleStream.of(TextHash.of(key), json.get(key).number())).toArray();
        };
    }

    void addTeams(final JsonValue json)
    {
        final String kind = json.allow("name minPlayers maxPlayers quantity partOf").get("name").text();
        final int max = json.get("maxPlayers").integer(1, MatchShape.PLAYERS_MAX);
        final int min = json.get("minPlayers").integer(0, MatchShape.PLAYERS_MAX);
        final int quantity = json.get("quantity").integer(1, 1, MatchShape.PLAYERS_MAX);
        json.requirePossible(min <= max, "minPlayers is above maxPlayers");
        json.require(teams.size() + quantity <= MatchShape.PLAYERS_MAX, "a match has at most 200 players");
        for (int i = 1; i <= quantity; i++)
        {
            final String name = quantity == 1 ? kind : kind + "_" + i;
            final String side = json.get("partOf").text(name);
            json.require(teams.stream().noneMatch((it) -> it.name().equals(name)),
                "the name " + name + " is used twice");
            if (!sides.contains(side))
            {
                sides.add(side);
            }
            teams.add(new Team(name, kind, 1 + sides.indexOf(side), limit("teams[" + name + "].minPlayers", min),
                limit("teams[" + name + "].maxPlayers", max)));
        }
    }

    Limit limit(final String target, final double initial)
    {
        return limits.computeIfAbsent(target, (key) -> new Limit(initial));
    }

    void addExpansion(final JsonValue json, final long timeoutMs)
    {
        final JsonValue target = json.allow("target steps").get("target");
        final List<Limit> expanded = limitsOf(target);
        json.get("steps").require(!json.get("steps").list().isEmpty(), "needs at least one step");
        for (final JsonValue step : json.get("steps").list())
        {
            final long ageMs = step.allow("waitTimeSeconds value").get("waitTimeSeconds").secondsAsMs();
            final double value = target.text().endsWith("Players") ?
                step.get("value").integer(0, MatchShape.PLAYERS_MAX) : step.get("value").number();
            noteStep(step, target.text(), expanded.get(0), ageMs, value);
            if (ageMs >= timeoutMs)
            {
                step.note("tickets time out before this step");
            }
            expanded.forEach((limit) -> limit.expand(ageMs, value));
        }
    }

    private void noteStep(final JsonValue step, final String target, final Limit limit, final long ageMs,
        final double value)
    {
        final double before = limit.atAge(ageMs);
        if (withoutEffect.contains(limit))
        {
            step.note("not used; strings are equal or not, and have no distance");
        }
        else if (target.contains("].max") && value <= before || target.contains("].min") && value >= before)
        {
            step.note("this step does not relax the limit of " + Values.format(before));
        }
        else if (limit.agesMs().contains(ageMs) && value != before && (ageMs > 0 || !target.endsWith("].enabled")))
        {
            step.note("this step replaces the value " + Values.format(before) + " for the same time");
        }
    }

    private List<Limit> limitsOf(final JsonValue target)
    {
        final Matcher parts = TARGET.matcher(target.text());
        final Stream<String> names = !parts.matches() ? Stream.of(target.text()) :
            (parts.group(1).equals("teams") ? Arrays.stream(expressions.teamsOf(target, parts.group(2)))
            .mapToObj((i) -> teams.get(i).name()) : Stream.of(parts.group(2).split(",", -1)))
            .map((name) -> parts.group(1) + "[" + name.strip() + "]." + parts.group(3));
        return names.map((name) -> Optional.ofNullable(limits.get(name))
            .orElseThrow(() -> target.error(name + " is no limit of a rule or a team"))).toList();
    }

    /**
     * Compiles all limits.
     *
     * @return the ages at which the stages begin.
     */
    long[] compile(final JsonValue expansions)
    {
        final long[] stagesMs = limits.values().stream().flatMap((limit) -> limit.agesMs().stream())
            .mapToLong(Long::longValue).distinct().sorted().toArray();
        expansions.require(stagesMs.length <= STAGES_MAX, "has more than " + STAGES_MAX + " different times");
        limits.values().forEach((limit) -> limit.compile(stagesMs));
        return stagesMs;
    }
}
