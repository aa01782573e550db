package io.muster.game.saved;

import io.muster.node.disk.DurableFiles;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Collectors;

/** The jars of saved games. A game continues with the code that has saved it, whatever is installed meanwhile. */
public record SavedJars(Path directory)
{
    /** Returns the file of a version, which need not exist. */
    public Path fileOf(final long version)
    {
        return directory.resolve(Long.toHexString(version) + ".jar");
    }

    /** Copies a jar unless it is here. Returns true if it was new. */
    boolean keep(final long version, final Path jar) throws IOException
    {
        final boolean isNew = !Files.exists(fileOf(version));
        if (isNew)
        {
            try (InputStream in = Files.newInputStream(jar))
            {
                DurableFiles.write(fileOf(version), in::transferTo);
            }
        }
        return isNew;
    }

    /** Deletes the jars of all other versions, and the copies that a kill has cut. */
    void retain(final Set<Long> versions) throws IOException
    {
        if (!Files.isDirectory(directory))
        {
            return;
        }
        final Set<Path> kept = versions.stream().map(this::fileOf).collect(Collectors.toSet());
        try (DirectoryStream<Path> files =
            Files.newDirectoryStream(directory, "*.{jar,jar" + DurableFiles.PARTIAL + "}"))
        {
            for (final Path file : files)
            {
                if (!kept.contains(file))
                {
                    Files.delete(file);
                }
            }
        }
    }
}
