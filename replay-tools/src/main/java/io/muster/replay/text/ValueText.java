package io.muster.replay.text;

import io.muster.node.log.LogText;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Prints the values of a typed game on one line, such as <code>{hp=7, name="Ann Lee", hand=[CUPS]}</code>. */
public final class ValueText
{
    private static final Pattern WORD = Pattern.compile("(?!(null|true|false)$)[\\p{L}_$][\\p{L}\\p{N}_$]*");

    private ValueText()
    {
    }

    /** Returns the text of a value. A text of more than {@code charsMax} characters is cut, and ends with dots. */
    public static String of(final Object value, final int charsMax)
    {
        final StringBuilder text = new StringBuilder();
        append(text, value, charsMax);
        return text.length() <= charsMax ? text.toString() :
            text.substring(0, charsMax - (Character.isLowSurrogate(text.charAt(charsMax)) ? 1 : 0)) + "...";
    }

    private static void append(final StringBuilder text, final Object value, final int charsMax)
    {
        if (value instanceof final Map<?, ?> map)
        {
            final int start = text.append('{').length();
            map.entrySet().stream().takeWhile((it) -> text.length() <= charsMax).forEach((it) ->
            {
                append(text.append(text.length() == start ? "" : ", "), it.getKey(), charsMax);
                append(text.append('='), it.getValue(), charsMax);
            });
            text.append('}');
        }
        else if (value instanceof final List<?> list)
        {
            text.append('[');
            for (int i = 0; i < list.size() && text.length() <= charsMax; i++)
            {
                append(text.append(i == 0 ? "" : ", "), list.get(i), charsMax);
            }
            text.append(']');
        }
        else if (value instanceof final String words && !isWord(words))
        {
            text.append('"').append(escaped(words.replace("\\", "\\\\").replace("\"", "\\\""))).append('"');
        }
        else
        {
            text.append(value);
        }
    }

    /** True if a value is a text that needs no quotes, as the name of a field or of a constant. */
    public static boolean isWord(final Object value)
    {
        return value instanceof final String words && WORD.matcher(words).matches();
    }

    /** Replaces each control character by its escape in JSON. */
    public static String escaped(final String words)
    {
        return LogText.escaped(words);
    }
}
