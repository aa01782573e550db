package io.muster.build;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** Checks the documentation: package-infos, READMEs of modules, links and decisions. */
final class DocumentationPages
{
    private static final List<String> README_LINES = List.of("Receives", "Sends", "Owns", "Never", "Start");
    private static final Pattern OWNER = Pattern.compile("(?s)/\\*\\*.*\\b(thread|agent|loop)s?\\b.*\\*/");
    private static final Pattern LINK = Pattern.compile("]\\(([^)#:\\s]*)(#[^)\\s]+)?\\)");
    private static final Pattern PATH = Pattern.compile("(docs/(?<!\\wdocs/)[\\w/-]+\\.md)(#[\\w-]+)?");

    private final SourceTree tree;

    DocumentationPages(final SourceTree tree)
    {
        this.tree = tree;
    }

    /** A package-info has the purpose of the package and its owner thread; that of the codecs is generated. */
    List<String> packagesWithoutOwner()
    {
        return tree.modules().stream().filter((module) -> !module.equals("codecs"))
            .flatMap((module) -> tree.mainSources(module).stream().map(Path::getParent).distinct())
            .filter((directory) ->
            {
                final Path info = directory.resolve("package-info.java");
                return !Files.exists(info) || !OWNER.matcher(SourceTree.text(info)).lookingAt();
            })
            .map((directory) -> tree.name(directory) + ": no package-info.java that names the owner thread")
            .toList();
    }

    /** A README has five points in a fixed order. Everything else is in ARCHITECTURE.md or in a package-info. */
    List<String> malformedReadmes()
    {
        final List<String> errors = new ArrayList<>();
        for (final String module : tree.modules())
        {
            final Path readme = tree.module(module).resolve("README.md");
            final List<String> lines = !Files.exists(readme) ? List.of() : SourceTree.text(readme).lines()
                .filter((line) -> !line.isBlank() && !line.startsWith("#") && !line.startsWith("  "))
                .map((line) -> line.replaceFirst("^\\W*(\\w+).*", "$1"))
                .toList();
            if (!lines.equals(README_LINES))
            {
                errors.add(module + "/README.md has lines " + lines + ", not " + README_LINES);
            }
        }
        return errors;
    }

    /** A link inside the repository leads to a file, and to a heading of that file if it names one. */
    List<String> brokenLinks()
    {
        return tree.pages().stream()
            .flatMap((page) -> LINK.matcher(SourceTree.text(page)).results()
                .filter((link) -> !exists(page, link.group(1), link.group(2)))
                .map((link) -> tree.name(page) + ": the link to " + link.group().replaceAll("]\\(|\\)", "") +
                    " has no target"))
            .toList();
    }

    /** A path such as that of a runbook, in a message, an alert, a script or a comment, leads to a page too. */
    List<String> brokenPaths()
    {
        // The first has violations as examples, and the second names the files of other repositories.
        return tree.texts().stream()
            .filter((file) -> !file.endsWith("TextCheckTest.java") && !file.endsWith("SOURCES.txt"))
            .flatMap((file) -> PATH.matcher(SourceTree.text(file)).results()
                .filter((path) -> !exists(tree.root().resolve("README.md"), path.group(1), path.group(2)))
                .map((path) -> tree.name(file) + ": " + path.group() + " does not exist"))
            .toList();
    }

    private static boolean exists(final Path page, final String file, final String headingOrNull)
    {
        final Path target = file.isEmpty() ? page : page.resolveSibling(file);
        return Files.exists(target) && (headingOrNull == null || !target.toString().endsWith(".md") ||
            SourceTree.text(target).lines().filter((line) -> line.startsWith("#"))
                .anyMatch((line) -> anchor(line).equals(headingOrNull)));
    }

    /** Returns the anchor that GitHub gives a heading. */
    private static String anchor(final String heading)
    {
        return "#" + heading.replaceFirst("^#+ *", "").toLowerCase(Locale.ROOT).replaceAll("[^\\w\\- ]", "")
            .replace(' ', '-');
    }

    /** Every decision is on the list of decisions. */
    List<String> unlistedDecisions()
    {
        final Path directory = tree.root().resolve("docs/internals/decisions");
        final String list = Files.exists(directory) ? SourceTree.text(directory.resolve("README.md")) : "";
        return tree.pages().stream()
            .filter((page) -> page.getParent().equals(directory) && !page.endsWith("README.md"))
            .filter((page) -> !list.contains("(" + page.getFileName() + ")"))
            .map((page) -> "docs/internals/decisions/README.md does not list " + page.getFileName())
            .toList();
    }
}
