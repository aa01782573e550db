package io.muster.node.settings;

import com.typesafe.config.ConfigUtil;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.text.TextFile;

import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A first pass over a text in HOCON, for the facts that the library's parser drops: the line of each assignment and of
 * each include. It explains frequent mistakes, and leaves all other errors of syntax to that parser.
 */
final class HoconText
{
    private static final int DEPTH_MAX = 32;
    private static final String COMMENT = "(?:#|//)[^\\n]*+";
    private static final String GAP = "(?:[\\s\\h]++|" + COMMENT + ")*+";
    private static final String WORDS = "(?:[^\"$#/{}\\[\\]=:,\\n]++|/(?!/))++";
    private static final Pattern TOKEN = Pattern.compile(
        COMMENT + "|\"\"\".*?\"{3,}|\"(?:[^\"\\\\\\n]++|\\\\.)*+\"?|\\$\\{[^}\\n]*+}?|" + WORDS + "|.",
        Pattern.DOTALL);
    /** In HOCON a comma ends a value. Where no further assignment follows it, the comma belongs to the value. */
    private static final Pattern WITH_COMMAS = Pattern.compile(
        WORDS + "(?:,(?!\\h*+(?:[\\n#}]|//|\\z))" + WORDS + ")++(?=[\\n#}]|//|\\z)(?!" + GAP + "[{=:])");
    private static final Pattern NO_VALUE = Pattern.compile(
        "\\h*+(?:" + COMMENT + ")?(?:\\z|}|\\n" + GAP + "(?:\\z|}|[\\w.-]++\\h*+[=:{]|include\\h))");
    private static final Pattern CONTROL_ESCAPE = Pattern.compile("\\\\[bfnrt]");
    private static final Pattern FOREIGN_COMMENT = Pattern.compile("[;!]|/\\*");
    private static final Pattern INCLUDE = Pattern.compile("include(\\h++(required|file|url|classpath)\\(.*)?");

    final List<Assignment> assignments = new ArrayList<>();
    final Queue<Integer> includeLines = new ArrayDeque<>();

    private final Path file;
    private final String text;
    private final Consumer<String> warnings;
    private final StringBuilder repaired = new StringBuilder();
    private final Deque<String> prefixes = new ArrayDeque<>(List.of(""));
    private final StringBuilder key = new StringBuilder();
    private final StringBuilder value = new StringBuilder();

    private boolean isInValue;
    private int line = 1;

    /** @throws CodedException CONFIG_MALFORMED. */
    HoconText(final Path file, final String text, final Consumer<String> warnings)
    {
        this.file = file;
        this.text = text;
        this.warnings = warnings;
        final Matcher token = TOKEN.matcher(text);
        final Matcher withCommas = WITH_COMMAS.matcher(text);
        int at = 0;
        while (at < text.length())
        {
            if (isInValue && value.isEmpty() && withCommas.region(at, text.length()).lookingAt())
            {
                at = withCommas.end();
                onToken(ConfigUtil.quoteString(TextFile.strip(withCommas.group())), at);
            }
            else if (token.find(at))
            {
                at = token.end();
                onToken(token.group(), at);
            }
        }
        endAssignment();
    }

    /** Returns the text for the library's parser: the same lines, with quotes around values that have commas. */
    String repaired()
    {
        return repaired.toString();
    }

    private void onToken(final String token, final int end)
    {
        repaired.append(token);
        switch (token)
        {
            case "=", ":" -> beginValue(end);
            case "{" -> openGroup();
            case "[" -> openList();
            case "}", "]" -> closeGroup();
            case "," -> endAssignment();
            case "\n" -> endLine();
            default -> onText(token, end - token.length());
        }
        line += (int)token.chars().filter((c) -> c == '\n').count();
    }

    private void beginValue(final int start)
    {
        if (!isInValue && NO_VALUE.matcher(text).region(start, text.length()).lookingAt())
        {
            throw malformed(name() + " has no value; write \"\" for an empty text, or braces around a group");
        }
        isInValue = true;
    }

    private void openList()
    {
        if (prefixes.size() == 1 && !isInValue)
        {
            throw malformed("a section such as [node] is not HOCON; write whole names, or braces: node { id = 1 }");
        }
        openGroup();
    }

    private void openGroup()
    {
        if (prefixes.size() > DEPTH_MAX)
        {
            throw malformed("groups are nested deeper than " + DEPTH_MAX + " levels");
        }
        prefixes.push(name().isEmpty() ? "" : name() + ".");
        value.setLength(0);
        endAssignment();
    }

    private void closeGroup()
    {
        endAssignment();
        if (prefixes.size() > 1)
        {
            prefixes.pop();
        }
    }

    /** The value or the brace of a key may follow on the next line. */
    private void endLine()
    {
        if (!value.isEmpty())
        {
            endAssignment();
        }
    }

    private void onText(final String token, final int start)
    {
        final StringBuilder target = isInValue ? value : key;
        final String words = TextFile.strip(token);
        if (token.startsWith("#") || token.startsWith("//"))
        {
            if (!value.isEmpty() && text.substring(start - 1, start + token.length()).matches("\\w(#|//)\\w.*"))
            {
                warn("# and // begin a comment; if they belong to the value, put the value in double quotes");
            }
        }
        else if (!words.isEmpty())
        {
            if (target.isEmpty() && Settings.TYPOGRAPHIC_QUOTES.indexOf(words.charAt(0)) >= 0)
            {
                throw malformed("typographic quotes do not enclose a text; replace them by \"");
            }
            if (target.isEmpty() && !isInValue && prefixes.size() == 1 && FOREIGN_COMMENT.matcher(words).lookingAt())
            {
                throw malformed("a comment begins with # or //");
            }
            if (target.isEmpty() && !isInValue && INCLUDE.matcher(words).matches())
            {
                includeLines.add(line);
                isInValue = true;
            }
            else
            {
                checkQuoted(words);
                target.append(words);
            }
        }
    }

    private void checkQuoted(final String words)
    {
        if (isInValue && words.startsWith("\"") && !words.startsWith("\"\"\""))
        {
            if (words.contains("${"))
            {
                warn("a variable in quotes is not replaced; write it outside, as in ${HOME}\"/keys\"");
            }
            if (CONTROL_ESCAPE.matcher(words.replace("\\\\", "")).find())
            {
                warn("a backslash escapes the next character; if it belongs to the value, write it twice");
            }
        }
    }

    private void warn(final String cause)
    {
        warnings.accept(ErrorCode.VALUE_DOUBTFUL.code() + " " + file + ":" + line + ": " + name() + ": " + cause);
    }

    private void endAssignment()
    {
        if (!key.isEmpty() && !value.isEmpty())
        {
            assignments.add(new Assignment(name(), value.toString(), line));
        }
        key.setLength(0);
        value.setLength(0);
        isInValue = false;
    }

    private String name()
    {
        return prefixes.peek() + key.toString().replace("\"", "");
    }

    private CodedException malformed(final String cause)
    {
        return ErrorCode.CONFIG_MALFORMED.exception(file + ":" + line + ": " + cause);
    }
}
