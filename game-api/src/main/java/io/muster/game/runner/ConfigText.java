package io.muster.game.runner;

import java.util.HexFormat;

/** The tokens of a JSON file that people write: it may have a byte order mark, comments and trailing commas. */
final class ConfigText
{
    private static final String PUNCTUATION = "{}[]:,";
    private static final String ESCAPES = "\"\\/bfnrt";
    private static final String ESCAPED = "\"\\/\b\f\n\r\t";
    private static final int SHOWN_CHARS_MAX = 40;

    /** The present token, a string with its quotes; empty at the end of the file. */
    String token = "";

    /** The value of the present token if it is a string; otherwise null. */
    String string;

    /** The line of the present token. */
    int line = 1;

    private final String file;
    private final String text;
    private int at;

    ConfigText(final String file, final String text)
    {
        this.file = file;
        this.text = text;
        at = text.startsWith("\uFEFF") ? 1 : 0;
        next();
    }

    void next()
    {
        skipBlanks();
        final int start = at;
        string = null;
        if (text.startsWith("\"", at))
        {
            string = readString();
        }
        else if (at < text.length() && PUNCTUATION.indexOf(text.charAt(at++)) < 0)
        {
            while (at < text.length() && (PUNCTUATION + "\"/ \t\r\n").indexOf(text.charAt(at)) < 0)
            {
                at++;
            }
        }

        token = text.substring(start, at);
    }

    /** Passes the present token if it is the given one. */
    boolean skip(final String expected)
    {
        final boolean isPresent = token.equals(expected);
        if (isPresent)
        {
            next();
        }

        return isPresent;
    }

    /** Returns the error that the present token is not what a rule demands. */
    IllegalArgumentException unexpected(final String rule)
    {
        return error(line, rule + ", not " + switch (token)
        {
            case "" -> "the end of the file";
            case "{" -> "an object";
            case "[" -> "a list";
            default -> shortened(token);
        });
    }

    IllegalArgumentException error(final int errorLine, final String problem)
    {
        return new IllegalArgumentException(file + ":" + errorLine + ": " + problem);
    }

    static String shortened(final String part)
    {
        return part.length() > SHOWN_CHARS_MAX ? part.substring(0, SHOWN_CHARS_MAX) + "..." : part;
    }

    static String quoted(final String value)
    {
        final StringBuilder json = new StringBuilder("\"");
        for (final char it : value.toCharArray())
        {
            json.append(it < ' ' ? "\\u" + HexFormat.of().toHexDigits(it) : it == '"' || it == '\\' ? "\\" + it : it);
        }

        return json.append('"').toString();
    }

    private void skipBlanks()
    {
        while (at < text.length())
        {
            int end = at + 1;
            if (text.startsWith("//", at))
            {
                end = text.indexOf('\n', at) < 0 ? text.length() : text.indexOf('\n', at);
            }
            else if (text.startsWith("/*", at))
            {
                end = text.indexOf("*/", at + 2) + 2;
                if (end < 2)
                {
                    throw error(line, "the comment has no end");
                }
            }
            else if (" \t\r\n".indexOf(text.charAt(at)) < 0)
            {
                return;
            }

            for (; at < end; at++)
            {
                line += text.charAt(at) == '\n' ? 1 : 0;
            }
        }
    }

    private String readString()
    {
        final StringBuilder value = new StringBuilder();
        for (at++; at < text.length() && text.charAt(at) != '\n';)
        {
            final char next = text.charAt(at++);
            if (next == '"')
            {
                return value.toString();
            }

            value.append(next == '\\' ? readEscape() : next);
        }

        throw error(line, "the text has no closing quote in its line");
    }

    private char readEscape()
    {
        final String rest = text.substring(at, Math.min(text.length(), at + 5));
        if (rest.matches("u\\p{XDigit}{4}"))
        {
            at += rest.length();
            return (char)HexFormat.fromHexDigits(rest.substring(1));
        }

        if (rest.isEmpty() || ESCAPES.indexOf(rest.charAt(0)) < 0)
        {
            throw error(line, "the text has an unknown escape; write a backslash as \\\\");
        }

        return ESCAPED.charAt(ESCAPES.indexOf(text.charAt(at++)));
    }
}
