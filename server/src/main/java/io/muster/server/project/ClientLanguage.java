package io.muster.server.project;

import io.muster.node.disk.DurableFiles;
import io.muster.node.error.ErrorCode;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A language in which the types of typed games are written for their clients. */
public enum ClientLanguage
{
    TYPESCRIPT("TypeScript", ".ts"), CSHARP("CSharp", ".g.cs"), JAVA("Java", ".java");

    private final String generator;
    private final String suffix;

    ClientLanguage(final String generator, final String suffix)
    {
        this.generator = generator;
        this.suffix = suffix;
    }

    /**
     * Writes a file for each typed game of a jar, and one for its services. Java reads games without a file. Returns
     * the files.
     */
    public List<Path> write(final Path jar, final Path folder)
    {
        final List<String> names = JarGameNames.of(jar);
        final List<String> sources = this == JAVA ? List.of() : JarGameNames.types(jar, generator);
        final List<Path> files = new ArrayList<>();
        for (int i = 0; i < sources.size(); i++)
        {
            if (!sources.get(i).isEmpty())
            {
                files.add(write(folder.resolve(names.get(i).replaceAll("[^\\w-]", "-") + suffix), sources.get(i)));
            }
        }
        final String services = JarGameNames.serviceStubs(jar, generator);
        if (!services.isEmpty())
        {
            files.add(write(folder.resolve((this == JAVA ? "games/Services" : servicesFileBeside(names)) + suffix),
                services));
        }
        return files;
    }

    /** Returns the name of the file of the services, which is not that of a game. */
    public static String servicesFileBeside(final List<String> games)
    {
        return games.contains("services") ? "services_" : "services";
    }

    private static Path write(final Path file, final String source)
    {
        try
        {
            DurableFiles.createDirectories(file.toAbsolutePath().getParent());
            DurableFiles.write(file, source);
            return file;
        }
        catch (final IOException ex)
        {
            throw ErrorCode.FILE_UNWRITABLE.exception("cannot write " + file + ": " + ex, ex);
        }
    }
}
