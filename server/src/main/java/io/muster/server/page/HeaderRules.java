package io.muster.server.page;

import io.muster.node.text.TextFile;
import io.netty.handler.codec.http.HttpHeaders;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The rules of a file {@code _headers}, in the syntax of Netlify and Cloudflare Pages. Immutable. */
public final class HeaderRules
{
    static final String FILE = "_headers";
    /** Netlify asks for these passwords. Muster does not, so it must not serve the paths. */
    static final String PASSWORDS = "basic-auth";

    private static final int RULES_MAX = 1_000;
    /** The time of a match grows with the length of the path, to the power of this number. */
    private static final int SPLATS_MAX = 2;
    private static final int WARNINGS_MAX = 10;

    private static final Pattern ADDRESS = Pattern.compile("(?:https?://([^/]+?)(?::\\d+)?)?(/.*)");
    private static final Pattern HEADER = Pattern.compile("([\\w-]+)\\s*:\\s*([\\t -~]*)|!\\s*([\\w-]+)");
    private static final Pattern WILDCARD = Pattern.compile("\\*+|:[A-Za-z]\\w*");

    /** Comments of other languages. Without a space, two slashes may begin a wrong path. */
    private static final Pattern FOREIGN_COMMENT = Pattern.compile("//+(\\s.*)?|/\\*.*\\s.*\\*/");
    /** A text in quotes, or the start of a comment behind a path or a value. */
    private static final Pattern LATE_COMMENT = Pattern.compile("\"[^\"]*+\"|(?<=[^:\\s])(\\s++(?:#|//\\s))");
    /** A source of a policy, which would pass for a header with the name of its scheme. */
    private static final Pattern SOURCE = Pattern.compile("(?i)(https?|wss?)://.*|(data|blob):.*");
    /** A query, braces, a second path, or a header on the same line. The name of a file may have spaces. */
    private static final Pattern NO_PATH = Pattern.compile("[?#{}\\\\]|:$|\\*,?\\s|\\s[/*]|\\s[\\w-]+:");

    /** The server frames its replies itself. */
    private static final Pattern REFUSED = Pattern.compile(
        "content-length|content-range|transfer-encoding|connection|keep-alive|upgrade|trailer|etag|date");
    /** Browsers ignore these headers if they have several values. */
    private static final Pattern SINGLE = Pattern.compile(
        "content-(type|encoding|disposition)|cross-origin-.*|access-control-allow-origin|x-frame-options");

    private final List<Rule> rules = new ArrayList<>();

    /** The state of the constructor, which reads the lines. */
    private static final class Reading
    {
        final Map<Integer, String> problems = new TreeMap<>();
        /** Null after a wrong path: the next headers belong to that, and not to the rule before it. */
        Rule rule;
        int pathIndent;
        /** The line of the rule's path until another line follows; otherwise 0. */
        int barePath;
        /** The indent of the previous line if that belongs to a header, and is deeper than its path; otherwise 0. */
        int headerIndent;

        void ignore(final int line, final String cause)
        {
            problems.put(line, "has no effect: " + cause);
        }

        void endRule()
        {
            if (barePath > 0)
            {
                ignore(barePath, "no header follows the path");
            }
            barePath = 0;
            headerIndent = 0;
            rule = null;
        }
    }

    /** @param value null to remove the header. */
    private record Header(String name, String value)
    {
    }

    /** @param names of the pattern's groups, such as {@code :splat}. */
    private record Rule(boolean hasHost, Pattern pattern, List<String> names, List<Header> headers)
    {
    }

    /** @param warnings receives a sentence for each of the first lines without an effect, or with a doubtful one. */
    public HeaderRules(final String text, final Consumer<String> warnings)
    {
        final Reading reading = new Reading();
        final String[] lines = text.split("\r\n?|\n");
        for (int i = 0; i < lines.length; i++)
        {
            final String line = TextFile.strip(lines[i]);
            try
            {
                if (line.isEmpty())
                {
                    reading.headerIndent = 0;
                }
                else if (!line.startsWith("#"))
                {
                    require(!FOREIGN_COMMENT.matcher(line).matches(), "a comment begins with #");
                    read(reading, i + 1, lines[i].indexOf(line), withoutComment(line));
                }
            }
            catch (final IllegalArgumentException ex)
            {
                reading.ignore(i + 1, ex.getMessage());
            }
        }
        reading.endRule();
        reading.problems.entrySet().stream().limit(WARNINGS_MAX)
            .forEach((it) -> warnings.accept("line " + it.getKey() + " of " + FILE + " " + it.getValue()));
    }

    private static String withoutComment(final String line)
    {
        return LATE_COMMENT.matcher(line).results().filter((found) -> found.group(1) != null).findFirst()
            .map((found) -> line.substring(0, found.start())).orElse(line);
    }

