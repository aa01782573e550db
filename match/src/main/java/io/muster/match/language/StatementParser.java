package io.muster.match.language;

import io.muster.match.expression.Limit;
import io.muster.match.json.JsonValue;
import io.muster.match.rule.Compound;
import io.muster.match.rule.Condition;
import io.muster.match.rule.Rule;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Compiles the statements of compound rules, such as {@code or(and(a, b), not(c))}. */
final class StatementParser
{
    private static final int LENGTH_MAX = 1_024;
    /** Compounds can name compounds, which would multiply their cost without this limit. */
    private static final int PARTS_MAX = 128;
    private static final Pattern CALL = Pattern.compile("(and|or|not|xor)\\s*\\((.*)\\)", Pattern.DOTALL);

    private final Set<String> named = new HashSet<>();
    private final Map<String, Rule> earlier;
    private final Limit always;

    StatementParser(final Map<String, Rule> earlier, final Limit always)
    {
        this.earlier = earlier;
        this.always = always;
    }

    boolean names(final Rule rule)
    {
        return named.contains(rule.name());
    }

    Condition parse(final JsonValue source)
    {
        source.require(source.text().length() <= LENGTH_MAX, "is longer than " + LENGTH_MAX + " characters");
        final Rule rule = parse(source, source.text().strip());
        source.require(partsOf(rule) <= PARTS_MAX, "has more than " + PARTS_MAX + " parts");
        return rule.name().isEmpty() ? rule.condition() : new Compound(Compound.Connective.AND, List.of(rule));
    }

    private static int partsOf(final Rule rule)
    {
        int parts = 1;
        for (final Rule part : rule.condition() instanceof Compound compound ? compound.parts() : List.<Rule>of())
        {
            parts += partsOf(part);
        }
        return parts;
    }

    private Rule parse(final JsonValue source, final String text)
    {
        final Matcher call = CALL.matcher(text);
        if (!call.matches())
        {
            source.require(earlier.containsKey(text), "'" + text + "' is no rule that stands before this one");
            named.add(text);
            return earlier.get(text);
        }
        final List<Rule> parts = argumentsOf(call.group(2)).stream().map((part) -> parse(source, part.strip()))
            .toList();
        source.require(!call.group(1).equals("not") || parts.size() == 1, "not has one argument");
        if (call.group(1).equals("xor") && parts.size() > 2)
        {
            source.note("xor holds if exactly one of its arguments does");
        }
        return new Rule("", new Compound(Compound.Connective.valueOf(call.group(1).toUpperCase(Locale.ROOT)), parts),
            always);
    }

    private static List<String> argumentsOf(final String text)
    {
        final List<String> arguments = new ArrayList<>();
        int depth = 0;
        int start = 0;
        for (int i = 0; i < text.length(); i++)
        {
            depth += text.charAt(i) == '(' ? 1 : text.charAt(i) == ')' ? -1 : 0;
            if (depth == 0 && text.charAt(i) == ',')
            {
                arguments.add(text.substring(start, i));
                start = i + 1;
            }
        }
        arguments.add(text.substring(start));
        return arguments;
    }
}
