package io.muster.operations.find;

import io.muster.codecs.ConditionTest;
import io.muster.codecs.GameTypes;
import io.muster.codecs.Keyword;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses conditions, such as {@code type=arena seats-free>0 map=dust rating=10..20 tag=ranked}.
 * <p>
 * Digits without quotes are a number; any other value is a word. A name may be any text.
 */
final class QueryConditions
{
    /** A condition on one field of a record. */
    record Condition(long field, ConditionTest test, long low, long high)
    {
    }

    /** Short names of common fields. */
    private static final Map<String, String> ALIASES = Map.of(
        "free", "seats-free", "seats", "seats-max", "away", "detached-ms", "created", "created-ms");

    private static final Pattern TERM =
        Pattern.compile("([^\\s=<>]+)(<=|>=|=|<|>)('[^']*'|\"[^\"]*\"|\\S+)(?=\\s|$)");
    /** A number or a range whose thousands may be separated, as in 1_000. */
    private static final String GROUPED = "-?\\d+(_\\d{3})*(\\.\\.-?\\d+(_\\d{3})*)?";
    private static final Pattern NUMBER = Pattern.compile("-?\\d{1,18}");
    private static final Pattern RANGE = Pattern.compile("(-?\\d{1,18})\\.\\.(-?\\d{1,18})");

    final List<Condition> conditions = new ArrayList<>();
    String gameType = "";
    String text = "";

    /** @throws CodedException OPTION_INVALID, with the invalid term. */
    QueryConditions(final String terms)
    {
        final Matcher matcher = TERM.matcher(terms);
        int end = 0;
        while (matcher.find())
        {
            require(terms.substring(end, matcher.start()).isBlank(), terms.substring(end, matcher.start()).trim());
            end = matcher.end();
            final boolean isGrouped = !matcher.group(1).matches("name|tag") && matcher.group(3).matches(GROUPED);
            add(matcher.group(1), matcher.group(2),
                isGrouped ? matcher.group(3).replace("_", "") : matcher.group(3), matcher.group());
        }
        require(terms.substring(end).isBlank(), terms.substring(end).trim());
    }

    /** Returns the message value of a field's name. */
    static long field(final String name)
    {
        final String full = ALIASES.getOrDefault(name, name);
        require(Keyword.isKeyword(full), name);
        return Keyword.of(full);
    }

    private void add(final String name, final String operator, final String value, final String term)
    {
        final boolean isEqual = operator.equals("=");
        if (name.equals("type") && isEqual)
        {
            require(value.matches("[a-z0-9-]{1," + GameTypes.LENGTH + "}"), term);
            require(gameType.isEmpty() || gameType.equals(value), term);
            gameType = value;
        }
        else if (name.equals("tag") && isEqual)
        {
            require(Keyword.isKeyword(value), term);
            conditions.add(new Condition(Keyword.of(value), ConditionTest.TAGGED, 0, 0));
        }
        else if (isEqual && name.equals("name"))
        {
            require(text.isEmpty(), term);
            text = unquoted(value);
            conditions.add(new Condition(field(name), ConditionTest.TEXT, 0, 0));
        }
        else if (isEqual && !NUMBER.matcher(value).matches())
        {
            addWordOrRange(name, value, term);
        }
        else
        {
            require(NUMBER.matcher(value).matches(), term);
            addNumber(field(name), operator, Long.parseLong(value));
        }
    }

    private void addWordOrRange(final String name, final String value, final String term)
    {
        final Matcher range = RANGE.matcher(value);
        if (range.matches())
        {
            conditions.add(new Condition(field(name), ConditionTest.RANGE,
                Long.parseLong(range.group(1)), Long.parseLong(range.group(2))));
        }
        else
        {
            require(Keyword.isKeyword(unquoted(value)) && !value.contains(".."), term);
            conditions.add(new Condition(field(name), ConditionTest.EQUAL, Keyword.of(unquoted(value)), 0));
        }
    }

    private static String unquoted(final String value)
    {
        final boolean isQuoted = value.length() > 1 && (value.charAt(0) == '\'' || value.charAt(0) == '"');
        return isQuoted ? value.substring(1, value.length() - 1) : value;
    }

    private void addNumber(final long field, final String operator, final long number)
    {
        conditions.add(switch (operator)
        {
            case "=" -> new Condition(field, ConditionTest.EQUAL, number, 0);
            case "<" -> new Condition(field, ConditionTest.RANGE, Long.MIN_VALUE, number - 1);
            case "<=" -> new Condition(field, ConditionTest.RANGE, Long.MIN_VALUE, number);
            case ">" -> new Condition(field, ConditionTest.RANGE, number + 1, Long.MAX_VALUE);
            default -> new Condition(field, ConditionTest.RANGE, number, Long.MAX_VALUE);
        });
    }

    private static void require(final boolean condition, final String term)
    {
        if (!condition)
        {
            throw new CodedException(ErrorCode.OPTION_INVALID,
                "'" + term + "' is not understood; write field=word, field=10..20, field>0, name=Ann or tag=word");
        }
    }
}
