package io.muster.failover.compatibility;

import io.muster.failover.compatibility.NameList.Name;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The words in the code of the user docs. They decide which names of a release enter the baseline. */
final class ShownNames
{
    private static final Pattern CODE = Pattern.compile("(?s)```.*?```|`[^`]+`");
    private static final Pattern WORDS = Pattern.compile("[\\w./{}-]*[\\w}]");
    private static final String SHARED = "README|tutorial|recipes|accounts|social|connections|";

    /** The pages that count for the names of a kind or of a module. For all other names every page counts. */
    private static final Map<String, String> PAGES = Map.of(
        "client", "java|accounts|social|connections",
        "game-api", ".*(?<!commands|settings|metrics|protocol|admin-api|read-api|csharp|unity|godot|typescript)",
        "typescript", SHARED + "typescript|browser|typed-games|rooms|services|matchmaking",
        "javascript", "browser",
        "csharp", SHARED + "csharp|unity|engine-servers|engine-sdk",
        "godot", SHARED + "godot|engine-servers|engine-sdk",
        "field", "admin-api|read-api",
        "parameter", "admin-api|read-api");

    private final Map<Path, Set<String>> wordsByPage = new HashMap<>();

    ShownNames(final Path root) throws IOException
    {
        final List<Path> pages = new ArrayList<>(ApiNames.filesOf(root.resolve("docs"), ".md"));
        pages.removeIf((page) -> page.startsWith(root.resolve("docs/internals")) || page.endsWith("upgrade-notes.md"));
        pages.add(root.resolve("README.md"));
        for (final Path page : pages)
        {
            wordsByPage.put(page, CODE.matcher(Files.readString(page)).results()
                .flatMap((code) -> WORDS.matcher(code.group()).results()).map(MatchResult::group)
                .flatMap((word) -> Stream.concat(Stream.of(word), Stream.of(word.split("[./{}]"))))
                .collect(Collectors.toSet()));
        }
    }

    /** A flag also needs its command, and a member its type. The docs reach a facet by its getter instead. */
    boolean contains(final Name name)
    {
        final String pages = PAGES.getOrDefault(name.kind(), PAGES.getOrDefault(name.owner(), ".*"));
        final String holder = name.subject().replaceAll(".*[. ]", "");
        return shows(pages, name.name()) &&
            (!name.kind().matches("member|flag") || holder.matches("Player[A-Z]\\w+") || shows(pages, holder));
    }

    private boolean shows(final String pages, final String word)
    {
        return wordsByPage.entrySet().stream().anyMatch((page) -> page.getValue().contains(word) &&
            page.getKey().getFileName().toString().replace(".md", "").matches(pages));
    }
}
