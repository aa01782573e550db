package io.muster.build;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** Checks that each long test is in one group of docs/internals/testing.md. Otherwise no command would run it. */
final class LongTestGroups
{
    private static final Pattern GROUP = Pattern.compile("(?m)^\\| `-Dlong=(\\w+)` ");
    /** The tags {@code server} and {@code clusterless} are no groups: they let a class run beside a cluster. */
    private static final Pattern TAG = Pattern.compile("@Tag\\(\"(?!(?:server|clusterless)\")([^\"]*)\"\\)");

    private final SourceTree tree;

    LongTestGroups(final SourceTree tree)
    {
        this.tree = tree;
    }

    List<String> violations()
    {
        final List<String> groups = matches(GROUP, tree.root().resolve("docs/internals/testing.md"));
        return tree.testSources().stream().filter(LongTestGroups::isLong)
            .filter((file) ->
            {
                final List<String> tags = matches(TAG, file);
                return tags.size() != 1 || !groups.containsAll(tags);
            })
            .map((file) -> tree.name(file) + ": a long test needs one @Tag of " + groups).toList();
    }

    /** A test of the test command is also a long test if it has a broad form. */
    private static boolean isLong(final Path file)
    {
        return file.toString().endsWith("IT.java") || SourceTree.text(file).contains("getBoolean(\"broad\")");
    }

    private static List<String> matches(final Pattern pattern, final Path file)
    {
        return pattern.matcher(SourceTree.text(file)).results().map((match) -> match.group(1)).toList();
    }
}
