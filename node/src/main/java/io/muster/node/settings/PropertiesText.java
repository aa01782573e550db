package io.muster.node.settings;

import io.muster.node.error.ErrorCode;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** Reads a text of Java properties line by line, since {@link Properties} drops line numbers and repeated keys. */
final class PropertiesText
{
    private static final Pattern NAME = Pattern.compile("[^.{}\\[\\]\"]++(\\.[^.{}\\[\\]\"]++)*+");
    private static final Pattern LOST_BACKSLASH = Pattern.compile("\\\\[\\p{Alnum}&&[^u]]");

    private PropertiesText()
    {
    }

    /** @throws io.muster.node.error.CodedException CONFIG_MALFORMED. */
    static List<Assignment> assignments(final Path file, final String text, final Consumer<String> warnings)
    {
        final List<Assignment> assignments = new ArrayList<>();
        final List<String> lines = text.replace('\u00A0', ' ').lines().toList();
        int next = 0;
        while (next < lines.size())
        {
            final int first = next++;
            while (next < lines.size() && continues(lines.get(next - 1)) && !lines.get(first).matches("\\s*[#!].*"))
            {
                next++;
            }
            final String place = file + ":" + (first + 1) + ": ";
            final String written = String.join("\n", lines.subList(first, next));
            parse(place, written).forEach((name, value) ->
            {
                final Assignment assignment = new Assignment(name.toString(), value.toString(), first + 1);
                check(place, assignment, warnings);
                if (LOST_BACKSLASH.matcher(written.replace("\\\\", "")).find())
                {
                    warnings.accept(ErrorCode.VALUE_DOUBTFUL.code() + " " + place + name +
                        ": a backslash escapes the next character; if it belongs to the value, write it twice");
                }
                assignments.add(assignment);
            });
        }
        return assignments;
    }

    private static boolean continues(final String line)
    {
        return line.replace("\\\\", "").endsWith("\\");
    }

    private static Properties parse(final String place, final String line)
    {
        try
        {
            final Properties properties = new Properties();
            properties.load(new StringReader(line));
            return properties;
        }
        catch (final IOException | IllegalArgumentException ex)
        {
            throw ErrorCode.CONFIG_MALFORMED.exception(
                place + "a backslash and u need four hexadecimal digits; write a backslash twice", ex);
        }
    }

    private static void check(final String place, final Assignment assignment, final Consumer<String> warnings)
    {
        final String value = assignment.value().toString();
        if (assignment.name().startsWith(";") || assignment.name().startsWith("/"))
        {
            throw ErrorCode.CONFIG_MALFORMED.exception(place + "in a .properties file, a comment begins with # or !");
        }
        if (!NAME.matcher(assignment.name()).matches() || value.startsWith("{") || assignment.name().equals("include"))
        {
            throw ErrorCode.CONFIG_MALFORMED.exception(place + "each line of a .properties file is NAME = VALUE with " +
                "the whole name; for braces, quoted names and include, rename the file to .conf");
        }
        if (value.contains(" #") || value.contains(" //") || value.contains("${") || value.matches("\\[.*,.*]\\s*"))
        {
            warnings.accept(ErrorCode.VALUE_DOUBTFUL.code() + " " + place + assignment.name() +
                ": in a .properties file, a comment, a bracket or ${NAME} is part of the value; " +
                "rename the file to .conf");
        }
    }
}
