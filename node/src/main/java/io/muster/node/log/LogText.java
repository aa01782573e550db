package io.muster.node.log;

import java.util.Locale;
import java.util.regex.Pattern;

/** Makes a text that may quote a player safe for a log or a terminal. */
public final class LogText
{
    /** A longer line is cut, and ends with dots. */
    static final int LINE_CHARS_MAX = 8_192;

    /** Characters with which a player's text could control a terminal, break the line, or reorder the line. */
    private static final Pattern CONTROL =
        Pattern.compile("[\\p{Cc}\\p{Zl}\\p{Zp}\\u061c\\u200e\\u200f\\u202a-\\u202e\\u2066-\\u2069]");

    private LogText()
    {
    }

    /** Returns the text of a value as one line. The value may be a game's exception whose own methods fail. */
    public static String lineOf(final Object value)
    {
        try
        {
            final String text = String.valueOf(value);
            return escaped(text.length() <= LINE_CHARS_MAX ? text : text.substring(0, LINE_CHARS_MAX) + "...");
        }
        catch (final RuntimeException | StackOverflowError ex)
        {
            return value.getClass().getName();
        }
    }

    /** Replaces each control character by its escape in JSON. */
    public static String escaped(final String text)
    {
        return CONTROL.matcher(text).replaceAll((it) ->
            it.group().equals("\n") ? "\\\\n" : String.format(Locale.ROOT, "\\\\u%04x", (int)it.group().charAt(0)));
    }
}
