package io.muster.match.language;

import io.muster.codecs.ValueKind;
import io.muster.match.expression.Constant;
import io.muster.match.expression.Expression;
import io.muster.match.expression.Expression.ItemType;
import io.muster.match.expression.ExpressionList;
import io.muster.match.expression.ExpressionParser;
import io.muster.match.expression.Limit;
import io.muster.match.expression.ListContents;
import io.muster.match.json.JsonValue;
import io.muster.match.rule.BatchDistance;
import io.muster.match.rule.CollectionCount;
import io.muster.match.rule.CollectionCount.CollectionOperation;
import io.muster.match.rule.Comparison;
import io.muster.match.rule.Compound;
import io.muster.match.rule.Condition;
import io.muster.match.rule.Distance;
import io.muster.match.rule.Latency;
import io.muster.match.rule.NoRematch;
import io.muster.match.rule.OneRegion;
import io.muster.match.rule.PartnerOrder;
import io.muster.match.rule.Rule;
import io.muster.match.rule.SimilarParties;
import io.muster.match.rule.Uniformity;
import io.muster.match.ticket.Attribute;
import io.muster.match.ticket.PartyFold;
import io.muster.node.error.CodedException;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compiles the rules of a FlexMatch rule set. */
final class RuleReader
{
    private static final String COMMON = "name description type ";
    private static final String NUMBER_FOLDS = "avg min max";
    /** A misspelt expression, or a list in quotes. */
    private static final Pattern NOT_MEANT_AS_TEXT = Pattern.compile("(?i)(teams?|players|attributes)\\s*\\[|^\\[.*]$");

    final List<PartnerOrder> orders = new ArrayList<>();
    /** The numbers by which rules limit distances, in the order of the rules. */
    final List<Attribute> measured = new ArrayList<>();
    /** The maximum distance of the first rule on each of these numbers. */
    final Map<Attribute, Limit> distances = new HashMap<>();
    private final Map<String, Rule> rules = new LinkedHashMap<>();
    private final Set<String> names = new HashSet<>();
    private final Declarations declared;
    private final StatementParser statements;
    private final Limit always;

    RuleReader(final Declarations declared)
    {
        this.declared = declared;
        always = declared.limit("", 1);
        statements = new StatementParser(rules, always);
    }

    /** Returns the rules that no compound names, and one more if several latency rules must agree on a region. */
    List<Rule> enforced()
    {
        final List<Rule> enforced = new ArrayList<>(rules.values());
        enforced.removeIf(statements::names);
        final List<Latency> latencies = enforced.stream().flatMap(OneRegion::latenciesOf).toList();
        if (latencies.size() > 1)
        {
            final List<Rule> regional =
                enforced.stream().filter((rule) -> OneRegion.latenciesOf(rule).findAny().isPresent()).toList();
            enforced.add(new Rule(regional.stream().map(Rule::name).collect(Collectors.joining(" and ")) +
                " in one region", new OneRegion(regional, latencies.get(0)), always));
        }
        return enforced;
    }

    /** Returns the compiled form of a rule; nothing for a sort rule. */
    Optional<Rule> compiled(final JsonValue json)
    {
        return Optional.ofNullable(rules.get(json.get("name").text()));
    }

    void add(final JsonValue json)
    {
        final String name = json.get("name").text();
        json.require(names.add(name), "the name " + name + " is used twice");
        final String type = json.get("type")
            .word(
            "comparison distance batchDistance collection latency compound absoluteSort distanceSort similarParties" +
            " noRematch");
        if (type.endsWith("Sort"))
        {
            orders.add(order(json, type.equals("distanceSort")));
            return;
        }
        final Condition condition = switch (type)
        {
            case "comparison" -> comparison(json);
            case "distance" -> distance(json);
            case "batchDistance" -> batchDistance(json);
            case "collection" -> collection(json);
            case "latency" -> latency(json);
            case "compound" -> statements.parse(json.allow(COMMON + "statement").get("statement"));
            default -> withoutProperties(json, type);
        };
        rules.put(name, new Rule(name, condition, limit(json, "enabled", 1)));
    }

    private Condition withoutProperties(final JsonValue json, final String type)
    {
        json.allow(COMMON);
        return type.equals("similarParties") ? new SimilarParties(declared.teams) : new NoRematch(declared.builtIn(
            ValueKind.NUMBER, Attribute.AttributeSource.LAST_MATCH, new double[]{ Double.NaN }).slot());
    }

    private Condition comparison(final JsonValue json)
    {
        json.allow(COMMON + "measurements referenceValue operation partyAggregation");
        // With their mean, the players of a party could never all differ.
        final PartyFold fold = fold(json, json.has("referenceValue") ? NUMBER_FOLDS + " none" : "none " + NUMBER_FOLDS);
        final List<Expression> measurements = measurements(json, fold, UnaryOperator.identity());
        final ItemType type = measurements.get(0).type();
        json.require(type == ItemType.NUMBER || type == ItemType.STRING,
            "compares numbers or strings; lists need a collection rule");
        noteUnusedFold(json, measurements, ValueKind.NUMBER);
        final String operation = json.get("operation").word(type == ItemType.NUMBER && json.has("referenceValue") ?
            "< <= = != > >=" : "= !=");
        if (!json.has("referenceValue"))
        {
            return new Uniformity(measurements, operation.equals("="));
        }
        final Expression reference = reference(json, type, fold);
        json.require(reference.type() == type, "the measurements and the referenceValue have different types");
        return new Comparison(measurements, Comparison.Operator.of(operation), reference);
    }

