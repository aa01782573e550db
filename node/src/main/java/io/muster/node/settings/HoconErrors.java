package io.muster.node.settings;

import com.typesafe.config.ConfigException;

/** Rewords those messages of the HOCON parser that mislead, or that name its classes. Others stay as they are. */
final class HoconErrors
{
    private HoconErrors()
    {
    }

    static String sentenceOf(final ConfigException ex)
    {
        return ex.getMessage()
            .replaceFirst("(?s)(with a non-object-or-list),.*", "$1")
            .replaceFirst("(?s)Expecting [^:]*: 'newline' \\(JSON.*", "a closing quotation mark is missing")
            .replaceFirst("(?s)Expecting [^:]*: '.*' \\('\\$' not followed.*", "write a variable as \\${NAME}")
            .replaceFirst("(?s)(unbalanced close brace '}' with no open brace).*", "$1")
            .replaceFirst("(?s) \\(if you intended .*", "; if it belongs to the value, put the value in double quotes")
            .replace("expecting a close parentheses ')' here, not: end of file", "a closing brace is missing")
            .replace("expecting a close parentheses ')' here, not:", "expected the name of a setting, not")
            .replace("Document has trailing tokens after first object or array", "text follows the closing brace")
            .replaceFirst("Could not resolve substitution to a value: (.*)",
                "$1 has no value: there is no environment variable or setting of this name");
    }
}
