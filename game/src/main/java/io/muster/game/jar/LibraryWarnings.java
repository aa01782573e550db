package io.muster.game.jar;

import io.muster.game.old.JarMark;
import io.muster.node.error.ErrorCode;

import java.io.IOException;
import java.net.URL;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.zip.ZipFile;

/** Finds the libraries in a jar that would not run as they do in the author's tests. */
public final class LibraryWarnings
{
    private static final int MISSING_SHOWN_MAX = 5;
    private static final Pattern JAR_NAME = Pattern.compile("/([^/]+)\\.jar!/");
    private static final Pattern OF_A_LIBRARY = Pattern.compile("(?!META-INF/|io/muster/).*/.*\\.class");
    private static final Pattern VERSIONED = Pattern.compile("META-INF/versions/\\d+/.*/.*\\.class");

    private LibraryWarnings()
    {
    }

    /**
     * Returns a code and a sentence for each finding.
     *
     * @throws io.muster.node.error.CodedException GAME_JAR_UNUSABLE if the jar cannot be read.
     */
    public static List<String> of(final Path file)
    {
        try (JarFile jar = new JarFile(file.toFile(), false, ZipFile.OPEN_READ))
        {
            final List<String> replaced = replacedIn(jar);
            final List<String> warnings = new ArrayList<>();
            if (!JarMark.isIn(jar) && !JarMark.isDueFor(jar))
            {
                return List.of(ErrorCode.JAR_OUTDATED.code() + " " + file.getFileName() + ": " + JarMark.UPGRADE_STEP);
            }
            if (!replaced.isEmpty())
            {
                warnings.add("the server's " + String.join(", ", replaced) + " replace" +
                    (replaced.size() == 1 ? "s the library" : " the libraries") + " in the game's jar; " +
                    "the game API needs the server's Agrona, so give it the scope provided");
            }
            if (!jar.isMultiRelease() && jar.stream().anyMatch((it) -> VERSIONED.matcher(it.getName()).matches()))
            {
                warnings.add("the classes in META-INF/versions of the game's jar are ignored, so a library runs " +
                    "its oldest code; add Multi-Release: true to the manifest, as the pom.xml of `muster new` does");
            }
            return warnings.stream().map((it) -> ErrorCode.VALUE_IGNORED.code() + " " + it).toList();
        }
        catch (final IOException ex)
        {
            throw ErrorCode.GAME_JAR_UNUSABLE.exception(file + " cannot be used: " + ex, ex);
        }
    }

    /** Returns a code and a sentence if there are {@link MissingClasses}. A game may never run the code with them. */
    public static Optional<String> ofMissing(final Path file, final List<String> gameTypes)
    {
        try
        {
            final List<String> missing = MissingClasses.of(file, gameTypes);
            return missing.isEmpty() ? Optional.empty() : Optional.of(ErrorCode.VALUE_DOUBTFUL.code() +
                " the game's jar lacks classes that its games use: " +
                missing.stream().limit(MISSING_SHOWN_MAX).collect(Collectors.joining(", ")) +
                "; bundle their libraries, since a game sees none of the server's");
        }
        catch (final IOException ex)
        {
            throw ErrorCode.GAME_JAR_UNUSABLE.exception(file + " cannot be used: " + ex, ex);
        }
    }

    /** Returns the names of this process's jars that have classes of the jar. A few classes stand for each package. */
    private static List<String> replacedIn(final JarFile jar)
    {
        final Map<String, List<String>> packages = jar.stream().map(JarEntry::getName)
            .filter(OF_A_LIBRARY.asMatchPredicate())
            .collect(Collectors.groupingBy((path) -> path.substring(0, path.lastIndexOf('/'))));
        return packages.values().stream().flatMap((paths) -> paths.stream().limit(3))
            .map(ProvidedClasses::find)
            .filter(Objects::nonNull).map(URL::toString).map(JAR_NAME::matcher).filter(Matcher::find)
            .map((found) -> found.group(1)).distinct().sorted().toList();
    }
}
