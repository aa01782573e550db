package io.muster.failover.conversation.runner;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The values that a client has chosen, such as ids, and the comparison of its actions with the expected ones. */
final class Variables
{
    static final Pattern NAME = Pattern.compile("\\$\\w+");

    private final Map<String, String> values = new HashMap<>();

    /** Returns the value of a variable, or a text without its quotes. */
    String resolve(final String text)
    {
        return text.startsWith("'") ? text.substring(1, text.length() - 1) : values.getOrDefault(text, text);
    }

    /** Returns an expected phrase with the known values, for a failure. */
    String show(final Phrase expected)
    {
        return NAME.matcher(expected.toString()).replaceAll((it) -> Matcher.quoteReplacement(resolve(it.group())));
    }

    /** True if each variable of a phrase has its value. */
    boolean know(final Phrase phrase)
    {
        return NAME.matcher(phrase.toString().replaceAll("'[^']*'", "")).results()
            .allMatch((it) -> values.containsKey(it.group()));
    }

    /** True if the words and the expected fields fit. Only then do new variables keep their values. */
    boolean match(final Phrase expected, final Phrase actual)
    {
        final Set<String> known = Set.copyOf(values.keySet());
        final boolean isMatch = fits(expected, actual);
        if (!isMatch)
        {
            values.keySet().retainAll(known);
        }
        return isMatch;
    }

    private boolean fits(final Object expected, final Object actual)
    {
        if (expected instanceof Phrase one && actual instanceof Phrase other)
        {
            return allFit(one.words(), other.words()) &&
                one.fields().entrySet().stream().allMatch((it) -> fits(it.getValue(), other.fields().get(it.getKey())));
        }
        if (expected instanceof Phrase.Group one && actual instanceof Phrase.Group other)
        {
            return allFit(one.entries(), other.entries());
        }
        return expected instanceof String pattern && actual instanceof String text && fitsText(pattern, text);
    }

    private boolean allFit(final List<?> expected, final List<?> actual)
    {
        return expected.size() == actual.size() &&
            IntStream.range(0, actual.size()).allMatch((i) -> fits(expected.get(i), actual.get(i)));
    }

    private boolean fitsText(final String pattern, final String text)
    {
        if (pattern.startsWith("'"))
        {
            return resolve(pattern).equals(text);
        }
        final String[] parts = pattern.split("!", -1);
        if (NAME.matcher(parts[0]).matches())
        {
            values.putIfAbsent(parts[0], text);
        }
        return (parts[0].equals("*") || Stream.of(parts[0].split("\\|")).map(this::resolve).anyMatch(text::equals)) &&
            Stream.of(parts).skip(1).map(this::resolve).noneMatch(text::equals);
    }
}
