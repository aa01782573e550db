package io.muster.game.jar;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * Finds the classes that the author's code in a jar uses, but that neither the jar, the JDK nor the game API has. The
 * usual cause is a library that was not bundled. The code of libraries is not read: its dependencies may be optional.
 */
public final class MissingClasses
{
    private static final Pattern PROVIDED = Pattern.compile("(io/muster|org/agrona)/.*|\\[.*");

    private MissingClasses()
    {
    }

    /**
     * Returns the sorted names of the missing classes.
     *
     * @param gameTypes the class names of the jar's game types. Their packages and those below are the author's.
     */
    public static List<String> of(final Path jar, final List<String> gameTypes) throws IOException
    {
        final List<String> packages = gameTypes.stream()
            .map((name) -> name.substring(0, name.lastIndexOf('.') + 1).replace('.', '/')).toList();
        final Set<String> used = new TreeSet<>();
        try (ZipFile zip = new ZipFile(jar.toFile()))
        {
            for (final ZipEntry entry : Collections.list(zip.entries()))
            {
                if (entry.getName().endsWith(".class") && isIn(packages, entry.getName()))
                {
                    used.addAll(ClassFile.read(zip.getInputStream(entry)).classes());
                }
            }
            return used.stream()
                .filter((name) -> !isProvided(name) && zip.getEntry(name + ".class") == null &&
                    ClassLoader.getPlatformClassLoader().getResource(name + ".class") == null)
                .map((name) -> name.replace('/', '.')).toList();
        }
    }

    private static boolean isProvided(final String name)
    {
        return PROVIDED.matcher(name).matches() &&
            (name.startsWith("[") || ProvidedClasses.find(name + ".class") != null);
    }

    private static boolean isIn(final List<String> packages, final String file)
    {
        return packages.stream().anyMatch((name) -> name.isEmpty() ? file.indexOf('/') < 0 : file.startsWith(name));
    }
}
