package io.muster.server.project;

import io.muster.console.cluster.Bundle;
import io.muster.node.disk.DurableFiles;
import io.muster.node.error.ErrorCode;
import io.muster.node.text.TextFile;
import io.muster.node.version.VersionFile;
import io.muster.node.version.ZipFiles;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;

import static java.nio.charset.StandardCharsets.UTF_8;

/** Collects the files of a version, and writes its {@link Bundle}. Equal files result in an equal version. */
public final class BundleWriter
{
    /** The folders of a project with JSON files. */
    static final List<String> DATA = List.of("queues", "areas", "config");

    /** Each kind of file has a lower limit, which its reader checks. */
    private static final int TEXT_BYTES_MAX = 8 << 20;

    private final Map<String, byte[]> entries;

    /** Begins with the files of a jar. */
    public BundleWriter(final Path jar)
    {
        entries = ZipFiles.read(jar, (path) -> !path.endsWith("/"), VersionFile.BYTES_MAX);
    }

    /** Adds the queues, the areas and the balance data of a project, in place of those in the jar. */
    BundleWriter addData(final Path project) throws IOException
    {
        for (final String name : DATA)
        {
            final Path folder = project.resolve(name);
            if (Files.isDirectory(folder))
            {
                entries.keySet().removeIf((path) -> path.startsWith(Bundle.ROOT + name + "/"));
            }
            for (final Path file : ProjectBuild.files(folder))
            {
                if (file.toString().toLowerCase(Locale.ROOT).endsWith(".json"))
                {
                    addText(Bundle.ROOT + name + "/" + pathOf(file, folder).replaceFirst("\\w+$", "json"), file);
                }
            }
        }
        return this;
    }

    /** Adds a file in any usual encoding as UTF-8. Returns true if it replaces another one. */
    public boolean addText(final String path, final Path file)
    {
        final String text = TextFile.read(file, TEXT_BYTES_MAX, ErrorCode.VERSION_INVALID);
        return entries.put(path, text.getBytes(UTF_8)) != null;
    }

    /** Adds files by their paths in the bundle. */
    public BundleWriter add(final Map<String, byte[]> files)
    {
        entries.putAll(files);
        return this;
    }

    /** Adds the files of a folder, in place of those with a prefix. */
    void addFolder(final Path folder, final String prefix) throws IOException
    {
        entries.keySet().removeIf((path) -> path.startsWith(prefix));
        final List<Path> files = ProjectBuild.files(folder);
        final long bytes = files.stream().mapToLong((file) -> file.toFile().length()).sum();
        if (bytes > VersionFile.BYTES_MAX)
        {
            throw Bundle.tooLarge("a page of ", bytes);
        }
        for (final Path file : files)
        {
            entries.put(prefix + pathOf(file, folder), Files.readAllBytes(file));
        }
    }

    /** A link must not publish a file from elsewhere. */
    private static String pathOf(final Path file, final Path folder) throws IOException
    {
        if (!file.toRealPath().startsWith(folder.toRealPath()))
        {
            throw ErrorCode.VERSION_INVALID.exception(file + " is a link that leaves " + folder + "; copy the file");
        }
        return folder.relativize(file).toString().replace(File.separatorChar, '/');
    }

    /** Writes the bundle, and returns it. @throws CodedException as {@link Bundle} does; the file is then unchanged. */
    public Path write(final Path file) throws IOException
    {
        final Path written = Files.createDirectories(file.getParent()).resolve(file.getFileName() + ".new");
        try
        {
            ZipFiles.write(written, entries);
            new Bundle(written);
            DurableFiles.rename(written, file);
            return file;
        }
        finally
        {
            Files.deleteIfExists(written);
        }
    }
}
