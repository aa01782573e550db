package io.muster.match.expression;

import io.muster.codecs.ValueKind;
import io.muster.match.expression.Aggregate.AggregateFunction;
import io.muster.match.expression.Expression.ItemType;
import io.muster.match.json.JsonValue;
import io.muster.match.ticket.Attribute;
import io.muster.match.ticket.AttributeReader;
import io.muster.match.ticket.PartyFold;

import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Compiles the expressions of one rule set, and checks their names and types. */
public final class ExpressionParser
{
    private static final int LENGTH_MAX = 512;
    private static final Pattern CALL = Pattern.compile("(\\w+)\\s*\\((.*)\\)", Pattern.DOTALL);
    private static final Pattern PATH = Pattern.compile(
        "(teams?)\\[([^\\]]*)](?:\\.players(?:(\\[player[Ii]d])|\\.(?:playerA|a)ttributes\\[([^\\]]*)])?)?");

    private final List<Team> teams;
    private final List<Attribute> attributes;
    private final BooleanSupplier hasNegativeNumbers;
    private final Set<Attribute> read = new HashSet<>();
    private boolean namesSomeTeams;

    public ExpressionParser(final List<Team> teams, final List<Attribute> attributes,
        final BooleanSupplier hasNegativeNumbers)
    {
        this.teams = teams;
        this.attributes = attributes;
        this.hasNegativeNumbers = hasNegativeNumbers;
    }

    /** True if a value is an expression, and no constant. */
    public static boolean isExpression(final JsonValue value)
    {
        return value.node().isTextual() && (value.text().contains("teams[") || value.text().contains("team["));
    }

    public Expression parse(final JsonValue source, final PartyFold fold)
    {
        source.require(source.text().length() <= LENGTH_MAX, "is longer than " + LENGTH_MAX + " characters");
        return parse(source, source.text().strip(), fold);
    }

    private Expression parse(final JsonValue source, final String text, final PartyFold fold)
    {
        final Matcher call = CALL.matcher(text);
        if (!call.matches())
        {
            return path(source, text, fold);
        }
        final AggregateFunction function = Stream.of(AggregateFunction.values())
            .filter((it) -> it.name().equalsIgnoreCase(call.group(1))).findFirst()
            .orElseThrow(() -> source.error("there is no function " + call.group(1)));
        final Expression argument = parse(source, call.group(2).strip(), fold);
        if (function == AggregateFunction.FLATTEN)
        {
            return flatten(argument);
        }
        if (function == AggregateFunction.SET_INTERSECTION)
        {
            source.require(argument.type() == ItemType.STRING || argument.type() == ItemType.STRING_LIST,
                call.group(1) + " needs strings or lists of strings");
            return intersection(source, argument);
        }
        if (function == AggregateFunction.COUNT && argument.type() == ItemType.STRING_LIST)
        {
            return new ListContents(argument.path(), true);
        }
        source.require(function == AggregateFunction.COUNT || argument.type() == ItemType.NUMBER,
            call.group(1) + " needs numbers");
        final boolean isSum = function == AggregateFunction.AVG || function == AggregateFunction.SUM;
        return new Aggregate(function, isSum && argument instanceof PlayerPath players ? players.forSums() : argument,
            hasNegativeNumbers);
    }

    /** Removes one level of lists: that of the teams if there is one, and otherwise that of the players. */
    private Expression flatten(final Expression argument)
    {
        if (argument instanceof PlayerPath players)
        {
            return players.isNested() || players.type() != ItemType.STRING_LIST ? players.flattened() :
                new ListContents(players, false);
        }
        return argument.depth() < 2 ? argument : new Aggregate(AggregateFunction.FLATTEN, argument, hasNegativeNumbers);
    }

    /** Returns {@code set_intersection} of strings or of lists. */
    public Expression intersection(final JsonValue source, final Expression given)
    {
        final Expression argument = ListContents.separated(given);
        if (argument instanceof PlayerPath players && players.depth() == 2)
        {
            if (players.type() == ItemType.STRING && players.groups() > 2)
            {
                source.note("a string counts only if all " + players.groups() + " teams have it; two may share it");
            }
            else if (players.type() == ItemType.STRING_LIST && players.hasSingleItems())
            {
                source.note("set_intersection gives the list of each team's only player; use flatten(...) inside it" +
                    " to intersect the lists of all teams");
            }
        }
        return new Aggregate(AggregateFunction.SET_INTERSECTION, argument, hasNegativeNumbers);
    }

    private Expression path(final JsonValue source, final String text, final PartyFold fold)
    {
        final Matcher path = PATH.matcher(text);
        source.require(path.matches(), "'" + text +
            "' is no function and no path like teams[*].players.attributes[skill]; the language has no arithmetic");
        source.require(text.contains(".players"), "a team has no value of its own; use " + text + ".players");
        if (path.group(1).equals("team"))
        {
            source.note("team[...] is read as teams[...]");
        }
        final int[] selected = teamsOf(source, path.group(2));
        namesSomeTeams |= selected.length < teams.size();
        final Attribute attribute = path.group(3) != null ? attributes.get(AttributeReader.PLAYER_ID_SLOT) :
            path.group(4) == null ? null : attributeOf(source, path.group(4).strip());
        source.require(attribute == null || attribute.kind() != ValueKind.STRING_NUMBER_MAP,
            "only sort rules can read a string_number_map");
        return new PlayerPath(teams, selected, attribute, fold, selected.length > 1 || path.group(2).contains("*"));
    }

    /** Returns the teams of a selection such as {@code *} or {@code red,blue}. */
    public int[] teamsOf(final JsonValue source, final String selection)
    {
        return Stream.of(selection.split(",", -1)).map(String::strip).flatMapToInt((name) ->
        {
            final int[] named = IntStream.range(0, teams.size()).filter((i) -> name.equals("*") ||
                name.equals(teams.get(i).name()) || name.equals(teams.get(i).kind())).toArray();
            source.require(named.length > 0, "there is no team " + name);
            return Arrays.stream(named);
        }).distinct().toArray();
    }

    /** Returns a declared attribute, which from then on counts as read. */
    public Attribute attributeOf(final JsonValue source, final String name)
    {
        final Attribute attribute = attributes.stream().filter((it) -> !name.isEmpty() && it.name().equals(name))
            .findFirst()
            .orElseThrow(() -> source.error("the attribute " + name + " is not declared in playerAttributes"));
        read.add(attribute);
        return attribute;
    }

    /** True if a rule or the algorithm reads an attribute. An attribute without a name exists only if one does. */
    public boolean isRead(final Attribute attribute)
    {
        return attribute.name().isEmpty() || read.contains(attribute);
    }

    /** True if an expression treats some teams differently from others. */
    public boolean namesSomeTeams()
    {
        return namesSomeTeams;
    }
}
