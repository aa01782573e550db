package io.muster.failover.conversation.runner;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Words and named fields: a step of a conversation, or an action of a client in the same notation.
 *
 * @param fields each value is a text, a {@link Group}, or the phrase of a message inside another message.
 */
record Phrase(List<String> words, Map<String, Object> fields)
{
    private static final Pattern TOKEN = Pattern.compile("'[^']*'|\\w+=|[^\\s\\[\\]{}']+|\\S");

    /** The entries of a repeating group. */
    record Group(List<Phrase> entries)
    {
        @Override
        public String toString()
        {
            return entries.stream().map(Phrase::toString).collect(Collectors.joining("][", "[", "]"));
        }
    }

    static Phrase of(final String... words)
    {
        return new Phrase(List.of(words), Map.of());
    }

    /** @throws IllegalArgumentException if the line is malformed. */
    static Phrase parse(final String line)
    {
        final Queue<String> tokens = new ArrayDeque<>();
        TOKEN.matcher(line).results().forEach((it) -> tokens.add(it.group()));
        tokens.add("");
        return parse(tokens, "");
    }

    private static Phrase parse(final Queue<String> tokens, final String end)
    {
        final Phrase phrase = new Phrase(new ArrayList<>(), new LinkedHashMap<>());
        for (String token = tokens.remove(); !token.equals(end); token = tokens.remove())
        {
            if (token.matches("\\w+="))
            {
                require(phrase.fields.put(token.replace("=", ""), value(tokens)) == null, token + " is given twice");
            }
            else
            {
                phrase.words.add(text(token));
                require(phrase.fields.isEmpty(), token + " is no field=value");
            }
        }
        return phrase;
    }

    private static Object value(final Queue<String> tokens)
    {
        final List<Phrase> entries = new ArrayList<>();
        while (tokens.element().equals("["))
        {
            tokens.remove();
            entries.add(parse(tokens, "]"));
        }
        if (!entries.isEmpty())
        {
            entries.removeIf(of()::equals);
            return new Group(entries);
        }
        final String token = tokens.remove();
        return token.equals("{") ? parse(tokens, "}") : text(token);
    }

    private static String text(final String token)
    {
        require(!token.matches("[\\[\\]{}']?|\\w+="), "a value, a bracket or a quote is missing");
        return token;
    }

    static void require(final boolean holds, final String sentence)
    {
        if (!holds)
        {
            throw new IllegalArgumentException(sentence);
        }
    }

    /** Returns an empty text after the last word. */
    String word(final int index)
    {
        return index < words.size() ? words.get(index) : "";
    }

    Phrase from(final int index)
    {
        return new Phrase(words.subList(Math.min(index, words.size()), words.size()), fields);
    }

    @Override
    public String toString()
    {
        return Stream.concat(words.stream(), fields.entrySet().stream().map(Object::toString))
            .collect(Collectors.joining(" "));
    }
}