    private void read(final Reading reading, final int number, final int indent, final String line)
    {
        final Matcher address = ADDRESS.matcher(line);
        final Matcher header = HEADER.matcher(line);
        final boolean isSource = SOURCE.matcher(line).matches();
        final boolean isWithinRule = reading.headerIndent > 0 && indent >= reading.headerIndent;
        require(!isWithinRule || !isSource && !(address.matches() && indent > reading.headerIndent),
            "a header cannot continue on another line");
        require(indent <= reading.pathIndent || !line.startsWith("//"), "a comment begins with #");
        if (address.matches())
        {
            reading.endRule();
            reading.pathIndent = indent;
            reading.rule = add(address.group(1), address.group(2));
            reading.barePath = number;
            if (isWithinRule)
            {
                reading.problems.put(number, "begins a new rule, although it is indented like a header");
            }
        }
        else if (header.matches() && !isSource)
        {
            reading.barePath = 0;
            reading.headerIndent = indent > reading.pathIndent ? indent : 0;
            require(reading.rule != null, "no valid path precedes the header");
            reading.rule.headers().add(headerOf(header));
        }
        else
        {
            reading.barePath = 0;
            if (indent <= reading.pathIndent && (isSource || !line.matches("[\\w-]+\\s*:.*")))
            {
                reading.endRule();
            }
            require(false, "expected a path that begins with a slash, or Name: value in ASCII");
        }
    }

    private Rule add(final String hostOrNull, final String path)
    {
        require(rules.size() < RULES_MAX, "the limit is " + RULES_MAX + " paths");
        require(!path.startsWith("//") && !NO_PATH.matcher(path).find(),
            "expected one path alone on its line, without a query and without braces");
        final String address =
            (hostOrNull == null ? "" : hostOrNull.toLowerCase(Locale.ROOT)) + PageRequest.decode(path);
        final List<String> names = new ArrayList<>();
        final StringBuilder pattern = new StringBuilder("(?s)");
        int end = 0;
        for (final Matcher wildcard = WILDCARD.matcher(address); wildcard.find(); end = wildcard.end())
        {
            final boolean isSplat = wildcard.group().startsWith("*");
            names.add(isSplat ? ":splat" : wildcard.group());
            pattern.append(Pattern.quote(address.substring(end, wildcard.start())))
                .append(isSplat ? "(.*)" : "([^/]+)");
        }
        require(names.stream().filter(":splat"::equals).count() <= SPLATS_MAX, "the limit is two * in a path");
        pattern.append(Pattern.quote(address.substring(end)));
        final Rule rule = new Rule(hostOrNull != null, Pattern.compile(pattern.toString()), names, new ArrayList<>());
        rules.add(rule);
        return rule;
    }

    private static Header headerOf(final Matcher line)
    {
        final String name = (line.group(1) == null ? line.group(3) : line.group(1)).toLowerCase(Locale.ROOT);
        require(!REFUSED.matcher(name).matches(), "a page cannot set " + name);
        return new Header(name, line.group(2));
    }

    private static void require(final boolean holds, final String otherwise)
    {
        if (!holds)
        {
            throw new IllegalArgumentException(otherwise);
        }
    }

    /**
     * Replaces the headers of a reply by those of all matching rules.
     *
     * @param host  of the request, with or without a port.
     * @param paths the names of the reply, each with its leading slash. A rule needs to match only one.
     * @return a checksum of the changes; 0 if there are none.
     */
    int apply(final HttpHeaders reply, final String host, final List<String> paths)
    {
        final String hostName = host.toLowerCase(Locale.ROOT).replaceFirst(":\\d+$", "");
        final Map<String, Set<String>> given = new LinkedHashMap<>();
        for (final Rule rule : rules)
        {
            paths.stream().map((path) -> rule.pattern().matcher(rule.hasHost() ? hostName + path : path))
                .filter(Matcher::matches).findFirst().ifPresent((match) -> collect(rule, match, given));
        }
        given.forEach((name, values) -> reply.set(name,
            values.isEmpty() || name.equals("set-cookie") ? values : List.of(String.join(", ", values))));
        return given.isEmpty() ? 0 : given.toString().hashCode();
    }

    private static void collect(final Rule rule, final Matcher match, final Map<String, Set<String>> given)
    {
        for (final Header header : rule.headers())
        {
            final Set<String> values = given.computeIfAbsent(header.name(), (name) -> new LinkedHashSet<>());
            if (header.value() == null || SINGLE.matcher(header.name()).matches())
            {
                values.clear();
            }
            if (header.value() != null)
            {
                // A part of the request is escaped, so that it cannot end the header.
                values.add(WILDCARD.matcher(header.value()).replaceAll((name) -> Matcher.quoteReplacement(
                    rule.names().contains(name.group()) ?
                    PageRequest.encode(match.group(rule.names().indexOf(name.group()) + 1)) : name.group())));
            }
        }
    }
}
