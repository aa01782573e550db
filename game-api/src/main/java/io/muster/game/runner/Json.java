package io.muster.game.runner;

import io.muster.game.json.JsonText;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Reads and writes JSON as a tree of Boolean, Long, Double, String, List, Map and null. */
public final class Json
{
    static final int DEPTH_MAX = 32;

    private static final Pattern WHOLE = Pattern.compile("-?[0-9]{1,19}");
    private static final Pattern NUMBER = Pattern.compile("-?[0-9]{1,40}(\\.[0-9]{1,40})?([eE][-+]?[0-9]{1,3})?");

    private Json()
    {
    }

    /** @throws IllegalArgumentException if the text is not JSON; the message begins with the subject. */
    public static Object parse(final String subject, final String json)
    {
        final JsonText text = JsonText.ofMessage(subject, json);
        final Object tree = read(text, 1);
        if (!text.token().isEmpty())
        {
            throw text.unexpected("the text must end after its value");
        }
        return tree;
    }

    private static Object read(final JsonText text, final int depth)
    {
        if (depth > DEPTH_MAX)
        {
            throw text.error(text.line(), "the text is nested deeper than " + DEPTH_MAX + " levels");
        }
        if (text.token().equals("["))
        {
            final List<Object> list = new ArrayList<>();
            text.readList((index) -> list.add(read(text, depth + 1)));
            return list;
        }
        if (text.token().equals("{"))
        {
            final Map<String, Object> members = new LinkedHashMap<>();
            text.readObject((name, line) -> members.put(name, read(text, depth + 1)));
            return members;
        }
        final Object plain = plain(text);
        text.next();
        return plain;
    }

    private static Object plain(final JsonText text)
    {
        if (text.string() != null || text.token().equals("null"))
        {
            return text.string();
        }
        if (text.token().equals("true") || text.token().equals("false"))
        {
            return Boolean.valueOf(text.token());
        }
        final Long whole = wholeOf(text.token());
        if (whole == null && !NUMBER.matcher(text.token()).matches())
        {
            throw text.unexpected("a value must follow");
        }
        return whole != null ? (Object)whole : (Object)Double.valueOf(text.token());
    }

    /** Returns null unless a text is the digits of a long. */
    static Long wholeOf(final String text)
    {
        return WHOLE.matcher(text).matches() && new BigInteger(text).bitLength() < Long.SIZE ?
            Long.valueOf(text) : null;
    }

    /** Returns the text of a tree, which may also have other kinds of numbers. It is the same on every JDK. */
    public static String print(final Object tree)
    {
        if (tree instanceof List<?> list)
        {
            return list.stream().map(Json::print).collect(Collectors.joining(",", "[", "]"));
        }
        if (tree instanceof Map<?, ?> members)
        {
            return members.entrySet().stream().map((it) -> print(it.getKey().toString()) + ":" + print(it.getValue()))
                .collect(Collectors.joining(",", "{", "}"));
        }
        return tree instanceof String text ? JsonText.quoted(text) :
            tree instanceof Double || tree instanceof Float ? shortest((Number)tree) : String.valueOf(tree);
    }

    /** The JDK's own form of a double differs between its versions, so a replay would differ too. */
    private static String shortest(final Number number)
    {
        final BigDecimal exact = new BigDecimal(number.doubleValue());
        for (int digits = 1; ; digits++)
        {
            final BigDecimal near = exact.round(new MathContext(digits));
            if (number instanceof Float ? near.floatValue() == number.floatValue() :
                near.doubleValue() == number.doubleValue())
            {
                return Math.abs(near.scale()) < 20 ? near.toPlainString() : near.toString();
            }
        }
    }
}
