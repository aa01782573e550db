package io.muster.node.settings;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.parser.ConfigDocumentFactory;
import io.muster.node.error.ErrorCode;

import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** Warns of valid lines in a settings file that mean something else than they seem to. */
record SettingsDoubts(Path file, String text, Consumer<String> warnings)
{
    private static final String BACKSLASH =
        "a backslash escapes the next character; if it belongs to the value, write it twice";
    /** The start of a line of HOCON, up to a place within double quotes. */
    private static final String IN_QUOTES = "(?:(?:[^\"#/]|/(?!/))*+\"[^\"]*+\")*?(?:[^\"#/]|/(?!/))*+\"[^\"]*";

    void checkHocon()
    {
        warnOf("[^\"#/]*[=:](?:[^\"#/]|/(?!/))*+(?<=\\w)(#|//)\\w",
            "# and // begin a comment; if they belong to the value, put the value in double quotes");
        warnOf(IN_QUOTES + "\\$\\{", "a variable in quotes is not replaced; write it outside, as in ${HOME}\"/keys\"");
        warnOf(IN_QUOTES + "\\\\[bfnrt]", BACKSLASH);
        Pattern.compile("(?m)^[^\"#/\\n]*[=:](?:\\s|#.*)*+include\\h").matcher(text).results().forEach((it) -> warn(
            text.substring(0, it.start()).lines().count() + 1, "the include after this line becomes its value"));
    }

    void checkProperties()
    {
        warnOf("\\s*+[^#!].*\\\\[\\p{Alnum}&&[^u]]", BACKSLASH);
        warnOf("\\s*+[^#!].*([^=:\\s]\\s+(#|//)|\\$\\{|\\[.*,.*]\\s*$)",
            "in a .properties file, a comment, a bracket or ${NAME} is part of the value; rename the file to .conf");
    }

    private void warnOf(final String start, final String cause)
    {
        final Pattern pattern = Pattern.compile(start);
        final String[] lines = text.replace("\\\\", "").split("\n");
        for (int i = 0; i < lines.length; i++)
        {
            if (pattern.matcher(lines[i]).lookingAt())
            {
                warn(i + 1, cause);
            }
        }
    }

    private void warn(final long line, final String cause)
    {
        warnings.accept(ErrorCode.VALUE_DOUBTFUL.code() + " " + file + ":" + line + ": " + cause);
    }

    /**
     * Warns of each setting that a text in HOCON assigns twice. The library keeps only the last value, but it can
     * delete all assignments of a path from the text. A value with a substitution is meant to replace another one.
     */
    void checkRepeated(final Config settings)
    {
        settings.entrySet().forEach((setting) ->
        {
            final List<String> keys = ConfigUtil.splitPath(setting.getKey());
            final Pattern assignment =
                Pattern.compile("\\b" + Pattern.quote(keys.get(keys.size() - 1)) + "\"?\\s*[=:](?!.*\\$\\{)");
            final long count = assignment.matcher(text).results().count();
            if (count > 1 && count > 1 + assignment.matcher(
                ConfigDocumentFactory.parseString(text).withoutPath(setting.getKey()).render()).results().count())
            {
                warnOfRepeated(setting.getKey());
            }
        });
    }

    void warnOfRepeated(final String name)
    {
        warnings.accept(
            ErrorCode.SETTING_REPEATED.code() + " " + file + ": " + name + " is given twice; the later value counts");
    }
}
