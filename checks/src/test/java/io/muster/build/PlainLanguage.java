package io.muster.build;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Checks the language of comments, messages and pages, which any engineer of the field must understand. */
final class PlainLanguage
{
    private static final int COLUMNS_MAX = 120;

    /** Comments, text blocks and strings. */
    private static final Pattern TEXT = Pattern.compile(
        "//[^\n]*|/\\*.*?\\*/|\"\"\".*?\"\"\"|\"(?:\\\\.|[^\"\\\\\n])*\"", Pattern.DOTALL);
    private static final Pattern SUMMARY = Pattern.compile("/\\*\\*[\\s*]*(What|Whether|Who|How|Where|Whose)\\b");
    private static final Pattern TYPE = Pattern.compile("\\b(?:class|interface|enum|record)\\s+([A-Z]\\w*)");
    private static final Pattern VAGUE_NAME =
        Pattern.compile(".+(Manager|Helper|Util|Utils|Impl|Data|Info|Processor)|I[A-Z][a-z]\\w*|common");

    /** Each game type of the samples and of authors is a nested {@code Type}: {@code ConnectFour.Type}. */
    private static final String GAME_TYPE = "Type";

    private final SourceTree tree;

    PlainLanguage(final SourceTree tree)
    {
        this.tree = tree;
    }

    /** A summary of javadoc begins with a verb or a noun. */
    List<String> questionsAsSummaries()
    {
        return sources().flatMap((file) ->
        {
            final String text = SourceTree.text(file);
            return SUMMARY.matcher(text).results().map((match) -> place(file, text, match) +
                "a summary begins with a verb or a noun, not with " + match.group(1));
        }).toList();
    }

    /** The name of a module, package or type says what it contains. */
    List<String> vagueNames()
    {
        return tree.mainSources().stream().flatMap((file) ->
            Stream.concat(Stream.of(tree.name(file).split("/")), typeNames(file)).filter(VAGUE_NAME.asMatchPredicate())
            .map((name) -> tree.name(file) + ": " + name + " is too vague; use a noun of the domain")).toList();
    }

    private static Stream<String> typeNames(final Path file)
    {
        final String code = TEXT.matcher(SourceTree.text(file)).replaceAll(" ");
        return TYPE.matcher(code).results().map((match) -> match.group(1));
    }

    /** Long lines of prose cannot be compared in a review. Rows of tables cannot be wrapped. */
    List<String> longLinesOfProse()
    {
        final List<String> errors = new ArrayList<>();
        proseOfPages().forEach((page, text) ->
        {
            final List<String> lines = text.lines().toList();
            for (int i = 0; i < lines.size(); i++)
            {
                final int columns = lines.get(i).codePointCount(0, lines.get(i).length());
                if (columns > COLUMNS_MAX && !lines.get(i).startsWith("|"))
                {
                    errors.add(tree.name(page) + ':' + (i + 1) + ": " + columns + " columns, not " + COLUMNS_MAX);
                }
            }
        });
        return errors;
    }

    /** A simple name has one meaning within a module, tests included. */
    List<String> ambiguousTypeNames()
    {
        final List<String> errors = new ArrayList<>();
        for (final String module : tree.modules())
        {
            final Map<String, String> places = new HashMap<>();
            Stream.concat(tree.mainSources(module).stream(), tree.testSources(module).stream())
                .forEach((file) -> typeNames(file).filter((name) -> !GAME_TYPE.equals(name)).forEach((name) ->
                {
                    final String other = places.put(name, tree.name(file));
                    if (other != null)
                    {
                        errors.add(tree.name(file) + ": " + name + " is a type of " + other + " too");
                    }
                }));
        }
        return errors;
    }

    /** Returns the pages without their blocks of code; the changelog is history and stays as it was written. */
    private Map<Path, String> proseOfPages()
    {
        final Map<Path, String> prose = new HashMap<>();
        tree.pages().stream().filter((page) -> !page.endsWith("CHANGELOG.md")).forEach((page) ->
            prose.put(page, Pattern.compile("(?ms)^```.*?^```|`[^`\n]+`").matcher(SourceTree.text(page))
                .replaceAll((match) -> match.group().startsWith("```") ?
                    match.group().replaceAll("[^\n]", "") : "x".repeat(match.group().length()))));
        return prose;
    }

    /** Returns all sources but the test that contains violations as examples. */
    private Stream<Path> sources()
    {
        return Stream.concat(tree.mainSources().stream(), tree.testSources().stream())
            .filter((file) -> !file.endsWith("TextCheckTest.java"));
    }

    private String place(final Path file, final String text, final MatchResult match)
    {
        return tree.name(file) + ':' + SourceTree.line(text, match) + ": ";
    }
}
