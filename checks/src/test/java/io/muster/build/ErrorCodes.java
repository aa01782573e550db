package io.muster.build;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Checks the codes of errors, which the enum {@code ErrorCode} defines, wherever they are mentioned. */
final class ErrorCodes
{
    private static final Pattern DEFINED = Pattern.compile("(?m)^    ([A-Z][A-Z_]+)\\((\\d{3}), ");
    private static final Pattern MENTIONED = Pattern.compile("\\bM0(\\d{3})\\b");

    private final SourceTree tree;

    ErrorCodes(final SourceTree tree)
    {
        this.tree = tree;
    }

    /** Finds codes with two errors, and codes in sources, pages and the launch script that no error has. */
    List<String> violations()
    {
        final Map<Integer, List<String>> errors = new TreeMap<>();
        tree.mainSources().stream().filter((file) -> file.endsWith("ErrorCode.java")).forEach((file) ->
            DEFINED.matcher(SourceTree.text(file)).results().forEach((match) ->
                errors.computeIfAbsent(Integer.valueOf(match.group(2)), (code) -> new ArrayList<>())
                    .add(match.group(1))));
        final List<String> violations = new ArrayList<>();
        errors.forEach((code, names) ->
        {
            if (names.size() > 1)
            {
                violations.add(code + " is " + String.join(" and ", names));
            }
        });
        Stream.of(tree.mainSources().stream(), tree.pages().stream(), Stream.of(tree.root().resolve("muster")))
            .flatMap((files) -> files).filter(Files::exists)
            .forEach((file) -> mentions(file, errors, violations));
        return violations;
    }

    private void mentions(final Path file, final Map<Integer, List<String>> errors, final List<String> violations)
    {
        final String text = SourceTree.text(file);
        MENTIONED.matcher(text).results()
            .filter((match) -> !errors.containsKey(Integer.valueOf(match.group(1))))
            .forEach((match) -> violations.add(
                tree.name(file) + ':' + SourceTree.line(text, match) + ": no error has the code " + match.group()));
    }
}
