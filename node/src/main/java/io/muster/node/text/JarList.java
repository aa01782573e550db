package io.muster.node.text;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Reads a list of jars that commas separate. A path may have a comma too, as in {@code Acme, Inc/game.jar}. */
public final class JarList
{
    private JarList()
    {
    }

    /** Returns the jars. A comma ends a path only after {@code .jar}, or after the name of an existing file. */
    public static List<Path> of(final String list)
    {
        final List<Path> jars = new ArrayList<>();
        final String[] parts = list.split(",");
        String begun = "";
        for (int i = 0; i < parts.length; i++)
        {
            final String path = (begun + parts[i]).strip();
            final boolean isWhole =
                i == parts.length - 1 || path.endsWith(".jar") || Files.isRegularFile(Path.of(path));
            begun = isWhole || path.isEmpty() ? "" : begun + parts[i] + ",";
            if (isWhole && !path.isEmpty())
            {
                jars.add(Path.of(path));
            }
        }
        return jars;
    }

    /** Returns the jars of an option that was split at every comma. */
    public static List<Path> rejoined(final List<Path> parts)
    {
        return of(textOf(parts));
    }

    public static String textOf(final List<Path> jars)
    {
        return jars.stream().map(Path::toString).collect(Collectors.joining(","));
    }
}
