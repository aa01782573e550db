package io.muster.game.json;

import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.util.HexFormat;
import java.util.function.IntConsumer;
import java.util.function.ObjIntConsumer;
import java.util.regex.Pattern;

/**
 * The reader of JSON for balance data, queues, areas, calls and settings. Its callers give the values their types.
 * <p>
 * A text may have a byte order mark, comments, trailing commas and the spaces of web pages. Each method throws a
 * {@link JsonException} at the first error.
 */
public final class JsonText
{
    /** Editors find the schema of a file by this key of its outermost object. */
    public static final String SCHEMA = "$schema";

    private static final String PUNCTUATION = "{}[]:,";
    private static final String ESCAPES = "\"\\/bfnrt";
    private static final String ESCAPED = "\"\\/\b\f\n\r\t";
    private static final Pattern NUMBER =
        Pattern.compile("-?(0|[1-9][0-9]{0,999})(\\.[0-9]{1,1000})?([eE][-+]?[0-9]{1,9})?");
    private static final int END = -1;
    private static final int DEPTH_MAX = 32;
    private static final int TOKEN_CHARS_MAX = 8 << 20;
    private static final int SHOWN_CHARS_MAX = 40;
    private static final int BLOCK_CHARS = 8_192;

    private final String name;
    private final boolean isMessage;

    /** Null once the window has the end of the text. */
    private Reader rest;
    private String window;
    private long windowOffset;
    /** The index of the present token in the window. The next refill drops all that is before it. */
    private int start;
    private int at;
    private String token = "";
    private String string;
    private int line = 1;
    private int previousLine = 1;
    private long lineOffset;
    private int depth;
    private boolean hasExtras;

    private JsonText(final String name, final String window, final Reader rest, final boolean isMessage)
    {
        this.name = name;
        this.window = window;
        this.rest = rest;
        this.isMessage = isMessage;
        at = peek(0) == '\uFEFF' ? 1 : 0;
        next();
    }

    /** Begins a text that somebody has written. @param name of the text in messages. */
    public static JsonText of(final String name, final String text)
    {
        return new JsonText(name, text, null, false);
    }

    /** Begins a text of any length. Each method may then throw an {@link UncheckedIOException}. */
    public static JsonText of(final String name, final Reader text)
    {
        return new JsonText(name, "", text, false);
    }

    /**
     * Begins a text from a client or from the store. Captures have the refusals of such texts, and a replay must repeat
     * them. So these texts get no further spellings, such as a comment with {@code #}, and their errors get no advice.
     */
    public static JsonText ofMessage(final String name, final String text)
    {
        return new JsonText(name, text, null, true);
    }

    /** Returns the present token, and a string with its quotes. It is empty at the end of the text. */
    public String token()
    {
        return token;
    }

    /** Returns the value of the present token if it is a string; otherwise null. */
    public String string()
    {
        return string;
    }

    public int line()
    {
        return line;
    }

    public int column()
    {
        return (int)(offset() - lineOffset) + 1;
    }

    /** Returns the number of characters before the present token. */
    public long offset()
    {
        return windowOffset + start;
    }

    /** True if the text has had a comment or a trailing comma so far. */
    public boolean hasExtras()
    {
        return hasExtras;
    }

    /** Passes the present token. */
    public void next()
    {
        previousLine = line;
        skipBlanks();
        string = null;
        if (peek(0) == '"')
        {
            string = readString();
        }
        else if (peek(0) != END && PUNCTUATION.indexOf(window.charAt(at++)) < 0)
        {
            while (!endsWord(peek(0)))
            {
                at++;
            }
        }
        token = window.substring(start, at);
    }

    /** Passes the present token if it is the given one. */
    public boolean skip(final String expected)
    {
        final boolean isPresent = token.equals(expected);
        if (isPresent)
        {
            next();
        }
        return isPresent;
    }

    /** Reads a list, or returns false if none begins here. @param onElement gets the index, and reads the element. */
    public boolean readList(final IntConsumer onElement)
    {
        return readBetween("[", "]", onElement);
    }

    /** Does the same for an object. @param onMember gets the name and its line, and reads the value. */
    public boolean readObject(final ObjIntConsumer<String> onMember)
    {
        return readBetween("{", "}", (index) ->
        {
            final String member = string;
            final int memberLine = line;
            if (member == null || !skip(token) || !skip(":"))
            {
                throw malformed("a name in quotes and a colon must follow");
            }
            onMember.accept(member, memberLine);
        });
    }

    private boolean readBetween(final String open, final String close, final IntConsumer onElement)
    {
        if (!skip(open))
        {
            return false;
        }
        if (++depth > DEPTH_MAX)
        {
            throw error(previousLine, "the text is nested deeper than " + DEPTH_MAX + " levels");
        }
        for (int index = 0; !skip(close); index++)
        {
            onElement.accept(index);
            final boolean hasComma = skip(",");
            if (!hasComma && !token.equals(close))
            {
                throw malformed("a comma or " + close + " must follow");
            }
            hasExtras |= hasComma && token.equals(close);
        }
        depth--;
        return true;
    }