    private Condition distance(final JsonValue json)
    {
        json.allow(COMMON + "measurements referenceValue minDistance maxDistance partyAggregation");
        final PartyFold fold = fold(json, NUMBER_FOLDS + " none");
        final List<Expression> measurements = measurements(json, fold, UnaryOperator.identity());
        final Expression reference = reference(json, ItemType.NUMBER, fold);
        json.require(measurements.get(0).type() == ItemType.NUMBER && reference.type() == ItemType.NUMBER,
            "a distance is between numbers");
        noteUnusedFold(json, measurements, ValueKind.NUMBER);
        json.require(json.has("minDistance") || json.has("maxDistance"), "needs minDistance or maxDistance");
        return new Distance(measurements, reference, limit(json, "minDistance", 0),
            measure(measurements.get(0).path().attribute(), limit(json, "maxDistance", Double.POSITIVE_INFINITY)));
    }

    private Limit measure(final Attribute attribute, final Limit max)
    {
        measured.add(attribute);
        distances.putIfAbsent(attribute, max);
        return max;
    }

    private Condition batchDistance(final JsonValue json)
    {
        json.allow(COMMON + "batchAttribute maxDistance partyAggregation ageSelection");
        final Attribute attribute = attribute(json.get("batchAttribute"));
        final boolean isNumber = attribute.kind() == ValueKind.NUMBER;
        json.require(attribute.isScalar(), "batchAttribute must be a number or a string");
        json.require(isNumber == json.has("maxDistance"), "needs maxDistance for a number, and none for a string");
        final Limit max = limit(json, "maxDistance", 0);
        if (!isNumber)
        {
            noteUnusedFold(json, List.of(), ValueKind.NUMBER);
            declared.withoutEffect.add(max);
        }
        return new BatchDistance(attribute, isNumber ? fold(json, NUMBER_FOLDS) : PartyFold.NONE,
            measure(attribute, max),
            json.get("ageSelection").wordOrFirst(isNumber ? "match pair" : "match").equals("pair"));
    }

    private Condition collection(final JsonValue json)
    {
        json.allow(COMMON + "measurements referenceValue operation minCount maxCount partyAggregation");
        final CollectionOperation operation = CollectionOperation.valueOf(json.get("operation")
            .word("intersection contains reference_intersection_count").toUpperCase(Locale.ROOT));
        // With their union, one healer would make its whole party count as healers.
        final PartyFold fold = fold(json, operation == CollectionOperation.CONTAINS ?
            "none union intersection" : "union intersection none");
        final List<Expression> measurements = measurements(json, fold, ListContents::separated);
        final boolean isShared = operation == CollectionOperation.INTERSECTION;
        json.require(!isShared || !json.has("referenceValue"), "intersection has no referenceValue");
        final Expression reference = isShared ? null : reference(json, ItemType.STRING, fold);
        json.require(isText(measurements.get(0)) && (isShared || isText(reference)),
            "counts strings or lists of strings");
        noteUnusedFold(json, isShared ? measurements :
            Stream.concat(measurements.stream(), Stream.of(reference)).toList(), ValueKind.STRING_LIST);
        if (measurements.size() > 1)
        {
            json.get("measurements").note("each expression is counted on its own");
        }
        final Limit min = limit(json, "minCount", json.has("maxCount") ? 0 : 1);
        final Limit max = limit(json, "maxCount", Double.POSITIVE_INFINITY);
        final List<Rule> parts = measurements.stream().map((it) -> isShared ? acrossTeams(json, it) : it)
            .map((it) -> new Rule("", new CollectionCount(operation, it, reference, min, max), always)).toList();
        return parts.size() == 1 ? parts.get(0).condition() : new Compound(Compound.Connective.AND, parts);
    }

    /** The lists of {@code teams[*].players.attributes[clan]} are the teams, if each player has one string. */
    private Expression acrossTeams(final JsonValue json, final Expression measurement)
    {
        if (measurement.type() != ItemType.STRING || measurement.depth() < 2)
        {
            return measurement;
        }
        json.get("measurements").note("counts the strings that occur in every team");
        return declared.expressions.intersection(json.get("measurements"), measurement);
    }

    /** @param kind the attributes to which the aggregations of this rule type apply. */
    private static void noteUnusedFold(final JsonValue json, final List<Expression> expressions, final ValueKind kind)
    {
        final JsonValue fold = json.get("partyAggregation");
        if (fold.isPresent() && !fold.node().asText().equals("none") && expressions.stream().map(Expression::path)
            .noneMatch((it) -> it != null && it.attribute() != null && it.attribute().kind() == kind))
        {
            fold.note("not used; here it applies only to attributes of the type " +
                kind.name().toLowerCase(Locale.ROOT));
        }
    }

