package io.muster.server.acme;

import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.text.TextFile;

import java.net.IDN;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Converts the names of {@code server.domain} to the form that a certificate has. */
final class DomainNames
{
    private static final int LENGTH_MAX = 253;
    /** The JDK converts these letters by the rules of 2003, and so to another name than browsers do. */
    private static final String AMBIGUOUS = "(?s).*[\u00DF\u1E9E\u03C2\u200C\u200D].*";

    private DomainNames()
    {
    }

    /**
     * Returns the names in their order, each once, in lower case and in ASCII.
     *
     * @throws CodedException SETTING_MALFORMED.
     */
    static List<String> parse(final String commaSeparated)
    {
        return Stream.of(commaSeparated.split(",")).map(TextFile::strip).filter((name) -> !name.isEmpty())
            .map(DomainNames::asciiOf).distinct().toList();
    }

    private static String asciiOf(final String given)
    {
        reject(given, given.contains("*"), "is a wildcard; list each name, separated by commas");
        reject(given, given.matches("[0-9][0-9.]*|\\[?[0-9a-fA-F]*:[0-9a-fA-F]*:[0-9a-fA-F:.]*]?"),
            "is an IP address; give a name that points to that address");
        reject(given, given.contains("/") || given.contains(":"),
            "has a scheme, a port or a path; give only the name, such as play.example.com");
        reject(given, given.matches(AMBIGUOUS), "has two forms in ASCII; give the form that begins with xn--");
        final String name;
        try
        {
            name = IDN.toASCII(given, IDN.USE_STD3_ASCII_RULES).toLowerCase(Locale.ROOT).replaceFirst("\\.$", "");
        }
        catch (final IllegalArgumentException ex)
        {
            throw refusalOf(given, "is no domain name: up to 63 letters, digits and inner hyphens stand between dots");
        }
        reject(given, name.length() > LENGTH_MAX, "is longer than " + LENGTH_MAX + " characters");
        // Such a name is most often the project, after an option whose value is missing.
        reject(given, !name.contains(".") && !name.equals("localhost"), "is no full name, such as play.example.com");
        return name;
    }

    private static void reject(final String given, final boolean isWrong, final String problem)
    {
        if (isWrong)
        {
            throw refusalOf(given, problem);
        }
    }

    private static CodedException refusalOf(final String given, final String problem)
    {
        return ErrorCode.SETTING_MALFORMED.exception("server.domain (--domain): \"" + given + "\" " + problem);
    }
}