    /** Returns the present token, which must be a number. */
    public String number()
    {
        if (!NUMBER.matcher(token).matches())
        {
            throw !token.matches("[-+.]*[0-9].*") ? malformed("a value must follow") : error(line, shortened(token) +
                " is no number of JSON; write it as 1000 or 0.5, without separators, units and leading zeros");
        }
        return token;
    }

    /** True for a number such as 1.000, whose point separates thousands in some countries. */
    public static boolean mayHaveThousands(final String number)
    {
        return number.contains(".") && number.matches("-?[1-9][0-9]{0,2}\\.[0-9]{3}");
    }

    /** Checks that the outermost value was the end of the text. */
    public void requireEnd()
    {
        if (!token.isEmpty())
        {
            throw error(line, "text follows the end of the JSON value; look for a brace or bracket that closes early");
        }
    }

    private JsonException malformed(final String rule)
    {
        return unexpected(isMessage ? rule : "not JSON: " + rule);
    }

    /** Returns the error that the present token is not what a rule demands. */
    public JsonException unexpected(final String rule)
    {
        if (!isMessage && token.isEmpty() && depth > 0)
        {
            return error(previousLine, "the file ends too early; a closing brace or bracket is missing");
        }
        if (!isMessage && token.matches("(```|['\\u2018-\\u201F\\u00AB\\u00BB]).*"))
        {
            return error(line, token.startsWith("`") ? "a code fence of Markdown is not JSON; delete this line" :
                "single and typographic quotes do not enclose a text in JSON; replace them by \"");
        }
        return error(line, rule + ", not " + switch (token)
        {
            case "" -> "the end of the file";
            case "{" -> "an object";
            case "[" -> "a list";
            default -> shortened(token);
        });
    }

    public JsonException error(final int errorLine, final String problem)
    {
        return new JsonException(name, errorLine, column(), problem);
    }

    /** Returns the beginning of a part of a text, for a message. */
    public static String shortened(final String part)
    {
        return part.length() > SHOWN_CHARS_MAX ? part.substring(0, SHOWN_CHARS_MAX) + "..." : part;
    }

    /** Returns the JSON of a string. */
    public static String quoted(final String value)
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
        for (start = at; ; start = at)
        {
            final int next = peek(0);
            if (isBlank(next))
            {
                pass();
            }
            else if (next == '#' && !isMessage || next == '/' && (peek(1) == '/' || peek(1) == '*'))
            {
                skipComment(next == '/' && peek(1) == '*');
            }
            else
            {
                return;
            }
        }
    }

    private void skipComment(final boolean isBlock)
    {
        final int firstLine = line;
        hasExtras = true;
        at += isBlock ? 2 : 1;
        while (peek(0) != END && (isBlock ? peek(0) != '*' || peek(1) != '/' : peek(0) != '\n'))
        {
            pass();
        }
        if (isBlock && peek(0) == END)
        {
            throw error(firstLine, "the comment has no end");
        }
        at += isBlock ? 2 : 0;
    }

    /** Passes a character between tokens. */
    private void pass()
    {
        start = at + 1;
        if (window.charAt(at++) == '\n')
        {
            line++;
            lineOffset = offset();
        }
    }

    private boolean isBlank(final int c)
    {
        return c == ' ' || c == '\n' || c == '\t' || c == '\r' ||
            !isMessage && c > '~' && (Character.isSpaceChar(c) || c == '\u200B' || c == '\uFEFF');
    }

    private boolean endsWord(final int c)
    {
        return c == END || (PUNCTUATION + "\"/").indexOf(c) >= 0 || isBlank(c) || c == '#' && !isMessage;
    }

    private String readString()
    {
        final StringBuilder value = new StringBuilder();
        for (at++; peek(0) != END && peek(0) != '\n';)
        {
            final char next = window.charAt(at++);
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
        if (peek(0) == 'u' && peek(4) != END && window.substring(at + 1, at + 5).matches("\\p{XDigit}+"))
        {
            at += 5;
            return (char)HexFormat.fromHexDigits(window, at - 4, at);
        }
        if (ESCAPES.indexOf(peek(0)) < 0)
        {
            throw error(line, "the text has an unknown escape; write a backslash as \\\\");
        }
        return ESCAPED.charAt(ESCAPES.indexOf(window.charAt(at++)));
    }

    private int peek(final int ahead)
    {
        while (at + ahead >= window.length() && rest != null)
        {
            refill();
        }
        return at + ahead < window.length() ? window.charAt(at + ahead) : END;
    }

    /** The block grows with a long token, so that the copies of the window take linear time. */
    private void refill()
    {
        if (at - start > TOKEN_CHARS_MAX)
        {
            throw error(line, "a value has more than " + (TOKEN_CHARS_MAX >> 20) + " MiB");
        }
        final char[] block = new char[BLOCK_CHARS + (at - start) / 2];
        int length = 0;
        try
        {
            while (rest != null && length < block.length)
            {
                final int count = rest.read(block, length, block.length - length);
                rest = count < 0 ? null : rest;
                length += Math.max(0, count);
            }
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
        window = window.substring(start) + new String(block, 0, length);
        windowOffset += start;
        at -= start;
        start = 0;
    }
}