    private static boolean isText(final Expression expression)
    {
        return expression.type() == ItemType.STRING || expression.type() == ItemType.STRING_LIST;
    }

    private Condition latency(final JsonValue json)
    {
        json.allow(COMMON + "maxLatency maxDistance distanceReference partyAggregation");
        json.require(json.has("maxLatency") || json.has("maxDistance"), "needs maxLatency or maxDistance");
        return new Latency(declared.builtIn(ValueKind.LATENCIES, Attribute.AttributeSource.PLAYER, null).slot(),
            fold(json, NUMBER_FOLDS), limit(json, "maxLatency", Double.POSITIVE_INFINITY), limit(json, "maxDistance",
            Double.POSITIVE_INFINITY), json.get("distanceReference").wordOrFirst("min avg").equals("avg"));
    }

    private PartnerOrder order(final JsonValue json, final boolean isByDistance)
    {
        json.allow(COMMON + "sortDirection sortAttribute mapKey partyAggregation");
        final Attribute attribute = attribute(json.get("sortAttribute"));
        final boolean isMap = attribute.kind() == ValueKind.STRING_NUMBER_MAP;
        json.require(isMap || attribute.kind() == ValueKind.NUMBER && !json.has("mapKey"),
            "sorts by a number, or by a string_number_map with a mapKey");
        return new PartnerOrder(attribute, fold(json, NUMBER_FOLDS), isByDistance, json.get("sortDirection")
            .word("ascending descending").equals("descending"),
            isMap && json.get("mapKey").word("minValue maxValue").equals("maxValue"));
    }

    Attribute attribute(final JsonValue name)
    {
        return declared.expressions.attributeOf(name, name.text());
    }

    private List<Expression> measurements(final JsonValue json, final PartyFold fold,
        final UnaryOperator<Expression> form)
    {
        final List<Expression> all = new ArrayList<>();
        json.get("measurements").list().forEach((it) -> all.add(form.apply(declared.expressions.parse(it, fold))));
        json.get("measurements").require(all.stream().map(Expression::type).distinct().count() == 1,
            "needs one or more expressions of the same type");
        return all;
    }

    private Expression reference(final JsonValue json, final ItemType type, final PartyFold fold)
    {
        final JsonValue value = json.get("referenceValue");
        value.require(!value.list().isEmpty(), "is missing");
        final List<JsonValue> items = value.list();
        if (items.size() == 1 && ExpressionParser.isExpression(items.get(0)))
        {
            return declared.expressions.parse(items.get(0), fold);
        }
        if (type != ItemType.NUMBER)
        {
            return items.stream().anyMatch(ExpressionParser::isExpression) ?
                new ExpressionList(items.stream().map((item) -> listedText(item, fold)).toList()) :
                new Constant(items.stream().map(RuleReader::literal).toList());
        }
        final List<Expression> parts = new ArrayList<>();
        for (final JsonValue item : items)
        {
            // Only a single number can be the target of an expansion.
            final String target = targetOf(json, "referenceValue") + (items.size() == 1 ? "" : " " + parts.size());
            final Expression part = ExpressionParser.isExpression(item) ? declared.expressions.parse(item, fold) :
                new Constant(declared.limit(target, item.number()));
            item.require(part.type() == ItemType.NUMBER, "must give numbers, as the measurements do");
            parts.add(part);
        }
        return parts.size() == 1 ? parts.get(0) : new ExpressionList(parts);
    }

    /** Releases accepted any text in a list, and their stored queues must load. So a bad expression gets a note. */
    private Expression listedText(final JsonValue item, final PartyFold fold)
    {
        if (!ExpressionParser.isExpression(item))
        {
            return new Constant(List.of(literal(item)));
        }
        try
        {
            final Expression expression = declared.expressions.parse(item, fold);
            item.require(isText(expression), "must give strings, as the measurements do");
            return expression;
        }
        catch (final CodedException ex)
        {
            item.note("is read as plain text, since it is no valid expression: " +
                ex.getMessage().substring(ex.getMessage().indexOf(item.place()) + item.place().length() + 2));
            return new Constant(List.of(item.text()));
        }
    }

    private static String literal(final JsonValue value)
    {
        if (NOT_MEANT_AS_TEXT.matcher(value.text()).find())
        {
            value.note("is read as plain text; an expression contains teams[...], and a list has no quotes around it");
        }
        return value.text();
    }

    private Limit limit(final JsonValue json, final String property, final double absent)
    {
        return declared.limit(targetOf(json, property), json.get(property).number(absent));
    }

    private static String targetOf(final JsonValue json, final String property)
    {
        return "rules[" + json.get("name").text() + "]." + property;
    }

    private static PartyFold fold(final JsonValue json, final String words)
    {
        return PartyFold.valueOf(json.get("partyAggregation").wordOrFirst(words).toUpperCase(Locale.ROOT));
    }
}
